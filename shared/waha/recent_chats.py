"""The people whom a linked phone has chatted with, without their messages."""

import asyncio
import re
from collections.abc import Awaitable
from dataclasses import dataclass
from typing import Final

import structlog

from shared.channels.addresses import of_phone, phone_of
from shared.kernel.errors import DomainError
from shared.waha.client import WahaClient

log = structlog.get_logger()

_DIRECTORY_TIMEOUT_SECONDS: Final = 4


@dataclass(frozen=True, slots=True)
class RecentChat:
    addresses: tuple[str, ...]
    """The phone address and the hidden one, as far as they are known, in this order."""
    name: str | None

    @property
    def phone(self) -> str | None:
        return phone_of(self.addresses[0])

    def matches(self, search: str) -> bool:
        """Check for a part of the name, or of the number in its local or international form."""
        digits = re.sub(r"[\s()+.-]", "", search).removeprefix("0")
        is_in_number = digits.isdecimal() and digits in (self.phone or "")
        return is_in_number or search.casefold() in (self.name or "").casefold()


async def read_recent_chats(waha: WahaClient) -> list[RecentChat]:
    """List each other person once, latest first. Raises `WahaRefused` if WAHA keeps no chats."""
    session = await waha.status()
    titles = await waha.chat_titles()
    contacts = await _or_empty(waha.contact_names())
    phones = await _or_empty(waha.phones_by_lid())
    lids = {phone: lid for lid, phone in phones.items()}
    own = {of_phone(session.phone or ""), session.lid}

    chats: dict[str, RecentChat] = {}
    for address, title in titles.items():
        main = phones.get(address, address)
        addresses = (main, lids[main]) if main in lids else (main,)
        if own.intersection(addresses):
            continue
        known = [contacts[each] for each in addresses if each in contacts]
        names = [*(each.saved for each in known), title, *(each.own for each in known)]
        chats.setdefault(main, RecentChat(addresses, next(filter(None, names), None)))
    return list(chats.values())


async def _or_empty[Value](directory: Awaitable[dict[str, Value]]) -> dict[str, Value]:
    """Read names or addresses that only add to the list, so a failure must not hide the chats."""
    try:
        async with asyncio.timeout(_DIRECTORY_TIMEOUT_SECONDS):
            return await directory
    except (DomainError, TimeoutError) as error:
        log.warning("waha_directory_not_read", cause=type(error).__name__)
        return {}
