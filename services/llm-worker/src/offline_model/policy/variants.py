"""Variant selection by size, colour, flavour or pack size."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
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
    fitting = candidates
    matched = False
    weak = (*naming.category_of(product), *item.inherited, *own)
    # A word of the category yields to the others: "biji gayo giling" is not "biji utuh".
    for term in sorted((*item.sizes, *item.words), key=weak.__contains__):
        narrower = [each for each in fitting if _matches_variant(each, term)] or _extreme(
            fitting, term
        )
        if matched and not narrower and term in weak:
            continue
        if not narrower and any(_matches_variant(each, term) for each in candidates):
            return ()  # "hitam putih" names no single variant
        if narrower:
            fitting = narrower
            matched = True
        elif not (loosely or naming.contains_word(own, term) or naming.has_size(own, term)):
            return ()
    return tuple(each for each in fitting if matched and not _is_outnamed(each, fitting, item))


def variant_by_pack_size(product: naming.Product, number: float) -> naming.Variant | None:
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


def _with_implied_units(number: float) -> Iterator[str]:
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


def times(product: naming.Product, item: Item) -> tuple[float, naming.Variant | None]:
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
    """Pick the smaller or larger of two variants ("yang besar") if both state one measure."""
    if len(variants) != 2 or term not in EXTREMES:
        return []
    one, other = (_MEASURE.fullmatch(" ".join(sizes_in(_words(each)))) for each in variants)
    if one is None or other is None:
        return []
    first, second = (float(m[1]) * (1000 if m[2] in ("kg", "l") else 1) for m in (one, other))
    return [] if first == second else [variants[(first < second) != (term in SMALL_WORDS)]]


def _is_outnamed(variant: naming.Variant, others: Sequence[naming.Variant], item: Item) -> bool:
    """Check whether the item names a shorter value in full: "pink" is not "Dusty Pink"."""
    return any(
        set(naming.words_of(short)) < set(naming.words_of(own))
        and all(
            word in item.sizes or any(naming.alike(typed, word) for typed in item.words)
            for word in naming.words_of(short)
        )
        and not any(
            naming.contains_word(set(naming.words_of(own)) - set(naming.words_of(short)), typed)
            for typed in (*item.words, *item.sizes)
        )
        for other in others
        for own, short in zip(naming.values_of(variant), naming.values_of(other), strict=False)
    )


def _matches_variant(variant: naming.Variant, term: str) -> bool:
    own = _words(variant)
    return naming.contains_word(own, term) or naming.has_size(own, term)


def _words(variant: naming.Variant) -> tuple[str, ...]:
    return naming.words_of(str(variant.get("name") or ""))
