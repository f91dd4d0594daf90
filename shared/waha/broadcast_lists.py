"""Finds the private chats in which the phone shows a message sent through a broadcast list."""

from typing import Any, Final

from shared.channels.addresses import ChatAddress, is_chat, kind, normalise, phone_of
from shared.channels.json_fields import as_list, dig
from shared.waha.identity import OwnAddresses

_MAX_RECIPIENTS: Final = 1024
"""Four times the size that WhatsApp allows a list."""


def list_chats(
    payload: dict[str, Any], *, own: bool, me: OwnAddresses
) -> dict[ChatAddress, str | None]:
    """Map the sender, or each recipient of an own message, to their other address.

    Recipients are read from GOWS, which passes on whatsmeow's event as it is.
    """
    info = dig(payload, "_data", "Info")
    if own:
        recipients = as_list(dig(info, "BroadcastRecipients"))[:_MAX_RECIPIENTS]
        people = [[dig(person, "PN"), dig(person, "LID")] for person in recipients]
    else:
        people = [_sender_fields(payload)]

    chats: dict[ChatAddress, str | None] = {}
    for fields in people:
        named = filter(is_chat, filter(None, map(normalise, fields)))
        addresses = [address for address in named if address not in me.addresses]
        if addresses:
            chat = next(filter(phone_of, addresses), addresses[0])
            others = (address for address in addresses if kind(address) is not kind(chat))
            chats[ChatAddress(chat)] = next(others, None)
    return chats


def _sender_fields(payload: dict[str, Any]) -> list[Any]:
    data = payload.get("_data")
    return [
        dig(payload, "participant|author"),
        dig(data, "Info", "Sender"),
        dig(data, "Info", "SenderAlt"),
        dig(data, "key", "participant"),
        dig(data, "key", "participantAlt"),
        payload.get("from"),
    ]
