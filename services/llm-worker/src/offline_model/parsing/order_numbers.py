"""Parsing of the order numbers that a customer names."""

import re
from typing import Final

_NUMBER: Final = re.compile(r"(?<![\w-])[A-Z0-9]{1,8}-\d{4}-\d{4,6}(?![\w-])", re.IGNORECASE)
"""An order number as customers see it."""
_LAST_DIGITS: Final = re.compile(
    r"\b((?:pesanan|order)\w*) (?:(?:yang|yg|no\.?|nomor|number) )?#?(0\d{3})(?![\w-])",
    re.IGNORECASE,
)


def read_order_numbers(text: str, shown: str) -> list[str]:
    """Return the order numbers in a text. "Pesanan 0003" stands for a number in ``shown``."""
    known = {each.rpartition("-")[2]: each for each in _NUMBER.findall(shown)}
    short = (known.get(digits, digits) for _, digits in _LAST_DIGITS.findall(text))
    return list(dict.fromkeys(each.upper() for each in (*_NUMBER.findall(text), *short)))


def without_last_digits(text: str) -> str:
    """Remove the digits of "pesanan 0003", which would be read as a quantity."""
    return _LAST_DIGITS.sub(r"\1", text)
