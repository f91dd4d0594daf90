"""Identify a WAHA message: its id, direction, chat and sender name."""

import re
from dataclasses import dataclass
from typing import Any

from shared.channels.addresses import AddressKind, ChatAddress, is_chat, kind, normalise, phone_of
from shared.channels.json_fields import as_dict, clean, dig, name

_PREFIXED = re.compile(r"(true|false)_([^_]*@[^_]*)_(.+)\Z", re.DOTALL)
_PARTICIPANT = re.compile(r"_[^_]*@[^_]*\Z")
_MAX_ID_LENGTH = 256
_MAX_PUSH_NAME_LENGTH = 100


@dataclass(frozen=True, slots=True)
class MessageId:
    """The parts of ``{fromMe}_{chat}_{native}[_{participant}]``.

    Only ``native`` identifies a message: the prefix and chat differ between its events.
    """

    native: str
    own: bool | None = None
    chat: str | None = None


def read_id(raw: Any) -> MessageId | None:
    """Parse a message id in full or bare form, given as a string or a WEBJS object."""
    if isinstance(raw, dict):
        raw = raw.get("_serialized") or raw.get("id") or raw.get("ID")
    if not isinstance(raw, str):
        return None
    full = raw[: _MAX_ID_LENGTH * 2].strip()
    own: bool | None = None
    chat: str | None = None
    if found := _PREFIXED.match(full):
        own = found[1] == "true"
        chat = normalise(found[2])
        full = found[3]
    # only the native id is cleaned: an address that contains NUL is simply invalid
    native = clean(_PARTICIPANT.sub("", full), _MAX_ID_LENGTH).strip()
    return MessageId(native, own, chat) if native else None


def native_of(raw: Any) -> str | None:
    """Return the native part of a message id, or ``None``."""
    found = read_id(raw)
    return found.native if found else None


@dataclass(frozen=True, slots=True)
class OwnAddresses:
    """The shop's own addresses, as the envelope names them."""

    addresses: frozenset[str] = frozenset()
    number: ChatAddress | None = None
    """The address that contains the phone number."""

    @classmethod
    def read(cls, envelope: Any) -> OwnAddresses:
        me = as_dict(dig(envelope, "me"))
        known = [found for key in ("id", "lid", "jid") if (found := normalise(me.get(key)))]
        number = next((found for found in known if kind(found) is AddressKind.PERSON), None)
        return cls(frozenset(known), number)


@dataclass(frozen=True, slots=True)
class ChatTarget:
    """The one-to-one chat of a message, or the reason in ``refusal`` why it has none."""

    own: bool
    chat: ChatAddress | None
    refusal: str | None = None


_NOT_A_CHAT = (AddressKind.STATUS, AddressKind.GROUP, AddressKind.NEWSLETTER, AddressKind.BROADCAST)


def find_chat(payload: dict[str, Any], message: MessageId | None, me: OwnAddresses) -> ChatTarget:
    """Find the chat of a message, or of an event about a message.

    Any single sign marks a message as the shop's own, and any group, status or newsletter address
    rules it out. Mistaking an own message for a customer's would make the shop reply to itself,
    while the opposite mistake only leaves it silent.
    """
    inside = message.chat if message else None
    sender = normalise(payload.get("from"))
    receiver = normalise(payload.get("to"))
    named = [address for address in (sender, receiver, inside) if address]
    own = bool(
        payload.get("fromMe") is True or (message and message.own) or (sender in me.addresses)
    )
    for unwanted in _NOT_A_CHAT:
        if any(kind(address) is unwanted for address in named):
            return ChatTarget(own, None, unwanted.value)
    if is_with_bot(payload):
        return ChatTarget(own, None, AddressKind.BOT.value)
    order = (receiver, inside, sender) if own else (sender, inside)
    chats = [address for address in order if address and is_chat(address)]
    if not chats:
        return ChatTarget(own, None, "unknown_address")
    others = [address for address in chats if address not in me.addresses]
    if not others or _is_sent_to_self(payload, me):
        return ChatTarget(own, None, "own_chat")
    return ChatTarget(own, ChatAddress(others[0]))


def is_with_bot(payload: dict[str, Any]) -> bool:
    """Check for a message to or from a bot, such as Meta AI.

    WAHA gives a bot a person's address, so only the engine's own fields tell them apart. A bot
    that is called on in a customer's chat shows only as the sender.
    """
    raw = payload.get("_data")
    message = read_id(payload.get("id"))
    candidates = (
        payload.get("from"),
        payload.get("to"),
        message and message.chat,
        *(dig(raw, "Info", key) for key in ("Chat", "Sender", "SenderAlt", "RecipientAlt")),  # GOWS
        *(dig(raw, "key", key) for key in ("remoteJid", "remoteJidAlt", "participant")),  # NOWEB
    )
    return any(
        kind(address) is AddressKind.BOT for address in filter(None, map(normalise, candidates))
    )


def _is_sent_to_self(payload: dict[str, Any], me: OwnAddresses) -> bool:
    """Recognise the own chat on GOWS under a hidden address that the envelope does not name."""
    info = as_dict(dig(payload, "_data", "Info"))
    chat = normalise(info.get("Chat"))
    if info.get("IsFromMe") is not True or chat is None or phone_of(chat):
        return False
    is_sender = chat == normalise(info.get("Sender"))
    return is_sender or normalise(info.get("RecipientAlt")) in me.addresses


def alternate(
    payload: dict[str, Any], chat: ChatAddress, *, own: bool, me: OwnAddresses
) -> str | None:
    """Return the customer's other address (LID or phone), if the engine provides it.

    GOWS provides it for the sender, or for the recipient of an own message; NOWEB for the chat.
    """
    info = dig(payload, "_data", "Info")
    candidates = (
        dig(info, "RecipientAlt") if own else dig(info, "SenderAlt"),
        dig(payload, "_data", "key", "remoteJidAlt"),
    )
    for raw in candidates:
        found = normalise(raw)
        if found and is_chat(found) and kind(found) is not kind(chat) and found not in me.addresses:
            return found
    return None


def push_name(payload: dict[str, Any]) -> str | None:
    """Return the sender's display name, which each engine stores in a different field."""
    raw = dig(payload, "_data")
    candidates = (
        dig(raw, "pushName"),  # NOWEB
        dig(raw, "Info", "PushName"),  # GOWS
        dig(raw, "notifyName"),  # WEBJS, and the simulator
    )
    found = next((display_name for value in candidates if (display_name := name(value))), "")
    return found[:_MAX_PUSH_NAME_LENGTH].rstrip() or None
