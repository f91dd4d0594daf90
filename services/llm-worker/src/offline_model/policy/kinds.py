"""Variant selection by size, colour, flavour or pack size."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from math import prod
from typing import Final

from offline_model.parsing.items import Item
from offline_model.parsing.quantities import (
    Count,
    pieces,
    sizes_in,
)
from offline_model.parsing.words import EXTREMES, LEAST
from offline_model.policy.names import has_size, holds, words_of
from offline_model.policy.products import (
    Product,
    Variant,
    lowest_price,
    name_of,
    variants_of,
)

_MOST_NUMBERED: Final = 4
_LEAST_MEASURE: Final = 20
"""From here on a number may be a size without its unit."""
_BY_WEIGHT: Final = re.compile(r"(?:per|se)\s*-?\s*(?:kg|kilo|liter)", re.IGNORECASE)
_MEASURE: Final = re.compile(r"(\d+(?:\.\d+)?)(\D*)")


def kinds_of(
    product: Product, item: Item, among: Sequence[Variant] = (), *, loosely: bool = False
) -> tuple[Variant, ...]:
    """The variants that everything said of an item fits, besides the product's own name.

    ``loosely`` overlooks words that no variant knows. Empty: nothing that was said tells a kind.
    """
    own = words_of(name_of(product))
    there = list(among or variants_of(product))
    fitting, told = there, False
    for said in (*item.sizes, *item.words):
        narrower = [each for each in fitting if _is_kind(each, said)] or _extreme(fitting, said)
        if told and loosely and not narrower and _are_alternatives(there):
            narrower = [each for each in there if _is_kind(each, said)]  # the last word on it
        if narrower:
            fitting, told = narrower, True
        elif not (loosely or holds(own, said) or has_size(own, said)):
            return ()
    return tuple(fitting) if told else ()


def holding(product: Product, number: int) -> Variant | None:
    """The variant that has so many in one: "12 stems", "Isi 10". Below that they are numbered."""
    if number < _MOST_NUMBERED:
        return None
    found = [
        each
        for each in variants_of(product)
        if any(
            size.removeprefix("isi") == str(number)
            or (number >= _LEAST_MEASURE and size in _unsaid(number))
            for size in sizes_in(_words(each))
        )
    ]
    return found[0] if len(found) == 1 else None


def by_number(product: Product, item: Item) -> Item:
    """ "Yang dua sisi" wants no two of what is printed on one side or two."""
    names = [str(each.get("name") or "") for each in variants_of(product)]
    if str(item.quantity) in item.sizes or not any(counts(name, item) for name in names):
        return item
    return replace(item, sizes=(*item.sizes, str(item.quantity)), quantity=None)


def counts(name: str, item: Item) -> bool:
    """Whether a name itself holds so many of something: "6 kursi", "Dua sisi"."""
    return any(
        isinstance(piece, Count)
        and piece.number == item.quantity
        and any(holds(item.words, str(each)) for each in (piece.counter, following) if each)
        for piece, following in pairwise([*pieces(words_of(name)), ""])
    )


def _unsaid(number: int) -> Iterator[str]:
    """A number with the units that go without saying: "SSD 512", "botol 250"."""
    return (f"{number}{unit}" for unit in ("gb", "tb", "ml", "g", "w", "mah"))


def weighed(product: Product, item: Item) -> Item:
    """With a weight as the number that it is where the price is for one kilo or litre. A weight
    alone may be that of a baby, so then the shop has to say so."""
    if not item.words and not _BY_WEIGHT.search(str(product.get("description") or "")):
        return item
    for size in item.sizes:
        wanted = _MEASURE.fullmatch(size)
        if wanted is None or wanted[2] not in ("kg", "l", "m") or item.quantity is not None:
            continue
        if not any(_amount(product, each, wanted[2]) for each in variants_of(product)):
            sizes = tuple(each for each in item.sizes if each != size)
            return replace(item, sizes=sizes, quantity=max(1, int(float(wanted[1]))))
    return item


def times(product: Product, item: Item) -> tuple[int, Variant | None]:
    """How many of which variant make the weight that was asked for: "2 kg" of what comes by the
    kilo, "10 kg" of what comes in sacks of five. 1 and ``None``: it says nothing of that."""
    for size in item.sizes:
        wanted = _MEASURE.fullmatch(size)
        if wanted is None or wanted[2] not in ("kg", "l"):
            continue
        sized = [(_amount(product, each, wanted[2]), each) for each in variants_of(product)]
        parts = [(amount, each) for amount, each in sized if amount]
        for amount, variant in sorted(parts, key=lambda part: -part[0]):
            if float(wanted[1]) % amount == 0:
                return int(float(wanted[1]) / amount), variant
    return 1, None


def _amount(product: Product, variant: Variant, unit: str) -> float:
    for size in sizes_in((*words_of(name_of(product)), *_words(variant))):
        measure = _MEASURE.fullmatch(size)
        if measure is not None and measure[2] == unit:
            return float(measure[1])
    return 0


def _extreme(variants: Sequence[Variant], said: str) -> list[Variant]:
    """The smallest or the largest, where sizes are told by numbers: "yang panjang" of 1 m and 2 m.
    What holds no number is compared by its price."""
    if len(variants) < 2 or said not in EXTREMES:
        return []
    measured = [_measured(each) for each in variants]
    is_measured = len({units for _, units in measured}) == 1 and measured[0][1] != ()
    sized = sorted(
        zip(variants, measured, strict=True),
        key=lambda pair: pair[1][0] if is_measured else _price(pair[0]),
    )
    if not is_measured and _price(sized[0][0]) == _price(sized[-1][0]):
        return []
    return [sized[0][0] if said in LEAST else sized[-1][0]]


def _measured(variant: Variant) -> tuple[float, tuple[str, ...]]:
    """How big it is, and in which units: "90 x 200" is an area."""
    found = [match for size in sizes_in(_words(variant)) for match in _MEASURE.finditer(size)]
    return prod(float(match[1]) for match in found), tuple(sorted(match[2] for match in found))


def _price(variant: Variant) -> float:
    return lowest_price({"variants": [variant]})


def _are_alternatives(variants: Sequence[Variant]) -> bool:
    """Whether the variants differ in one thing only, so that no word stands in two of them."""
    words = [word for each in variants for word in set(_words(each))]
    return len(words) == len(set(words))


def _is_kind(variant: Variant, said: str) -> bool:
    own = _words(variant)
    return holds(own, said) or has_size(own, said)


def _words(variant: Variant) -> tuple[str, ...]:
    return words_of(str(variant.get("name") or ""))
