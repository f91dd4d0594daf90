"""Suggest the column of the price. Without evidence there is none, and the owner is asked."""

import re
from collections.abc import Callable, Sequence
from statistics import median
from typing import Final

from commerce_agent.application.services.imports.layouts import OTHER_PRICE, UNIT_PRICE
from commerce_agent.application.services.imports.suggestions.samples import (
    MAJORITY,
    Sample,
    share,
    with_field,
)
from commerce_agent.application.services.imports.suggestions.titles import (
    is_only_price,
    mentions,
    says_selling,
    split_price_title,
)
from commerce_agent.domain.services.imports.cells import is_piece
from commerce_agent.domain.services.imports.number_format import MIN_RUPIAH_PRICE
from commerce_agent.domain.services.imports.unit_cells import is_measure, split_unit

_PACKS: Final = frozenset({"lusin", "dus", "karton"})
_STILL_FOR_SALE: Final = _PACKS | {"grosir", "wholesale", "reseller", "agen", "member", "promo"}
"""The qualifiers with which a list's only price is still one that customers pay."""
_MIN_PACK_RATIO: Final = 2
"""Prices that are closer than this are for kinds of customers, and not for units."""


def suggest_prices(samples: Sequence[Sample]) -> None:
    """Mark the column of the price, or the columns that are each the price of a unit."""
    known = with_field(samples, "price", OTHER_PRICE)
    if any(sample.column.is_mapped for sample in known):
        return

    priced = [sample for sample in known if re.search("[1-9]", "".join(sample.texts))]
    candidates = [sample for sample in samples if _may_be_price(sample, samples)]
    per_unit = _unit_prices([*priced, *candidates])
    others = [sample for sample in candidates if sample not in per_unit]
    plain = [sample for sample in priced if sample not in per_unit]
    per_unit = _without_bulk_prices(per_unit, plain)

    # beside a plain price, they are needed only for the rows that lack it
    is_needed = _priced_rows(per_unit) - _priced_rows(plain)
    if is_needed and (priced or not any(says_selling(sample.title) for sample in others)):
        for sample in per_unit:
            sample.suggest(UNIT_PRICE)
    elif not priced and not with_field(samples, UNIT_PRICE) and (chosen := _choose(others)):
        chosen.suggest("price")
        for sample in candidates:
            if sample is not chosen:
                sample.pass_over(chosen)


def _may_be_price(sample: Sample, samples: Sequence[Sample]) -> bool:
    if sample.column.field or sample.column.is_ignored or not sample.amounts:
        return False
    if (
        2 * len(sample.numbers) < len(sample.cells)
        or sample.holds_ids
        or sample.qualifiers - _STILL_FOR_SALE
    ):
        return False
    if mentions(sample.title, "cost", "sku", "on_hand", "weight_grams"):
        return False

    for cost in with_field(samples, "cost"):
        if share(sample.ratios_to(cost), lambda ratio: ratio <= 1) >= MAJORITY:
            return False
    if mentions(sample.title, "price") or sample.title.startswith("/"):
        return sample.currency != "IDR" or median(sample.amounts.values()) >= MIN_RUPIAH_PRICE

    is_total = any(_is_multiple(sample, stock) for stock in with_field(samples, "on_hand"))
    codes = [each for each in with_field(samples, "sku") if each.column.is_suggested]
    lists_goods = bool(codes or with_field(samples, "name"))
    return sample.holds_numbers and sample.holds_money and lists_goods and not is_total


def _is_multiple(sample: Sample, stock: Sample) -> bool:
    """Check for the value of the stock, which each count divides."""
    counts = stock.numbers
    pairs = [(amount, counts[row]) for row, amount in sample.amounts.items() if row in counts]
    return bool(pairs) and all(count >= 1 and not amount % count for amount, count in pairs)


def _unit_prices(candidates: Sequence[Sample]) -> list[Sample]:
    """Select the columns that name a unit, and those like them whose prices are far apart."""
    certain = [sample for sample in candidates if _names_unit(sample)]
    if not certain:
        return []

    start, first_unit = split_price_title(certain[0].title)
    found = [
        sample
        for sample in candidates
        if sample in certain or _is_other_unit(sample, start, certain)
    ]
    units = {split_price_title(sample.title)[1].casefold() for sample in found}
    is_plain_price = len(found) == 1 and is_piece(first_unit)
    return [] if is_plain_price or len(units) < len(found) else found


def _without_bulk_prices(per_unit: Sequence[Sample], plain: Sequence[Sample]) -> list[Sample]:
    """Drop a "Harga Dus" that is near the price of a piece: it is that of a piece in a carton."""
    units = {sample: split_price_title(sample.title)[1] for sample in per_unit}
    singles = [sample for sample, unit in units.items() if is_piece(unit) or is_measure(unit)]
    pieces = [*plain, *(sample for sample in singles if is_piece(units[sample]))]
    return [sample for sample in per_unit if sample in singles or _is_far_from(sample, pieces)]


def _is_far_from(sample: Sample, others: Sequence[Sample]) -> bool:
    ratios = [ratio for other in others for ratio in sample.ratios_to(other)]
    return share(ratios, lambda ratio: max(ratio, 1 / ratio) < _MIN_PACK_RATIO) < 1 / 2


def _priced_rows(samples: Sequence[Sample]) -> set[int]:
    return {row for sample in samples for row in sample.amounts}


def _names_unit(sample: Sample) -> bool:
    start, unit = split_price_title(sample.title)
    is_known = is_piece(unit) or unit.lower() in _PACKS or (len(unit) > 1 and is_measure(unit))
    is_per = bool(split_unit(sample.title)[1]) and not is_only_price(unit) and unit.lower() != "rp"
    return is_only_price(start) and (is_known or (is_per and not sample.qualifiers))


def _is_other_unit(sample: Sample, start: str, certain: Sequence[Sample]) -> bool:
    own_start, unit = split_price_title(sample.title)
    if own_start != start or not unit.isalpha() or sample.qualifiers or is_only_price(unit):
        return False
    if not start and any(split_unit(other.title)[1] for other in certain):
        return False  # beside "/Pcs", a unit has its slash too
    return _is_far_from(sample, certain)


def _choose(candidates: Sequence[Sample]) -> Sample | None:
    """Narrow the candidates by their headers, until one is left that cannot be the cost."""
    tests: tuple[Callable[[Sample], bool], ...] = (
        lambda sample: not sample.qualifiers,
        lambda sample: says_selling(sample.title),
        lambda sample: mentions(sample.title, "price"),
        lambda sample: any(
            other.qualifiers and sample.title in other.title for other in candidates
        ),
        lambda sample: "promo" in sample.qualifiers and not _is_below_another(sample, candidates),
    )
    left = list(candidates)
    for test in tests:
        left = list(filter(test, left)) or left
    if not left or not all(_is_same_price(left[0], other) for other in left[1:]):
        return None

    chosen = left[0]
    may_be_cost = _is_below_another(chosen, candidates) and not says_selling(chosen.title)
    return None if may_be_cost else chosen


def _is_below_another(sample: Sample, others: Sequence[Sample]) -> bool:
    return any(
        share(sample.ratios_to(other), lambda ratio: ratio < 1) > 1 - MAJORITY for other in others
    )


def _is_same_price(first: Sample, other: Sample) -> bool:
    """Check for a copy of a column, or for a later level, as "Harga Level 2" is."""
    is_level = re.sub(r"\d", "1", other.title) == first.title != other.title
    is_copy = other.amounts.items() <= first.amounts.items()
    return is_copy or (is_level and mentions(first.title, "price"))
