"""Suggest fields for the columns whose headers are unknown, from their cells."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from itertools import pairwise
from statistics import median
from typing import Final

from commerce_agent.application.services.imports.columns import Column
from commerce_agent.application.services.imports.header import Header
from commerce_agent.application.services.imports.layouts import PRODUCTS
from commerce_agent.application.services.imports.suggestions.prices import suggest_prices
from commerce_agent.application.services.imports.suggestions.samples import (
    MAJORITY,
    Sample,
    share,
    with_field,
)
from commerce_agent.application.services.imports.suggestions.titles import mentions, names_phone
from commerce_agent.application.services.imports.suggestions.units import holds_units, suggest_unit
from commerce_agent.application.services.imports.table import Record
from commerce_agent.domain.services.imports.cells import looks_like_code
from commerce_agent.domain.services.imports.phones import is_written_as_mobile
from commerce_agent.domain.services.imports.unit_cells import split_unit

_FEW_ROWS: Final = 5
_LONG_CODE: Final = 9
"""No row number or price has this many digits."""


def suggest_columns(header: Header, records: Sequence[Record], currency: str) -> list[Column]:
    """Return the header's columns with suggested fields. The caller's mapping always holds."""
    samples = [Sample.of(column, records, currency) for column in header.columns]
    for sample in samples:
        if sample.cells and not sample.column.is_mapped and _belies_header(sample, samples):
            sample.leave_unread()

    if header.layout is PRODUCTS:
        _suggest(samples, "name", _find_name)
        _suggest(samples, "on_hand", _find_stock)
        _suggest(samples, "sku", _find_codes)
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
    # Beside codes, a file may lack names: "Kode,Kategori" and "sku,description" change those.
    misnamed = {"description", "category", "variant"}
    for codes in with_field(samples, "sku"):
        misnamed &= set() if codes.column.title == "sku" else {"description"}
    columns = [
        sample
        for sample in samples
        if sample.column.is_unread or sample.column.field in misnamed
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
            variety[sample] >= MAJORITY * max(variety.values()),
            sample.column.is_unread,
            any(" " in name for name in sample.words),
        ),
        default=None,
    )


def _find_codes(samples: Sequence[Sample]) -> Sample | None:
    """Find the longest codes that nearly every row has of its own. A short one may be a shelf."""
    rows = max(len(sample.cells) for sample in samples)
    columns = [
        sample
        for sample in samples
        if sample.column.is_unread and not mentions(sample.title, "price", "cost", "on_hand")
        if len({str(cell) for cell in sample.cells.values() if looks_like_code(str(cell))})
        >= max(MAJORITY * rows, 1)
        if not (_holds_figures(sample, samples) or _holds_phones(sample))
    ]
    return max(columns, key=lambda sample: median(map(len, sample.texts)), default=None)


def _holds_phones(sample: Sample) -> bool:
    """Check for a column of phone numbers, by its header or its cells.

    A barcode can also begin with 08. A column counts as barcodes if most check digits are right.
    """
    if names_phone(sample.title):
        return True
    are_barcodes = share(sample.texts, _is_barcode) > 1 / 2
    return not are_barcodes and share(sample.texts, is_written_as_mobile) >= MAJORITY


def _is_barcode(text: str) -> bool:
    """Check for 12 or 13 digits that end in their check digit, as "089686010947" does."""
    if not re.fullmatch(r"\d{12,13}", text):
        return False
    weighted = (int(digit) * (3 if place % 2 else 1) for place, digit in enumerate(text[::-1]))
    return sum(weighted) % 10 == 0


def _holds_figures(sample: Sample, samples: Sequence[Sample]) -> bool:
    """Check for amounts, counts or row numbers, which may have a prefix, as "P-001" has."""
    ends = [re.split(r"(\d{1,8})$", text) for text in sample.texts]
    counts_up = share(
        list(pairwise(end for end in ends if len(end) > 1 and not end[0].isdecimal())),
        lambda pair: int(pair[1][1]) == (int(pair[0][1]) + 1 if pair[0][0] == pair[1][0] else 1),
    )
    if counts_up >= MAJORITY or (sample.holds_numbers and sample.holds_money):
        return True
    digits = [text for text in sample.texts if text.isdecimal() and len(text) < _LONG_CODE]
    if len(digits) < MAJORITY * len(sample.texts):
        return False

    spread = max(map(int, digits)) - min(map(int, digits))
    is_running = 0 < spread <= 2 * (max(sample.cells) - min(sample.cells))
    is_even = max(Counter(map(len, digits)).values()) >= MAJORITY * len(digits)
    follows_price = any(
        share(sample.ratios_to(other), lambda ratio: 1 / 4 < ratio < 4) >= MAJORITY
        for other in samples
        if other is not sample and other.holds_money
    )
    return is_running or follows_price or not is_even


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
