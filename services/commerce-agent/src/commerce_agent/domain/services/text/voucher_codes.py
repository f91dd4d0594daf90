"""Voucher codes in a text of the shop, as opposed to the words and numbers that equal them."""

import re
from collections.abc import Container
from typing import Final

_WORD: Final = re.compile(r"[\w-]{4,}")
_HIDDEN: Final = "(private code)"


def is_stated(code: str, text: str) -> bool:
    return code in map(_as_code, _WORD.findall(text))


def hide_codes(text: str, codes: Container[str]) -> str:
    """Replace each of these codes: "pakai Sekar10" gives "pakai (private code)"."""
    return _WORD.sub(lambda word: _HIDDEN if _as_code(word[0]) in codes else word[0], text)


def _as_code(word: str) -> str:
    """Return the code that a word may be. It needs a letter, and capitals unless it has a digit."""
    if not any(map(str.isalpha, word)):
        return ""
    return word.upper() if any(map(str.isdigit, word)) else word
