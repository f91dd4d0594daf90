"""Variant selection by price or age: "yang 100 ribuan", "anakku 7 bulan"."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from offline_model.policy.products import Variant, amount_of

_MONEY: Final = re.compile(
    r"(?:rp\.?\s*)?(\d[\d.,]*)\s*(rb|ribu|k|jt|juta)?(?:an)?\b", re.IGNORECASE
)
_SCALES: Final = {"rb": 1_000, "ribu": 1_000, "k": 1_000, "jt": 1_000_000, "juta": 1_000_000}
_RANGE: Final = re.compile(r"(\d+)\s*(?:-|–|sampai|s/d|to)\s*(\d+)\s*(\w+)", re.IGNORECASE)
_MIN_PRICE: Final = 1_000
_SHORT: Final = re.compile(r"\b(?:yang|yg|nu|sing|the) (\d{2,3})(?:an)?\b(?![.,]?\d)")
"""A price in thousands: "yg 250" for 250.000."""


def hinted_variant(variants: Sequence[Variant], texts: Iterable[str]) -> Variant | None:
    """Return the variant that a price or an age in the texts identifies, if it is unique."""
    text = " ".join(texts).lower()
    amounts = set(_amounts(text))
    fitting = [
        each
        for each in variants
        if amounts & {amount_of(str(each.get("price"))), amount_of(str(each.get("name")))}
        or _is_in_range(str(each.get("name") or "").lower(), text)
    ]
    return fitting[0] if len(fitting) == 1 else None


def _amounts(text: str) -> Iterator[int]:
    yield from (int(number) * 1_000 for number in _SHORT.findall(text))
    for number, scale in _MONEY.findall(text):
        amount = (amount_of(number) or 0) * _SCALES.get(scale, 1)
        if amount >= _MIN_PRICE:
            yield amount


def _is_in_range(name: str, text: str) -> bool:
    """Check whether a range in the name ("3-6 bulan") contains a value in the text ("4 bulan")."""
    match = _RANGE.search(name)
    if match is None:
        return False
    low, high, unit = int(match[1]), int(match[2]), match[3]
    ages = re.findall(rf"(?<![\d-])(\d+)\s*{re.escape(unit)}", text)
    return any(low <= int(age) < high for age in ages)
