"""The people whom a linked phone has chatted with, without their messages."""

import re
from contextlib import suppress
from dataclasses import dataclass

from shared.channels.addresses import phone_of
from shared.waha.client import WahaClient
from shared.waha.errors import WahaRefused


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
    """List each person once, latest first. Raises `WahaRefused` if WAHA keeps no chats."""
    titles = await waha.chat_titles()
    contacts = await waha.contact_names()
    phones: dict[str, str] = {}
    with suppress(WahaRefused):  # this engine cannot resolve hidden addresses
        phones = await waha.phones_by_lid()
    lids = {phone: lid for lid, phone in phones.items()}

    chats: dict[str, RecentChat] = {}
    for address, title in titles.items():
        main = phones.get(address, address)
        addresses = (main, lids[main]) if main in lids else (main,)
        known = [contacts[each] for each in addresses if each in contacts]
        names = [*(each.saved for each in known), title, *(each.own for each in known)]
        chats.setdefault(main, RecentChat(addresses, next(filter(None, names), None)))
    return list(chats.values())
