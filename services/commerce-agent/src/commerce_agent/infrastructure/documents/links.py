"""Links as text."""

import re
from contextlib import suppress
from urllib.parse import urljoin


def with_address(text: str, target: str, *, base: str = "") -> str:
    """Add a link's address to its text, unless the text shows it or a customer cannot open it."""
    address = target.strip()
    with suppress(ValueError):
        address = address if address[:1] in ("", "#") else urljoin(base, address)
    match = re.fullmatch(r"(https?://|whatsapp://)(.+?)/?|(?:mailto|tel):([^?]+).*", address)
    if match is None or (match[2] or match[3]) in text:
        return text
    shown = match[3] or address.replace(" ", "%20").replace("|", "%7C")
    words = text.rstrip()
    return f"{words} ({shown}){text[len(words) :]}"
