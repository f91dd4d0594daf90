"""Rules for linking a person's WhatsApp addresses and choosing the reply address.

WhatsApp knows a person by a phone address (``628…@c.us``) and a hidden one (``…@lid``). The two are
linked only on WhatsApp's evidence: the engine's alternate field or its hidden id lookup.
"""

from collections.abc import Iterable
from contextlib import suppress

from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.customers.phone import BadPhone, Phone, parse_phone
from shared.channels.addresses import phone_of

PHONE_SUFFIX = "@c.us"
HIDDEN_SUFFIX = "@lid"


def addresses_of(chat: str, alternate: str | None) -> tuple[str, ...]:
    """Return the addresses of a chat's sender, the reply address first."""
    known = dict.fromkeys(address for address in (chat, alternate) if address)
    return tuple(sorted(known, key=lambda address: not address.endswith(PHONE_SUFFIX)))


def phone_address(phone: Phone) -> str:
    """Return the WhatsApp address of a phone number."""
    return f"{phone.removeprefix('+')}{PHONE_SUFFIX}"


def phone_addresses(addresses: Iterable[str]) -> list[str]:
    """Return the addresses that show a phone number."""
    return [address for address in addresses if address.endswith(PHONE_SUFFIX)]


def first_phone(addresses: Iterable[str]) -> Phone | None:
    """Return the number of the first phone address."""
    for address in phone_addresses(addresses):
        with suppress(BadPhone):  # WhatsApp accepts numbers outside the numbering plans
            return parse_phone(f"+{address.removesuffix(PHONE_SUFFIX)}")
    return None


def read_phone(address: str | None) -> Phone | None:
    """Parse the phone number of a WhatsApp address or E.164 string, or return ``None``."""
    if not address:
        return None
    try:
        return parse_phone(phone_of(address) or address)
    except BadPhone:
        return None


def former_addresses(known: Iterable[Customer], addresses: tuple[str, ...]) -> list[str]:
    """Return the addresses that a sender has left, if a known hidden one comes with a new number.

    ``known`` are the customers who have one of the sender's ``addresses``.
    """
    numbers = set(phone_addresses(addresses))
    return [
        address
        for customer in known
        if numbers and numbers.isdisjoint(customer.addresses)
        if phone_addresses(customer.addresses)
        for address in customer.addresses
        if address not in addresses
    ]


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
    kept.fill_profile_from(gone)
