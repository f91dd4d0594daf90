"""Find the unread column that tells rows of the same name apart, from its cells alone."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.services.imports.columns import Column
from commerce_agent.application.services.imports.fields import UNIT_FIELDS
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.application.services.imports.table import DateText, FailedFormula
from commerce_agent.domain.services.imports.cells import read_text
from commerce_agent.domain.value_objects.text import tidy_line

_MAX_LABEL_LENGTH: Final = 50
_NO_LABEL: Final = re.compile(r"://| > |^#|\d{4}(?! ?[^\W\d])|\d[.,]\d{3}\b|\d[:/-]\d+[:/-]\d")
"""Matches a URL, category path, formula error, amount, long code or date, but not "1000 ml"."""
_MIN_LABEL_SHARE: Final = 0.9
_SAMPLE_ROWS: Final = 500
_FEW_ROWS: Final = 20
"""In a longer file, a column whose values never repeat identifies rows and names no variants."""


@dataclass(frozen=True, slots=True)
class VariantColumn:
    name: str
    values: Mapping[int, str]
    """By row number, for the rows whose names repeat."""
    is_unit: bool = False
    """It is read as the unit, so it names variants without a repair."""


def find_variant_column(rows: Rows, groups: Sequence[Sequence[int]]) -> VariantColumn | None:
    """Return the column of labels that separates the most rows within ``groups`` of row numbers."""
    is_export = rows.fields >= UNIT_FIELDS
    unread = [
        column
        for column in rows.columns
        if column.index in rows.filled
        if column.is_unread or (column.field == "unit" and not is_export)
    ]
    if not unread or not groups:
        return None
    repeated = {number for group in groups for number in group}
    values: dict[Column, dict[int, str]] = {column: {} for column in unread}
    samples: dict[Column, list[str]] = {column: [] for column in unread}
    for position, row in enumerate(rows):
        is_sampled = position < _SAMPLE_ROWS
        for column in unread if is_sampled or row.number in repeated else ():
            if text := _text(row, column):
                if is_sampled:
                    samples[column].append(text)
                if row.number in repeated:
                    values[column][row.number] = text

    scores = {column: _score(values[column], samples[column], groups) for column in unread}
    best = max(unread, key=lambda c: (scores[c], bool(c.field), -len(set(samples[c])), -c.index))
    return VariantColumn(best.name, values[best], bool(best.field)) if scores[best] else None


def _text(row: Row, column: Column) -> str:
    cell = row.unread_cell(column)
    if cell is None or isinstance(cell, bool | DateText | FailedFormula):
        return ""
    return tidy_line(cell if isinstance(cell, str) else read_text(cell))


def _score(
    values: Mapping[int, str], sample: Sequence[str], groups: Sequence[Sequence[int]]
) -> int:
    """Count the rows that a column separates, double if it holds words. 0 if it has no labels."""
    labels = [
        text
        for text in values.values()
        if len(text) <= _MAX_LABEL_LENGTH and not _NO_LABEL.search(text)
    ]
    if not labels or len(labels) < _MIN_LABEL_SHARE * len(values):
        return 0
    is_numbered = all(text[-1].isdigit() or re.fullmatch(r"\d+[.)]", text) for text in labels)
    is_reused = 2 * len(set(sample)) <= len(sample)
    is_unique = len(set(sample)) == len(sample) > _FEW_ROWS
    if is_unique or (is_numbered and not is_reused):
        return 0
    distinct = ({values[n].casefold() for n in group if n in values} for group in groups)
    separated = sum(len(texts) - 1 for texts in distinct if texts)
    return separated if is_numbered else 2 * separated
