"""The price range and order that a product query asks for: "kopi termurah", "under 30rb"."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.text.number_words import NumberMatch, find_numbers
from commerce_agent.domain.value_objects.tenants.locale import minor_digits

MAX_PRICE: Final = 10**15


class ProductOrder(StrEnum):
    CHEAPEST = "cheapest"
    PRICIEST = "most_expensive"
    BEST_SELLING = "best_selling"


@dataclass(frozen=True, slots=True, kw_only=True)
class Preferences:
    """A query without its wishes for price and order. Prices are inclusive, in minor units."""

    words: str
    order: ProductOrder | None = None
    min_price: int = 0
    max_price: int = MAX_PRICE


@dataclass(frozen=True, slots=True)
class _Bounds:
    """The bounds that a phrase sets, and the text on both sides of that phrase."""

    before: str
    after: str
    low: int | None = None
    high: int | None = None


_ORDERS: Final = {
    ProductOrder.CHEAPEST: re.compile(
        r"\b(?:(?:ter|paling |plg )?(?:murah|mrh)(?: meriah)?|murmer|(?:paling )?terjangkau"
        r"|(?:ter|paling )(?:hemat|rendah)|cheap(?:est|er)?|(?:most )?affordable"
        r"|least expensive|lowest.priced?)\b"
    ),
    ProductOrder.PRICIEST: re.compile(
        r"\b(?:(?:ter|paling |plg )mahal|most expensive|priciest|highest.priced?)\b"
    ),
    ProductOrder.BEST_SELLING: re.compile(
        r"\b(?:(?:ter|paling |plg )?(?:laris|laku|populer|favorit)|(?:most )?popular"
        r"|paling (?:banyak|sering) di\w+|(?:best|top)[ -]?sell(?:ers?|ing)"
        r"|most (?:ordered|sold)|sells (?:the )?best)\b"
    ),
}
_SIGN: Final = r"\s*(?:harga |dari )?(?:rp\.?|idr|usd|rm|s?\$)?\s*$"
_BELOW: Final = re.compile(
    rf"(?:\b(?:di ?bawah|dbwh|kurang|under|below|(?:less|cheaper|lower) than|lebih murah)|<){_SIGN}"
)
_AT_MOST: Final = re.compile(
    r"(?:\b(?:maks\w*|max\w*|bud?[gj]et\w*|uang\w*|dana|sampai|hingga|up to|at most|within"
    r"|(?:tidak|ga|gak|nggak|jangan) lebih|no more than)"
    rf"(?: (?:saya|aku|cuma|hanya|is|of))*[.:]?|<=){_SIGN}"
)
_ABOVE: Final = re.compile(rf"(?:\b(?:di ?atas|lebih|over|above|more than)|>){_SIGN}")
_AT_LEAST: Final = re.compile(rf"(?:\b(?:minimal|minimum|mulai|at least|from)|>=){_SIGN}")
_AROUND: Final = re.compile(rf"\b(?:sekitar|kisaran|around|about){_SIGN}")
_DOWNWARDS: Final = re.compile(r"\s*(?:rupiah )?(?:ke ?bawah|or less|and under)\b")
_UPWARDS: Final = re.compile(r"\s*(?:rupiah )?(?:ke ?atas|or more|and up)\b")
_BETWEEN: Final = re.compile(r"(\b(?:between|antara) .+?) (?:and|dan) ")
"""Its "and" is replaced, or both prices would be read as one number."""
_RANGE_START: Final = re.compile(rf"(?:\b(?:antara|between|dari|from|kisaran))?{_SIGN}")
_RANGE_GAP: Final = re.compile(rf"\s*(?:-|–|sampai|sampe|hingga|s/?d|to){_SIGN}")
_CURRENCY_BEFORE: Final = re.compile(r"(?:\brp\.?|\bidr|\busd|\brm|\$)\s*$")
_CURRENCY_AFTER: Final = re.compile(r"\s*(?:rupiah|perak|dollars?|ringgit)\b")
_UNIT: Final = re.compile(
    r"\s*(?:ml|l|liter|g|gr|grams?|kg|mg|cm|mm|m|meter|inch|mah|watt|w|gb|rpm|pcs|orang|people"
    r"|tahun|thn|bulan|years?|months?|hari|days?|jam|hours?)\b"
)
_AROUND_SHARE: Final = Decimal("0.25")


def parse_preferences(
    query: str, currency: str, ends_in_name: Callable[[str], bool] = lambda _: False
) -> Preferences:
    """Take the price range and the order out of a product query.

    ``ends_in_name`` tells whether a text ends in part of a product's name. A bare number there or
    just after it is no price: "iPhone 13 Pro Max 256".
    """
    words, low, high = _take_prices(_BETWEEN.sub(r"\1 to ", query.lower()), currency, ends_in_name)
    for order, pattern in _ORDERS.items():
        if pattern.search(words):
            return Preferences(
                words=pattern.sub(" ", words), order=order, min_price=low, max_price=high
            )
    return Preferences(words=words, min_price=low, max_price=high)


def _take_prices(
    text: str, currency: str, ends_in_name: Callable[[str], bool]
) -> tuple[str, int, int]:
    """Return the text without its price phrases, and the lowest and the highest price."""
    low = 0
    high = MAX_PRICE
    numbers = [number for number in find_numbers(text) if not _UNIT.match(text, number.end)]
    while numbers:  # from the end, so that cutting the text moves no number that is still to come
        number = numbers.pop()
        before = text[: number.start]
        rest = text[number.end :]
        after = _CURRENCY_AFTER.sub("", rest, 1)

        is_marked = number.is_scaled or _CURRENCY_BEFORE.search(before) or after != rest
        if not is_marked and (ends_in_name(before) or ends_in_name(text[: number.end])):
            continue

        price = _minor_units(number, currency)
        is_money = is_marked or number.value >= 1000
        ends_query = number.is_literal and not after.strip(" ?!.")
        if not (is_money or ends_query):
            continue

        bounds: _Bounds | None
        if is_money and numbers and _RANGE_GAP.fullmatch(before, numbers[-1].end):
            first = numbers.pop()
            bounds = _range(_minor_units(first, currency), price, text[: first.start], after)
        else:
            bounds = _bounds_at(price, before, after)
        if bounds is None:
            continue

        low = low if bounds.low is None else bounds.low
        high = high if bounds.high is None else bounds.high
        text = f"{bounds.before} {bounds.after}"
        numbers = [earlier for earlier in numbers if earlier.end <= len(bounds.before)]
    return text, low, high


def _range(first: int, second: int, before: str, after: str) -> _Bounds:
    """Read two prices as a range: "antara 20rb sampai 50rb"."""
    low, high = sorted((first, second))
    return _Bounds(_RANGE_START.sub("", before), after, low=low, high=high)


def _bounds_at(price: int, before: str, after: str) -> _Bounds | None:
    """Read the words beside one price: "di bawah 30rb", "50rb ke atas"."""
    if match := _AT_MOST.search(before):
        return _Bounds(before[: match.start()], after, high=price)
    if match := _BELOW.search(before):
        return _Bounds(before[: match.start()], after, high=price - 1)
    if match := _AT_LEAST.search(before):
        return _Bounds(before[: match.start()], after, low=price)
    if match := _ABOVE.search(before):
        return _Bounds(before[: match.start()], after, low=price + 1)
    if match := _AROUND.search(before):
        low = int(price * (1 - _AROUND_SHARE))
        high = int(price * (1 + _AROUND_SHARE))
        return _Bounds(before[: match.start()], after, low=low, high=high)

    if match := _DOWNWARDS.match(after):
        return _Bounds(_CURRENCY_BEFORE.sub("", before), after[match.end() :], high=price)
    if match := _UPWARDS.match(after):
        return _Bounds(_CURRENCY_BEFORE.sub("", before), after[match.end() :], low=price)
    return None


def _minor_units(number: NumberMatch, currency: str) -> int:
    """Convert a price. In rupiah, people leave out the thousands: "di bawah 30"."""
    value = number.value * 1000 if currency == "IDR" and number.value < 500 else number.value
    return min(int(value.scaleb(minor_digits(currency))), MAX_PRICE)
