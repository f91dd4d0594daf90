"""Variant selection by size, colour, flavour or pack size."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from math import prod
from typing import Final

from offline_model.parsing.items import Item
from offline_model.parsing.lexicon import EXTREMES, SMALL_WORDS
from offline_model.parsing.quantities import Count, sizes_in, tokenise
from offline_model.policy import naming

_MIN_PACK_SIZE: Final = 4
_MIN_UNITLESS_SIZE: Final = 20
"""From this value on, a number may be a size with its unit left out."""
_BY_WEIGHT: Final = re.compile(r"(?:per|se)\s*-?\s*(?:kg|kilo|liter)", re.IGNORECASE)
_MEASURE: Final = re.compile(r"(\d+(?:\.\d+)?)(\D*)")


def find_variants(
    product: naming.Product,
    item: Item,
    among: Sequence[naming.Variant] = (),
    *,
    loosely: bool = False,
) -> tuple[naming.Variant, ...]:
    """Return the variants that match the item's words and sizes, apart from the product name.

    ``loosely`` ignores words that match no variant. The result is empty if no word selects one.
    """
    own = naming.words_of(naming.name_of(product))
    candidates = list(among or naming.variants_of(product))
    fitting, matched = candidates, False
    category = naming.category_of(product)
    # A word of the category yields to the others: "biji gayo giling" is not "biji utuh".
    for term in sorted((*item.sizes, *item.words), key=category.__contains__):
        narrower = [each for each in fitting if _matches_variant(each, term)] or _extreme(
            fitting, term
        )
        if matched and not narrower and term in category:
            continue
        if matched and loosely and not narrower and _are_alternatives(candidates):
            # the last mention wins
            narrower = [each for each in candidates if _matches_variant(each, term)]
        if narrower:
            fitting, matched = narrower, True
        elif not (loosely or naming.contains_word(own, term) or naming.has_size(own, term)):
            return ()
    return tuple(fitting) if matched else ()


def variant_by_pack_size(product: naming.Product, number: int) -> naming.Variant | None:
    """Find the variant with this pack size: "12 stems", "Isi 10". Small numbers never match."""
    if number < _MIN_PACK_SIZE:
        return None
    found = [
        each
        for each in naming.variants_of(product)
        if any(
            size.removeprefix("isi") == str(number)
            or (number >= _MIN_UNITLESS_SIZE and size in _with_implied_units(number))
            for size in sizes_in(_words(each))
        )
    ]
    return found[0] if len(found) == 1 else None


def by_number(product: naming.Product, item: Item) -> Item:
    """Treat the quantity as a size if a variant name contains it: "yang dua sisi"."""
    names = [str(each.get("name") or "") for each in naming.variants_of(product)]
    if str(item.quantity) in item.sizes or not any(counts(name, item) for name in names):
        return item
    return replace(item, sizes=(*item.sizes, str(item.quantity)), quantity=None)


def counts(name: str, item: Item) -> bool:
    """Check whether a name contains the item's number and noun: "6 kursi", "Dua sisi"."""
    return any(
        isinstance(token, Count)
        and token.number == item.quantity
        and any(
            naming.contains_word(item.words, str(each))
            for each in (token.counter, following)
            if each
        )
        for token, following in pairwise([*tokenise(naming.words_of(name)), ""])
    )


def _with_implied_units(number: int) -> Iterator[str]:
    """Yield the number with each unit that customers leave out: "SSD 512", "botol 250"."""
    return (f"{number}{unit}" for unit in ("gb", "tb", "ml", "g", "w", "mah"))


def as_quantity(product: naming.Product, item: Item) -> Item:
    """Convert a weight, volume or length to a quantity for a product sold per unit.

    A weight without a name may be a baby's, so the description must then say "per kilo" or similar.
    """
    if not item.words and not _BY_WEIGHT.search(str(product.get("description") or "")):
        return item
    for size in item.sizes:
        wanted = _MEASURE.fullmatch(size)
        if wanted is None or wanted[2] not in ("kg", "l", "m") or item.quantity is not None:
            continue
        if not any(_amount(product, each, wanted[2]) for each in naming.variants_of(product)):
            sizes = tuple(each for each in item.sizes if each != size)
            return replace(item, sizes=sizes, quantity=max(1, int(float(wanted[1]))))
    return item


def times(product: naming.Product, item: Item) -> tuple[int, naming.Variant | None]:
    """Express a weight or volume as a count of one variant: "10 kg" is two 5 kg sacks.

    Returns ``(1, None)`` if no variant divides the requested amount.
    """
    for size in item.sizes:
        wanted = _MEASURE.fullmatch(size)
        if wanted is None or wanted[2] not in ("kg", "l"):
            continue
        sized = [(_amount(product, each, wanted[2]), each) for each in naming.variants_of(product)]
        parts = [(amount, each) for amount, each in sized if amount]
        for amount, variant in sorted(parts, key=lambda part: -part[0]):
            if float(wanted[1]) % amount == 0:
                return int(float(wanted[1]) / amount), variant
    return 1, None


def _amount(product: naming.Product, variant: naming.Variant, unit: str) -> float:
    for size in sizes_in((*naming.words_of(naming.name_of(product)), *_words(variant))):
        measure = _MEASURE.fullmatch(size)
        if measure is not None and measure[2] == unit:
            return float(measure[1])
    return 0


def _extreme(variants: Sequence[naming.Variant], term: str) -> list[naming.Variant]:
    """Pick the smallest or largest variant ("yang panjang") by its measure, else by price."""
    if len(variants) < 2 or term not in EXTREMES:
        return []
    measured = [_measured(each) for each in variants]
    is_measured = len({units for _, units in measured}) == 1 and measured[0][1] != ()
    sized = sorted(
        zip(variants, measured, strict=True),
        key=lambda pair: pair[1][0] if is_measured else naming.price_of(pair[0]),
    )
    if not is_measured and naming.price_of(sized[0][0]) == naming.price_of(sized[-1][0]):
        return []
    return [sized[0][0] if term in SMALL_WORDS else sized[-1][0]]


def _measured(variant: naming.Variant) -> tuple[float, tuple[str, ...]]:
    """Return the variant's measure and its units. "90 x 200" counts as an area."""
    found = [match for size in sizes_in(_words(variant)) for match in _MEASURE.finditer(size)]
    return prod(float(match[1]) for match in found), tuple(sorted(match[2] for match in found))


def _are_alternatives(variants: Sequence[naming.Variant]) -> bool:
    """Check whether the variants differ in one attribute only, so that they share no word."""
    words = [word for each in variants for word in set(_words(each))]
    return len(words) == len(set(words))


def _matches_variant(variant: naming.Variant, term: str) -> bool:
    own = _words(variant)
    return naming.contains_word(own, term) or naming.has_size(own, term)


def _words(variant: naming.Variant) -> tuple[str, ...]:
    return naming.words_of(str(variant.get("name") or ""))


_MONEY: Final = re.compile(
    r"(?:rp\.?\s*)?(\d[\d.,]*)\s*(rb|ribu|k|jt|juta)?(?:an)?\b", re.IGNORECASE
)
_SCALES: Final = {"rb": 1_000, "ribu": 1_000, "k": 1_000, "jt": 1_000_000, "juta": 1_000_000}
_RANGE: Final = re.compile(r"(\d+)\s*(?:-|–|sampai|s/d|to)\s*(\d+)\s*(\w+)", re.IGNORECASE)
_MIN_PRICE: Final = 1_000
_SHORT: Final = re.compile(r"\b(?:yang|yg|nu|sing|the) (\d{2,3})(?:an)?\b(?![.,]?\d)")
"""A price in thousands: "yg 250" for 250.000."""


def hinted_variant(
    variants: Sequence[naming.Variant], texts: Iterable[str]
) -> naming.Variant | None:
    """Return the variant that a price or an age in the texts identifies, if it is unique."""
    text = " ".join(texts).lower()
    amounts = set(_amounts(text))
    fitting = [
        each
        for each in variants
        if amounts
        & {naming.amount_of(str(each.get("price"))), naming.amount_of(str(each.get("name")))}
        or _is_in_range(str(each.get("name") or "").lower(), text)
    ]
    return fitting[0] if len(fitting) == 1 else None


def _amounts(text: str) -> Iterator[int]:
    yield from (int(number) * 1_000 for number in _SHORT.findall(text))
    for number, scale in _MONEY.findall(text):
        amount = (naming.amount_of(number) or 0) * _SCALES.get(scale, 1)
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
