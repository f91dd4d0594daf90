"""A sample of a column's cells, and the kind of values that it holds."""

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property
from itertools import pairwise
from typing import Final

from commerce_agent.application.services.imports.columns import Column, header_words, qualifiers
from commerce_agent.application.services.imports.table import DateText, FailedFormula, Record
from commerce_agent.domain.services.imports.cells import Cell, bare_number
from commerce_agent.domain.services.imports.price_lines import find_amount, looks_like_money
from commerce_agent.domain.services.imports.unit_cells import split_unit
from shared.kernel import limits

MAJORITY: Final = 0.8
"""The share of cells that decides what a column holds. Real lists have notes and gaps."""
_NO_WORDS: Final = re.compile(r"://|^[\[{<#]|^\S*[\d_@]\S*$|\.[a-z]{3,4}$|\d:\d\d")
"""Matches an address, markup, a code, a file's name or a time."""


@dataclass(eq=False)
class Sample:
    column: Column
    cells: dict[int, Cell]
    """The cells that are not empty, by row number."""
    currency: str

    @classmethod
    def of(cls, column: Column, records: Sequence[Record], currency: str) -> Sample:
        cells = {}
        for record in records:
            cell = record.cells[column.index] if column.index < len(record.cells) else None
            is_blank = not bare_number(str(cell), currency).strip("-\u2013\u2014")
            if cell is not None and not is_blank and cell != column.title:
                cells[record.number] = cell
        return cls(column, cells, currency)

    def suggest(self, field: str) -> None:
        self.column = replace(self.column, field=field, rank=0, is_axis=False, is_suggested=True)

    def pass_over(self, chosen: Sample) -> None:
        """Record that the column would fit too."""
        reason = f"the header of {chosen.column.name!r} fits the {chosen.column.field} better"
        self.column = replace(self.column, reason=reason, is_suggested=True)

    def leave_unread(self) -> None:
        self.column = Column(self.column.index, self.title)

    @property
    def title(self) -> str:
        return self.column.title

    @property
    def qualifiers(self) -> set[str]:
        return qualifiers(self.title, self.currency)

    @cached_property
    def texts(self) -> list[str]:
        return [str(cell).casefold().removesuffix(".") for cell in self.cells.values()]

    @cached_property
    def numbers(self) -> dict[int, Decimal]:
        """The cells that could be amounts or counts, by row number."""
        found = {row: number_in(cell, self.currency) for row, cell in self.cells.items()}
        return {row: number for row, number in found.items() if number is not None}

    @property
    def amounts(self) -> dict[int, Decimal]:
        return {row: number for row, number in self.numbers.items() if number > 0}

    @property
    def holds_numbers(self) -> bool:
        return share(self.cells, self.numbers.__contains__) > 1 / 2

    @property
    def holds_money(self) -> bool:
        cells = [_without_unit(self.cells[row]) for row in self.amounts]
        return share(cells, lambda cell: looks_like_money(cell, self.currency)) >= MAJORITY

    @property
    def holds_ids(self) -> bool:
        """Its header says so, or its numbers count the rows."""
        if {"id", "no"} & set(header_words(self.title)):
            return True
        gaps = [later - earlier for earlier, later in pairwise(self.numbers.values())]
        return len(gaps) > 1 and share(gaps, lambda gap: gap == 1) >= MAJORITY

    @cached_property
    def words(self) -> list[str]:
        """The cells that could be names."""
        return [
            cell.casefold()
            for row, cell in self.cells.items()
            if isinstance(cell, str) and _is_words(cell) and row not in self.numbers
        ]

    @property
    def holds_words(self) -> bool:
        return 2 * len(self.words) > len(self.cells)

    def ratios_to(self, other: Sample) -> list[Decimal]:
        """Divide its amounts by another column's, in the rows that have both."""
        divisors = other.amounts
        return [amount / divisors[row] for row, amount in self.amounts.items() if row in divisors]


def with_field(samples: Sequence[Sample], *fields: str) -> list[Sample]:
    return [sample for sample in samples if sample.column.field in fields]


def share[T](items: Collection[T], test: Callable[[T], object]) -> float:
    """Return the share of the items that pass a test; 0 if there are none."""
    return sum(bool(test(item)) for item in items) / max(len(items), 1)


def number_in(cell: Cell, currency: str) -> Decimal | None:
    if str(cell).startswith("-"):
        amount = find_amount(str(cell)[1:], currency)
        return amount and -amount
    return find_amount(_without_unit(cell), currency)


def _without_unit(cell: Cell) -> Cell:
    return split_unit(cell)[0] if isinstance(cell, str) else cell


def _is_words(text: str) -> bool:
    if isinstance(text, DateText | FailedFormula) or len(text) > limits.NAME:
        return False
    return any(map(str.isalpha, text)) and not _NO_WORDS.search(text)
