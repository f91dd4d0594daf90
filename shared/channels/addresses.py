"""Normalise the WhatsApp addresses of all channels to one format."""

import re
from enum import StrEnum
from typing import Any, NewType

ChatAddress = NewType("ChatAddress", str)
"""``628…@c.us`` or ``…@lid`` in lower case and without a device, or ``ID.134…@user``."""


class AddressKind(StrEnum):
    """The type of chat that an address names."""

    PERSON = "person"
    LID = "lid"
    """A person whose number WhatsApp hides."""
    GROUP = "group"
    STATUS = "status"
    NEWSLETTER = "newsletter"
    BROADCAST = "broadcast"
    BOT = "bot"
    """Meta AI, or another of WhatsApp's own assistants."""
    UNKNOWN = "unknown"


_MAX_LENGTH = 128
_USER_OF_PERSON = re.compile(r"[0-9]{6,20}\Z")
_USER_OF_BOT = re.compile(r"1313555[0-9]{4}|131655500[0-9]{2}|867051314767696|718584497008509")
"""The bots that come with a person's server name.

The two ranges are their older addresses, as in whatsmeow's ``IsBot``. The two ids are Meta AI's at
``@bot``, which WAHA up to 2026.12.1 rewrites to ``@c.us``.
"""
_USER = re.compile(r"[0-9a-z.-]{1,64}\Z")
_USER_ID = re.compile(r"[A-Z]{2}(?:\.ENT)?\.[0-9A-Za-z]{1,128}\Z")
_USER_ID_SUFFIX = "@user"
_TEST_COUNTRY_CODE = "999"
_SERVERS = {"s.whatsapp.net": "c.us"}
_KINDS = {
    "c.us": AddressKind.PERSON,
    "lid": AddressKind.LID,
    "g.us": AddressKind.GROUP,
    "newsletter": AddressKind.NEWSLETTER,
    "broadcast": AddressKind.BROADCAST,
    "bot": AddressKind.BOT,
}


def normalise(raw: Any) -> ChatAddress | None:
    """Return the canonical form of an address, or ``None`` if it is invalid.

    ``62811:77@s.whatsapp.net`` becomes ``62811@c.us``: messages are never sent to the internal
    server name, and all devices belong to one person. WEBJS objects are read from ``_serialized``.
    """
    if isinstance(raw, dict):
        raw = raw.get("_serialized")
    if not isinstance(raw, str) or len(raw) > _MAX_LENGTH:
        return None
    user, at, server = raw.strip().lower().partition("@")
    if not at:
        return None
    server = _SERVERS.get(server, server)
    if server in ("c.us", "lid", "bot"):
        user = re.split(r"[:_]", user, maxsplit=1)[0]
    address = ChatAddress(f"{user}@{server}")
    return address if _USER.match(user) and kind(address) is not AddressKind.UNKNOWN else None


def kind(address: str) -> AddressKind:
    """Classify a normalised address."""
    user, _, server = address.partition("@")
    if address == "status@broadcast":
        return AddressKind.STATUS
    found = _KINDS.get(server, AddressKind.UNKNOWN)
    if found is AddressKind.PERSON and _USER_OF_BOT.fullmatch(user):
        return AddressKind.BOT
    if found in (AddressKind.PERSON, AddressKind.LID) and not _USER_OF_PERSON.match(user):
        return AddressKind.UNKNOWN
    return found


def is_chat(address: str) -> bool:
    """Check whether the address is a one-to-one chat, the only kind that the shop replies to."""
    return kind(address) in (AddressKind.PERSON, AddressKind.LID)


def phone_of(address: str) -> str | None:
    """Return the E.164 phone number with its plus sign, or ``None`` if the address hides it."""
    if kind(address) is not AddressKind.PERSON:
        return None
    return "+" + address.partition("@")[0]


def of_phone(phone: str) -> ChatAddress | None:
    """Convert a phone number, which may have spaces, dashes or a plus sign, to an address."""
    digits = re.sub(r"[\s().+-]", "", phone)
    return normalise(f"{digits}@c.us")


def as_test_address(address: str) -> ChatAddress:
    """Move a number to a country code that does not exist, so that it is no real customer's.

    ``62812345@c.us`` gives ``999812345@c.us``, and that gives itself.
    """
    digits, _, server = address.partition("@")
    national = digits.removeprefix(_TEST_COUNTRY_CODE).removeprefix("62")
    return ChatAddress(f"{_TEST_COUNTRY_CODE}{national[-12:]}@{server}")


def of_user_id(user_id: Any) -> ChatAddress | None:
    """Convert Meta's business-scoped user id, which a user without a visible number has."""
    is_valid = isinstance(user_id, str) and _USER_ID.match(user_id)
    return ChatAddress(user_id + _USER_ID_SUFFIX) if is_valid else None


def user_id_of(address: str) -> str | None:
    """Return the business-scoped user id, or ``None`` for any other address."""
    return address.removesuffix(_USER_ID_SUFFIX) if address.endswith(_USER_ID_SUFFIX) else None
