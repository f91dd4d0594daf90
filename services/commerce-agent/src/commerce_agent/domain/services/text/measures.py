"""Reads quantities in the units of some products: "2 ikat", "1,5 kg", "seperempat".

Without such a product, "2 kg" is a size or a parcel's weight, and nothing here finds it.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache

from commerce_agent.domain.services.text.number_words import find_numbers, read_literal
from commerce_agent.domain.value_objects.catalogue.units import Unit, Units
from shared.kernel.exact import exact, nearest

_FLAGS = re.IGNORECASE | re.ASCII
_METRIC = (
    {"kg": 1000, "kilo": 1000, "kilogram": 1000, "ons": 100, "gram": 1, "grm": 1, "gr": 1, "g": 1},
    dict.fromkeys(("m", "meter", "metre", "mtr"), 100)
    | dict.fromkeys(("cm", "centimeter", "centimetre", "sentimeter", "senti"), 1),
    {"l": 1000, "liter": 1000, "litre": 1000, "ltr": 1000, "ml": 1},
)
_FACTORS = (10, 100, 1000)
_PARTS = {
    "tiga perempat": Decimal("0.75"),
    "three quarters": Decimal("0.75"),
    "seperempat": Decimal("0.25"),
    "quarter": Decimal("0.25"),
    "setengah": Decimal("0.5"),
    "half": Decimal("0.5"),
}
_PART = rf"(?:{'|'.join(_PARTS)}|[1-9]/(?:[2458]|10)(?![\d/]))"
_PART_AFTER = re.compile(rf" (?:and a )?(?P<part>{_PART})", _FLAGS)
_START = re.compile(rf"(?<![\w/])(?<!\d[.,])(?:(?P<part>{_PART})|se)", _FLAGS)
_BARE_POINT = re.compile(r"(?<!\S)\.(?=\d+ ?(?:kg|kilo))", _FLAGS)
_PADDED_KILOS = re.compile(r"(?<![\d.,])(\d[.,]\d\d?)0+(?= ?(?:kg|kilo))", _FLAGS)


@dataclass(frozen=True, slots=True)
class Count:
    """A number of pieces, or of a product's units."""

    start: int
    end: int
    value: Units
    is_measure: bool = False
    """True if it has a fraction, or its span ends in a product's unit."""


@dataclass(frozen=True, slots=True)
class PerUnit:
    """The words after a price that name its unit: "/kg", "per kilo"."""

    start: int
    end: int
    unit: Unit


def times(amount: int, count: Units) -> int:
    """Multiply an amount, and round it as a line's is."""
    return nearest(amount * exact(round(count, 6)))


class Measures:
    """The spellings of some units, each with the number of whole units that it stands for."""

    def __init__(self, units: Iterable[Unit]) -> None:
        named = sorted(
            (unit for unit in units if unit.name), key=lambda unit: (unit.steps, unit.key)
        )
        self._has_fractions = any(unit.is_divisible for unit in named)
        self._spellings = {
            word: (unit, Decimal(size) / sizes[unit.key])
            for unit in named
            for sizes in _METRIC
            if unit.key in sizes
            for word, size in sizes.items()
        }
        self._spellings |= {unit.key: (unit, Decimal(1)) for unit in named}

        words = "|".join(map(re.escape, sorted(self._spellings, key=len, reverse=True))) or "(?!)"
        word = rf"(?P<unit>{words})(?:s|nya)?(?!\w)"
        self._unit = re.compile(rf" ?(?:(?:of )?a )?{word}", _FLAGS)
        self._per = re.compile(rf"(?: ?/ ?| per ?| se| an? ){word}", _FLAGS)

    def per_unit(self, text: str, at: int) -> PerUnit | None:
        """Read the whole unit that follows an amount which ends ``at``."""
        match = self._per.match(text, at)
        if match is None:
            return None
        unit, size = self._spellings[match["unit"].casefold()]
        return PerUnit(*match.span(), unit) if size == 1 else None

    def find(self, text: str) -> Iterator[Count]:
        """Yield the fractions, and the numbers that a unit follows, in order."""
        if not self._spellings:
            return
        numbers = {n.start: (n.end, n.value) for n in find_numbers(text) if n.value < 10**6}
        for match in _START.finditer(text):
            if match["part"]:
                numbers[match.start()] = (match.end(), _part_value(match["part"]))
            elif self._unit.match(text, match.end()):  # "sekilo"
                numbers[match.start()] = (match.end(), Decimal(1))

        since = 0
        for start, (end, value) in sorted(numbers.items()):
            if start >= since and (count := self._read(text, start, end, value)):
                since = count.end
                yield count

    def _read(self, text: str, start: int, end: int, value: Decimal) -> Count | None:
        if part := _PART_AFTER.match(text, end):  # "1 1/2 kg"
            value += _part_value(part["part"])
            end = part.end()

        named = self._unit.match(text, end)
        if named is None:
            # a larger number with decimals is more likely a time
            is_fraction = self._has_fractions and value % 1 and value < 10
            return Count(start, end, float(value), is_measure=True) if is_fraction else None

        unit, size = self._spellings[named["unit"].casefold()]
        # "1.200 kg" is more likely a stock, unless customers order that finely.
        is_weighed = unit.is_measured and not text[start:end].endswith("0")
        has_three_decimals = size == 1 and (100 % unit.orderable_steps or is_weighed)
        if has_three_decimals and re.fullmatch(r"\d+[.,]\d{3}", text[start:end]):
            value = read_literal(text[start:end], scaled=True)
        end = named.end()
        part = _PART_AFTER.match(text, end)
        if part and not self._unit.match(text, part.end()):  # "sekilo setengah"
            value += _part_value(part["part"])
            end = part.end()

        value *= size
        return Count(start, end, float(value) if value % 1 else int(value), is_measure=True)


def _part_value(text: str) -> Decimal:
    if "/" not in text:
        return _PARTS[text.lower()]
    numerator, denominator = text.split("/")
    return Decimal(numerator) / Decimal(denominator)


def is_metric(word: str) -> bool:
    return any(word in sizes for sizes in _METRIC)


def ratio(word: str, unit: Unit) -> Decimal | None:
    """Return the whole units in one ``word``, or ``None`` if only one of the two is metric.

    Any other word is taken for a piece: a "porsi" and a "cup" may be the same.
    """
    key = word.strip(" .").casefold()
    key = key if is_metric(key) else key.removesuffix("s")
    if not (is_metric(key) or is_metric(unit.key)):
        return Decimal(1)
    both = (sizes for sizes in _METRIC if key in sizes and unit.key in sizes)
    return next((Decimal(sizes[key]) / sizes[unit.key] for sizes in both), None)


@lru_cache(maxsize=64)
def _measures_of(*units: Unit) -> Measures:
    return Measures(units)


def written(text: str, unit: Unit) -> set[Decimal]:
    """Return the weights or lengths in a text, in whole units. "1.250 kg" has both readings."""
    text = _BARE_POINT.sub("0.", text)
    readings = {text, _PADDED_KILOS.sub(r"\1", text)}
    return {Decimal(str(c.value)) for each in readings for c in _measures_of(unit).find(each)}


def _in_smallest_units(text: str) -> list[Count]:
    return list(_measures_of(Unit("g"), Unit("cm"), Unit("ml")).find(text))


def count_in(text: str) -> int:
    """Count the weights, lengths and volumes of a text."""
    return len(_in_smallest_units(text))


def bare_numbers(text: str) -> set[Decimal]:
    """Return the numbers of a text that are not part of a weight, length or volume."""
    spans = _in_smallest_units(text)
    return {
        number.value
        for number in find_numbers(text)
        if not any(span.start <= number.start < span.end for span in spans)
    }


def is_shifted(quantity: Units, weights: Iterable[Decimal], text: str) -> bool:
    """Check for a weight with a shifted decimal point that the text does not have as a count."""
    shifted = {each for w in weights for factor in _FACTORS for each in (w * factor, w / factor)}
    return exact(quantity) in shifted - bare_numbers(text)


def is_size(number: Units, text: str, name: str) -> bool:
    """Check that a text has a number only as a size: in grams, or as in the product's ``name``."""
    if number == 1 or number in bare_numbers(text):
        return False
    sizes = {count.value for count in _in_smallest_units(text)}
    shared = (count for count in _in_smallest_units(name) if count.value in sizes)
    literals = {n.value for count in shared for n in find_numbers(name[count.start : count.end])}
    return number in sizes or number in literals
