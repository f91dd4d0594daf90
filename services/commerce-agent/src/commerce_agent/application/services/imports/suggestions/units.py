"""Suggest the column of units. A wrong unit makes a wrong price, so a doubtful one is not read."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.application.services.imports.columns import header_words
from commerce_agent.application.services.imports.suggestions.samples import (
    MAJORITY,
    Sample,
    share,
    with_field,
)
from commerce_agent.application.services.imports.suggestions.titles import (
    mentions,
    says_selling,
    split_price_title,
)
from commerce_agent.domain.services.imports.cells import is_piece
from commerce_agent.domain.services.imports.unit_cells import is_measure
from shared.kernel import limits

_MIN_KNOWN_UNITS: Final = 0.25
"""With this share of cells such as "pcs" and "kg", a column's other words are units too."""


def suggest_unit(samples: Sequence[Sample], *, may_guess: bool) -> None:
    """Check the column that is headed as the unit or, with ``may_guess``, find a better one."""
    known = [sample for sample in with_field(samples, "unit") if sample.cells]
    if with_field(samples, "step") or any(sample.column.is_mapped for sample in known):
        return

    unknown = _unread_units(samples) if may_guess else []
    columns = [sample for sample in (*known, *unknown) if not _measures_neighbour(sample, samples)]
    chosen = _choose(columns, with_field(samples, "price"))
    if chosen and _has_other_price(chosen, samples):
        chosen = None

    for sample in known:
        if sample is not chosen:
            sample.leave_unread()
    if chosen and chosen not in known:
        chosen.suggest("unit")


def _unread_units(samples: Sequence[Sample]) -> list[Sample]:
    """Find the columns of units, and those that share their words: the price may be of either."""
    unread = [
        sample
        for sample in samples
        if sample.column.is_unread and not mentions(sample.title, "cost", "weight_grams")
    ]
    names = {
        text for sample in unread if holds_units(sample) for text in sample.texts if text.isalpha()
    }
    return [
        sample for sample in unread if share(sample.texts, names.__contains__) >= _MIN_KNOWN_UNITS
    ]


def _choose(columns: Sequence[Sample], prices: Sequence[Sample]) -> Sample | None:
    """Prefer the header that ends like the price's, as "Satuan Kecil" beside "Harga Kecil"."""
    price = min(prices, key=lambda sample: sample.column.rank, default=None)
    ending = header_words(price.title)[-1:] if price else None
    paired = [sample for sample in columns if header_words(sample.title)[-1:] == ending]
    selling = [sample for sample in columns if says_selling(sample.title)]
    best = paired or selling or with_field(columns, "unit") or columns
    if len({sample.title for sample in best}) > 1:
        return best[0] if all(sample.texts == best[0].texts for sample in best) else None
    return next(iter(best), None)


def _has_other_price(units: Sample, samples: Sequence[Sample]) -> bool:
    """Check for "dus" beside a price that is headed per piece, or beside an unread "Harga Dus"."""
    for sample in samples:
        unit = split_price_title(sample.title)[1].casefold()
        if sample.column.field == "price":
            if is_piece(unit) and not mentions(unit, "unit") and share(units.texts, is_piece) < 1:
                return True
        elif unit in units.texts and sample.amounts and mentions(sample.title, "price"):
            return bool(with_field(samples, "price"))
    return False


def holds_units(sample: Sample) -> bool:
    # "M" and "L" alone are sizes of clothes
    known = share(sample.texts, lambda text: is_piece(text) or (is_measure(text) and text[1:]))
    short = share(sample.texts, lambda text: text.isalpha() and len(text) <= limits.UNIT_NAME)
    return short >= MAJORITY and (known >= _MIN_KNOWN_UNITS or mentions(sample.title, "unit"))


def _measures_neighbour(sample: Sample, samples: Sequence[Sample]) -> bool:
    """Check for "gram" after a column of sizes such as 250: the price is not that of a gram."""
    if not sample.column.index or share(sample.texts, is_measure) < 1 / 2:
        return False
    before = samples[sample.column.index - 1]
    if before.column.field == "on_hand":  # "Qty" can be either
        return share(sample.texts, lambda text: text in ("g", "gr", "gram", "ml")) > 1 - MAJORITY

    is_size = before.column.field in ("", "weight_grams", "variant") and before.holds_numbers
    is_other = before.holds_ids or mentions(before.title, "price", "on_hand")
    is_price = before.holds_money and min(before.amounts.values()) > 1000
    return is_size and not is_other and not is_price
