"""Read what a message points to from the payload of any WAHA engine."""

from typing import Any, Final

from shared.channels.addresses import AddressKind, normalise
from shared.channels.addresses import kind as address_kind
from shared.channels.events import ContentType
from shared.channels.json_fields import MAX_TEXT_LENGTH, dig, name, text
from shared.channels.quotes import OWN_POST, ad_content, quoted_media
from shared.waha.identity import ChatTarget, OwnAddresses, alternate, native_of
from shared.waha.raw_message import RawMessage

STATUS_CHAT: Final = "status@broadcast"

_AD_FIELDS: Final = {
    "source_type": "sourceType",
    "source_id": "sourceId|sourceID",
    "source_url": "sourceUrl|sourceURL",
    "headline": "title",
    "body": "body|description",
    "ctwa_clid": "ctwaClid",
}
"""Meta's name for each field of an ad, and the engines' names."""
_VISUAL: Final = {
    **dict.fromkeys(("imageMessage", "image"), ContentType.IMAGE),
    **dict.fromkeys(("videoMessage", "video"), ContentType.VIDEO),
}


def read_ad(raw: RawMessage) -> dict[str, Any]:
    """Return the content for the ad that a message came from, or nothing."""
    ad = dig(raw.fields, "contextInfo", "externalAdReply") or dig(raw.fields, "ctwaContext")
    referral = {key: found for key, own in _AD_FIELDS.items() if (found := name(dig(ad, own)))}
    if not referral and dig(raw.fields, "contextInfo", "entryPointConversionSource") == "ctwa_ad":
        referral = {"source_type": "ad"}  # WhatsApp sometimes withholds the ad from linked devices
    if not referral:
        return {}
    url = name(dig(ad, "originalImageUrl|originalImageURL|thumbnailUrl|thumbnailURL"))
    return ad_content(referral, url=url, thumbnail=_thumbnail(dig(ad, "thumbnail")))


def read_quote(payload: dict[str, Any], raw: RawMessage, *, path: str | None) -> dict[str, Any]:
    """Return the content for a quoted message or Status, whose file WAHA may have at ``path``."""
    reply_to = payload.get("replyTo")
    native_id = native_of(dig(reply_to, "id"))
    if native_id is None:
        return {}
    data = dig(reply_to, "_data") or dig(raw.fields, "contextInfo", "quotedMessage")
    is_webjs = isinstance(dig(data, "type"), str)
    original = RawMessage.read({"_data": data if is_webjs else {"message": data}})
    # "Message business" on a catalogue product quotes the product, which has no body
    product = name(dig(data, "productMessage", "product", "title"))
    body = text(dig(reply_to, "body"), 4_096) or product
    quoted: dict[str, Any] = {"id": native_id, "text": body}
    if _quoted_chat(raw) == STATUS_CHAT:
        quoted["status"] = True
    kind = _VISUAL.get(original.kind or "")
    if kind is None and str(dig(reply_to, "media", "mimetype")).startswith("image/j"):
        kind = ContentType.IMAGE
    if kind is None or original.is_view_once:
        return {"quoted": quoted}
    # WEBJS puts the thumbnail where the text would be
    thumbnail = _thumbnail(dig(original.fields, "jpegThumbnail|JPEGThumbnail|body"))
    if is_webjs:
        quoted["text"] = text(original.fields.get("caption"), 4_096)
    media = quoted_media(path=path if kind is ContentType.IMAGE else None, thumbnail=thumbnail)
    has_image = kind is ContentType.IMAGE or thumbnail  # WAHA can look a photo up by its id
    return {"quoted": quoted | {"type": kind.value}} | (media if has_image else {})


def with_post_author(
    content: dict[str, Any], payload: dict[str, Any], target: ChatTarget, me: OwnAddresses
) -> dict[str, Any]:
    """Add to the quote of a Status or group post whether the shop posted it."""
    raw = RawMessage.read(payload)
    source = _quoted_chat(raw)
    is_post = source and address_kind(source) in (AddressKind.STATUS, AddressKind.GROUP)
    if not is_post or "quoted" not in content or target.chat is None:
        return content

    named = dig(payload, "replyTo", "participant") or dig(raw.fields, "contextInfo", "participant")
    author = normalise(dig(named, "_serialized") or named)
    if author and address_kind(author) in map(address_kind, me.addresses):
        is_own = author in me.addresses
    else:  # an engine may omit the shop's LID, but a reply to a Status goes to its author
        contact = {target.chat, alternate(payload, target.chat, own=target.own, me=me)} - {None}
        is_own = source == STATUS_CHAT and not target.own and author not in contact
    return content | {"quoted": content["quoted"] | {OWN_POST: is_own}}


def _quoted_chat(raw: RawMessage) -> str | None:
    chat = dig(raw.fields, "contextInfo", "remoteJid|remoteJID")
    chat = chat or raw.fields.get("quotedRemoteJid")
    return normalise(dig(chat, "_serialized") or chat)


def _thumbnail(value: Any) -> str | None:
    return text(value) if isinstance(value, str) and len(value) <= MAX_TEXT_LENGTH else None
