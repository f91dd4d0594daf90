"""The stored messages of the engine GOWS, as its source of June 2026 keeps and returns them."""

from collections import defaultdict

from tests.support.fakes.waha_webhooks import Json

History = defaultdict[str, list[Json]]

_LISTED_KINDS = (
    "conversation", "extendedTextMessage", "imageMessage", "videoMessage", "ptvMessage",
    "audioMessage", "documentMessage", "documentWithCaptionMessage", "stickerMessage",
    "contactMessage", "contactsArrayMessage", "locationMessage", "templateMessage", "listMessage",
    "richResponseMessage", "buttonsResponseMessage", "pollCreationMessage",
)  # fmt: skip
"""A cart, a shared product, a list tap or a live location is found only by its id."""
_IGNORE_FLAGS = {"g.us": "groups", "newsletter": "channels", "broadcast": "broadcast"}


def stored(history: History, config: Json) -> History:
    """Keep what a session with this configuration stores. The owner's own chat is like any."""
    if is_switched_off(config, "messages"):
        return defaultdict(list)
    kept = {chat: payloads for chat, payloads in history.items() if not _is_ignored(chat, config)}
    return defaultdict(list, kept)


def listed(history: History, phones_by_lid: dict[str, str]) -> History:
    """Keep the kinds that lists return, with a person's two chats under the phone address."""
    merged: History = defaultdict(list)
    for chat, payloads in history.items():
        merged[phones_by_lid.get(chat, chat)] += filter(_is_listed, payloads)
    return merged


def is_switched_off(config: Json, store: str) -> bool:
    """Check for a store that is off. Its lists are then empty, not refused."""
    return config.get("gows", {}).get("storage", {}).get(store) is False


def chat_name(chat: str, contacts: dict[str, Json]) -> str:
    """Return the saved name, or else the contact's own. A hidden address has none."""
    contact = contacts.get(chat, {}) if chat.endswith("@c.us") else {}
    return contact.get("name") or contact.get("pushname") or ""


def without_files(payload: Json) -> Json:
    """Answer as without ``downloadMedia``: only the raw message tells the kind of a file."""
    bare = payload | {"media": None}
    if payload.get("replyTo"):
        bare["replyTo"] = payload["replyTo"] | {"media": None}
    if payload.get("media") and "conversation" in payload["_data"].get("Message", {}):
        mimetype = payload["media"]["mimetype"]
        family = mimetype.partition("/")[0]
        kind = family if family in ("image", "audio", "video") else "document"
        fields = {"mimetype": mimetype, "caption": payload["body"], "PTT": "opus" in mimetype}
        bare["_data"] = payload["_data"] | {"Message": {f"{kind}Message": fields}}
    return bare


def _is_ignored(chat: str, config: Json) -> bool:
    flag = "status" if chat == "status@broadcast" else _IGNORE_FLAGS.get(chat.partition("@")[2])
    return bool(config.get("ignore", {}).get(flag))


def _is_listed(payload: Json) -> bool:
    message = payload["_data"].get("Message") or payload["_data"].get("message") or {}
    return any(kind.startswith(_LISTED_KINDS) for kind in message)
