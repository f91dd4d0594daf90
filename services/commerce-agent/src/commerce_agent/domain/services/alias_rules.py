"""Rules for linking a person's WhatsApp addresses and choosing the reply address.

WhatsApp knows a person by a phone address (``628…@c.us``) and a hidden one (``…@lid``). The two are
linked only on WhatsApp's evidence: the engine's alternate field or its hidden id lookup.
"""

from collections.abc import Iterable

from commerce_agent.domain.entities.customer import Customer

PHONE_SUFFIX = "@c.us"
HIDDEN_SUFFIX = "@lid"


def addresses_of(chat: str, alternate: str | None) -> tuple[str, ...]:
    """Return the addresses of a chat's sender, the reply address first."""
    known = dict.fromkeys(address for address in (chat, alternate) if address)
    return tuple(sorted(known, key=lambda address: not address.endswith(PHONE_SUFFIX)))


def needs_look_up(chat: str, alternate: str | None) -> bool:
    """Check whether only the hidden address is known."""
    return chat.endswith(HIDDEN_SUFFIX) and alternate is None


def reply_address(latest: str, known: Iterable[str], *, present: str) -> str:
    """Choose the reply address: the latest phone address, any known one, or the current one."""
    if latest.endswith(PHONE_SUFFIX):
        return latest
    if present.endswith(PHONE_SUFFIX):
        return present
    return next((address for address in known if address.endswith(PHONE_SUFFIX)), present)


def fill_missing_profile(kept: Customer, gone: Customer) -> None:
    """Fill the surviving customer's empty fields from the one merged into it."""
    kept.name = kept.name or gone.name
    kept.phone = kept.phone or gone.phone
    kept.address = kept.address or gone.address
    kept.language = kept.language or gone.language
    kept.note = kept.note or gone.note
    kept.opted_out = kept.opted_out or gone.opted_out
    kept.blocked = kept.blocked or gone.blocked
