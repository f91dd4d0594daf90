"""Suggest fields for the columns whose headers are unknown, from their cells."""

from collections.abc import Callable, Sequence
from typing import Final

from commerce_agent.application.services.imports.columns import Column
from commerce_agent.application.services.imports.header import Header
from commerce_agent.application.services.imports.layouts import PRODUCTS
from commerce_agent.application.services.imports.suggestions.prices import suggest_prices
from commerce_agent.application.services.imports.suggestions.samples import MOST, Sample, with_field
from commerce_agent.application.services.imports.suggestions.titles import mentions
from commerce_agent.application.services.imports.suggestions.units import holds_units, suggest_unit
from commerce_agent.application.services.imports.table import Record
from commerce_agent.domain.services.imports.unit_cells import split_unit

_FEW_ROWS: Final = 5


def suggest_columns(header: Header, records: Sequence[Record], currency: str) -> list[Column]:
    """Return the header's columns with suggested fields. The caller's mapping always holds."""
    samples = [Sample.of(column, records, currency) for column in header.columns]
    for sample in samples:
        if sample.cells and not sample.column.is_mapped and _belies_header(sample, samples):
            sample.leave_unread()

    if header.layout is PRODUCTS:
        _suggest(samples, "name", _find_name)
        _suggest(samples, "on_hand", _find_stock)
        suggest_prices(samples)
    suggest_unit(samples, may_guess=header.layout is PRODUCTS)
    return [sample.column for sample in samples]


def _suggest(
    samples: Sequence[Sample], field: str, find: Callable[[Sequence[Sample]], Sample | None]
) -> None:
    is_known = any(sample.cells or sample.column.is_mapped for sample in with_field(samples, field))
    if not is_known and (found := find(samples)):
        found.suggest(field)


def _belies_header(sample: Sample, samples: Sequence[Sample]) -> bool:
    """Check for a known header above other content, such as "Unit" above counts."""
    match sample.column.field:
        case "name":
            return all(text.isdecimal() for text in sample.texts) and bool(_find_name(samples))
        case "unit":
            return sample.holds_numbers and not with_field(samples, "step")
        case "options":
            return not any(text.startswith("[") for text in sample.texts)
    return False


def _find_name(samples: Sequence[Sample]) -> Sample | None:
    """Find the column of the most different words. Some lists call it the description."""
    columns = [
        sample
        for sample in samples
        if sample.column.is_unread or sample.column.field in ("description", "category", "variant")
        if sample.holds_words and not sample.column.is_mapped and not holds_units(sample)
    ]
    rows = max(len(sample.cells) for sample in samples)
    variety = {sample: len(set(sample.words)) for sample in columns}
    enough = max(max(variety.values(), default=0) / 2, rows / 4)
    return max(
        (sample for sample in columns if variety[sample] >= enough),
        key=lambda sample: (
            not mentions(sample.title, "sku", "category"),
            mentions(sample.title, "name"),
            variety[sample] >= MOST * max(variety.values()),
            sample.column.is_unread,
            any(" " in name for name in sample.words),
        ),
        default=None,
    )


def _find_stock(samples: Sequence[Sample]) -> Sample | None:
    """Find the only column of counts whose header mentions stock, or the sum of several."""
    counts = [sample for sample in samples if _may_be_stock(sample)]
    for total in counts:
        parts = [sample for sample in counts if sample is not total]
        # a flag or a limit for alerts has the same one or two values throughout
        varies = len(total.cells) <= _FEW_ROWS or len(set(total.numbers.values())) > 2
        if _is_sum(total, parts) if parts else varies:
            return total
    return None


def _may_be_stock(sample: Sample) -> bool:
    title = sample.title
    if not sample.column.is_unread or not mentions(title, "on_hand"):
        return False
    if mentions(title, "price", "cost", "sku") or split_unit(title)[1]:
        return False
    is_other_figure = sample.qualifiers - {"total"} or sample.holds_ids or sample.holds_money
    return sample.holds_numbers and not is_other_figure


def _is_sum(total: Sample, parts: Sequence[Sample]) -> bool:
    rows = {row for sample in (total, *parts) for row in sample.amounts}
    sums = {row: sum(part.numbers.get(row, 0) for part in parts) for row in rows}
    errors = [row for row in rows if total.numbers.get(row) != sums[row]]
    return len(errors) <= len(rows) / 50
