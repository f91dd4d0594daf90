"""Writes a document's links as text, so that the agent can pass them on to a customer."""

import re
from contextlib import suppress
from typing import Final
from urllib.parse import urljoin

_WEB_LINK: Final = re.compile(r"(?:https?|whatsapp)://(?P<place>.+?)/?")
_CONTACT_LINK: Final = re.compile(r"(?:mailto|tel):(?P<place>[^?]+).*")


def with_address(text: str, target: str, *, base: str = "") -> str:
    """Append a link's address to its text, unless the text shows it or it cannot be opened.

    ("Menu", "https://toko.example/m") gives "Menu (https://toko.example/m)".
    ("Call us", "tel:0812") gives "Call us (0812)".
    ("toko.example", "https://toko.example/") and ("Top", "#top") give the text alone.
    """
    address = _absolute(target.strip(), base)
    contact = _CONTACT_LINK.fullmatch(address)
    link = contact or _WEB_LINK.fullmatch(address)
    if link is None or link["place"] in text:
        return text

    # A space would end the link in a chat, and a bar the cell of a table.
    shown = contact["place"] if contact else address.replace(" ", "%20").replace("|", "%7C")
    label = text.rstrip()
    trailing_space = text[len(label) :]
    return f"{label} ({shown}){trailing_space}"


def _absolute(target: str, base: str) -> str:
    """Resolve a target against the page's address, unless it is a place on that page or invalid."""
    if target and not target.startswith("#"):
        with suppress(ValueError):
            return urljoin(base, target)
    return target
