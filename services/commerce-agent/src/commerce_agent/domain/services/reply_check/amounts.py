"""Detection of money amounts in text, in the formats that customers and models write."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal

from commerce_agent.domain.services.text.number_words import NumberMatch, find_numbers, read_literal
from commerce_agent.domain.value_objects.tenants.locale import minor_digits

_MIN_BARE_AMOUNT = 1000
_SHARED_SYMBOLS = {
    "$": frozenset({"USD", "SGD", "AUD", "CAD", "HKD", "NZD"}),
    "¥": frozenset({"JPY", "CNY"}),
}
"""Symbols that several currencies share."""
_CURRENCY_NAMES = {
    "IDR": "rp rupiah perak",
    "USD": "$ us$ dollar dollars dolar buck bucks",
    "SGD": "s$",
    "MYR": "rm ringgit",
    "EUR": "€ euro euros",
    "GBP": "£",
    "JPY": "¥ yen",
}
_CURRENCIES = {
    name: code for code, names in _CURRENCY_NAMES.items() for name in (code.lower(), *names.split())
}
_BEFORE = re.compile(
    r"(?<![a-z])([a-z]{0,3}[$€£¥]|rp|rm|rupiah|(?-i:[A-Z]{3}))[ \t.:]{0,3}\Z", re.IGNORECASE
)
_AFTER = re.compile(
    r"[ \t,-]{0,3}(rupiah|perak|rp|dollars?|dolar|bucks?|ringgit|euros?|yen|[$€£¥]|idr|usd|sgd"
    r"|myr|eur|gbp|jpy)(?![a-z])",
    re.IGNORECASE,
)
_NEXT = re.compile(r"(?<!rupiah)(?<!perak)(?<!s)[ \t.:]{0,3}\d", re.IGNORECASE)
"""A symbol followed by a number belongs to that number: "iPhone 13 – Rp30.000"."""
_UP_TO = r"(?:[ \t]?(?:-|sampai|hingga|s/d|to)[ \t]?[\d.,]+)?"
_MEASURE = re.compile(
    rf"{_UP_TO}[ \t-]?(?:gr?|grams?|kg|kilo(?:gram|met(?:er|re))?s?|mg|ml|mililiter|cl|l|ltr"
    r"|lit(?:er|re)s?|oz|cm|mm|m|met(?:er|re)s?|mdpl|dpl|masl|inch(?:es)?|inci|k?cal|kkal|kalori"
    r"|watts?|volts?|lumens?|kelvin|btu|ppm|mah|km|miles|cc|rpm|°?c)(?![a-z])",
    re.IGNORECASE,
)
_DISTANCE = re.compile(r"(?:-?an)?[ \t](?:km|kilomet(?:er|re)s?)\b", re.IGNORECASE)
"""The only measure that is written with a scale, as money is: "tiap 2 ribu km"."""
_ADDRESS_WORD = re.compile(
    r"\b(?:jl|jln|jalan|alamat\w*|address|kec|kel|kota|kab|kode pos|postal code)\b", re.IGNORECASE
)
_PRICE_WORD = re.compile(
    r"(?:harga\w*|price[sd]?|costs?|biaya\w*|bayar\w*|tarif\w*|ongkir\w*|ongkos\w*|@)\W{0,3}"
    r"(?:(?:adalah|itu|is|at|cuma|hanya|only|just|sekitar|around|mulai|dari|from|about|jadi|nett?|cuman|now"
    r"|sekarang)\W{1,2}){0,3}\Z",
    re.IGNORECASE,
)
_PRICE_END = re.compile(
    r"[ \t]*(?:\Z|[.,!?;)\n]|(?:aja|saja|doang|ya|kak|only|per)\b)", re.IGNORECASE
)
_YEAR = re.compile(r"(?:19|20)\d\d")
_SPACED = re.compile(r"(?<![\d.,])\d(?:[ \t]{0,3}[.,]?[ \t]{1,3}\d|[._]\d(?=[ \t._,])){3,}(?!\d)")
_SPACE_GROUPED = re.compile(
    r"(?<![a-z])(rp|idr|[$€£¥])[ \t.:]{0,3}(\d{1,3}(?:[ \t]\d{3})+)(?!\d)", re.IGNORECASE
)
_RANGE = re.compile(
    r"(?<![\d.,])(\d{1,3}(?:[.,]\d{1,2})?)[ \t]?(?:-|sampai|s/d|to)[ \t]?"
    r"\d{1,3}(?:[.,]\d{1,2})?[ \t]?(rb|ribu|rebu|k|jt|juta)(?:-?an)?(?![a-z])",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class AmountMatch:
    """An amount found in a text. ``end`` is exclusive."""

    start: int
    end: int
    value: str
    """Digits in minor units, prefixed with the currency code if it is not the shop's."""
    is_bare: bool = False
    """True for plain digits without separators, which may be another kind of number."""


def find_amounts(
    text: str, currency: str = "IDR", *, numbers: Iterable[NumberMatch] | None = None
) -> Iterator[AmountMatch]:
    """Find all amounts in text normalized by `visible_text`; pass ``numbers`` if already found.

    An amount is a number with a currency, a scale ("50rb") or thousands separators, or any other
    number from 1 000 up that is not a year or a measurement.
    """
    yield from _ranges(text, currency)
    spaced = list(_spaced(text, currency))
    yield from spaced
    for number in find_numbers(text) if numbers is None else numbers:
        inside = any(each.start <= number.start < each.end for each in spaced)
        if not (inside or number.digits) and (amount := _amount(text, number, currency)):
            yield amount


def is_measure(text: str, end: int) -> bool:
    """Check whether a unit such as "km" follows the number, or the range, that ends at ``end``."""
    return _MEASURE.match(text, end) is not None


def minor_units(value: Decimal, currency: str) -> str:
    """Convert major units to the minor-unit digits used in facts."""
    minor = value.scaleb(minor_digits(currency))
    return str(int(minor)) if minor == minor.to_integral_value() else str(minor.normalize())


def _amount(text: str, number: NumberMatch, shop: str) -> AmountMatch | None:
    before = _BEFORE.search(text, max(0, number.start - 12), number.start)
    after = _AFTER.match(text, number.end)
    if after is not None and _NEXT.match(text, after.end()):
        after = None
    named = _currency_of(before, shop) or _currency_of(after, shop)
    if named is None and not _is_money(text, number):
        return None
    return AmountMatch(
        before.start() if before and named else number.start,
        after.end() if after and named else number.end,
        _value(number.value, named or shop, shop),
        is_bare=named is None
        and number.is_literal
        and not number.is_grouped
        and number.value >= _MIN_BARE_AMOUNT,
    )


def _currency_of(mark: re.Match[str] | None, shop: str) -> str | None:
    """Return the currency that a symbol or word next to a number names, if any."""
    if mark is None:
        return None
    word = mark[1].lower()
    own = shop.lower()
    if word == own:
        return shop
    if (
        word[-1] in _SHARED_SYMBOLS
        and shop in _SHARED_SYMBOLS[word[-1]]
        and own.startswith(word[:-1])
    ):
        return shop  # "$", "A$" and "AU$" in a shop that uses Australian dollars
    return _CURRENCIES.get(word) or _CURRENCIES.get(word[-1])


def _value(value: Decimal, named: str, shop: str) -> str:
    digits = minor_units(value, named)
    return digits if named == shop else f"{named} {digits}"


def _is_money(text: str, number: NumberMatch) -> bool:
    if is_measure(text, number.end) if number.is_literal else _DISTANCE.match(text, number.end):
        return False
    start = max(0, number.start - 40)
    priced = _PRICE_WORD.search(text, start, number.start) is not None
    if number.is_scaled or number.is_grouped:
        return True
    if number.value >= _MIN_BARE_AMOUNT:
        digits = text[number.start : number.end]
        if digits.startswith("0") or len(digits) > 7 or text[: number.start][-1:].isalpha():
            return False  # a telephone or account number, or the end of a name
        if priced:
            return True
        is_postcode = len(digits) == 5 and _ADDRESS_WORD.search(
            text, max(0, start - 60), number.start
        )
        return not (is_postcode or _YEAR.fullmatch(digits))
    if number.value == 1 and not number.is_literal:  # "harga satuan" is the unit price
        return False
    return priced and _PRICE_END.match(text, number.end) is not None


def _ranges(text: str, currency: str) -> Iterator[AmountMatch]:
    """Find the lower bound of ranges such as "20-30 ribu", where the scale comes last."""
    for match in _RANGE.finditer(text):
        if _DISTANCE.match(text, match.end()):
            continue
        scale = 1_000_000 if match[2].lower() in ("jt", "juta") else 1_000
        value = read_literal(match[1], scaled=True) * scale
        yield AmountMatch(match.start(1), match.end(1), minor_units(value, currency))


def _spaced(text: str, currency: str) -> Iterator[AmountMatch]:
    """Find amounts written with spaces: ``5 0 . 0 0 0`` and ``Rp 50 000``."""
    for match in _SPACED.finditer(text):
        digits = "".join(character for character in match[0] if character.isdigit())
        if len(digits) < 8:
            yield AmountMatch(match.start(), match.end(), minor_units(Decimal(digits), currency))
    for match in _SPACE_GROUPED.finditer(text):
        amount = Decimal("".join(match[2].split()))
        value = _value(amount, _CURRENCIES[match[1].lower()], currency)
        yield AmountMatch(match.start(), match.end(), value)
