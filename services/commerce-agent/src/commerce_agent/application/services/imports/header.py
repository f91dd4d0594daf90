"""Find the header of a table below titles, empty rows and export details."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice, zip_longest
from typing import Any, Final

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.columns import Column, detect_layout, match_columns
from commerce_agent.application.services.imports.layouts import UNIT_PRICE, Layout
from commerce_agent.application.services.imports.options import (
    BadImportOption,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.table import MAX_COLUMNS, Record, Table
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel.errors import Detail, Invalid

MAX_ROWS_ABOVE_HEADER: Final = 50
_REQUIRED: Final = {
    ListKind.PRODUCTS: ({"sku"}, {"name", "price"}, {"name", UNIT_PRICE}, {"parent_sku"}),
    ListKind.CUSTOMERS: ({"phone"},),
    ListKind.TRACKING: ({"number", "tracking"},),
    ListKind.STATEMENT: ({"date", "text", "amount"}, {"date", "text", "money_in", "money_out"}),
}
"""A header needs all the fields of one of these sets."""
_ADVICE: Final = {
    ListKind.PRODUCTS: (
        "sku",
        "Products need a code ('sku', 'kode', 'kode produk'), or else both a name ('name', 'nama', "
        "'menu') and a price ('price', 'harga').",
    ),
    ListKind.CUSTOMERS: (
        "phone",
        "Customers need a phone number ('phone', 'no hp', 'whatsapp', 'telepon', 'mobile').",
    ),
    ListKind.TRACKING: (
        "tracking",
        "It needs the order ('number', 'no pesanan') and its number ('tracking', 'resi', 'awb').",
    ),
    ListKind.STATEMENT: (
        "date",
        "A statement needs 'date', 'text', and either 'amount' or both 'money_in' and 'money_out'.",
    ),
}
_MAX_NAMES_SHOWN: Final = 30
_ROWS_SHOWN: Final = 3
_VALUE: Final = re.compile(r"(?:Rp\.? ?|[A-Z+]*)\d[\d., -]{3,}[A-Z]*")
"""Matches a price, a phone number or a tracking number, which is no column's name."""


class MissingColumn(Invalid):
    """A required column is missing. ``data['column']`` names it."""

    code = "missing_column"
    message = "The file lacks a required column."


@dataclass(frozen=True, slots=True)
class Header:
    """A row that may name the columns."""

    row: int
    last_row: int
    """Differs from ``row`` for a header of two rows, and if the row is already data."""
    layout: Layout
    columns: Sequence[Column]
    is_complete: bool
    """It has the required fields and every column of the caller's mapping."""
    first_rows: Sequence[Record] = ()

    @property
    def is_certain(self) -> bool:
        # one known word alone may be a label in a letterhead, such as "Telepon"
        return self.is_complete and len(self.fields) > 1

    def with_first_rows(self, records: Sequence[Record]) -> Header:
        below = (record for record in records if record.number > self.last_row)
        return replace(self, first_rows=list(islice(below, _ROWS_SHOWN)))

    def first_cells(self, columns: Sequence[Column]) -> dict[str, list[str]]:
        """Return the cells below each column's name, by which a person can tell what it holds."""
        rows = [dict(enumerate(record.cells[:MAX_COLUMNS])) for record in self.first_rows]
        return {c.name: [_shown(row.get(c.index))[:40] for row in rows] for c in columns}

    def describe(self) -> dict[str, Any]:
        """Return the data of an error that a person can mend by choosing the columns."""
        columns = self.columns[:_MAX_NAMES_SHOWN]
        return {
            "found": [column.title for column in self.columns if column.title][:_MAX_NAMES_SHOWN],
            "recognised": {column.title: column.field for column in columns if column.field},
            "first_cells": self.first_cells(columns),
        }

    @property
    def fields(self) -> set[str]:
        return {column.field for column in self.columns if column.field}


def find_header(table: Table, request: ParseRequest) -> Header | None:
    """Return the first complete header, else the closest row; ``None`` for an empty table."""
    candidates = []
    for header in possible_headers(table, request):
        if header.is_certain:
            return header
        candidates.append(header)
    return max(candidates, key=_likelihood, default=None)


def possible_headers(table: Table, request: ParseRequest) -> Iterator[Header]:
    """Read each of a table's first rows as a header."""
    records = list(islice(table.records(), MAX_ROWS_ABOVE_HEADER + 1))
    min_fields = 1 if request.kind is ListKind.PRODUCTS else 2
    for record, below in zip_longest(records, records[1:]):
        header = read_header(record.number, record.number, _titles(record), request)
        if below and (joined := _join(header, below, min_fields=min_fields)):
            header = read_header(record.number, below.number, joined, request)
        yield header.with_first_rows(records)


def has_needed_columns(columns: Sequence[Column], request: ParseRequest) -> bool:
    """Check for the required fields, and for every column of the caller's mapping."""
    fields = {column.field for column in columns if column.title or column.is_suggested}
    has_required = any(fields >= required for required in _REQUIRED[request.kind])
    return has_required and not _unmatched(columns, request)


def explain_incomplete(header: Header, request: ParseRequest, sheets: Sequence[str]) -> Invalid:
    """Build the error for a file without a complete header: columns found and columns needed."""
    found = [column.title for column in header.columns if column.title]
    listed = f"Row {header.row} has the columns {_quoted(found)}."
    if len(sheets) > 1:
        listed += f" The sheets are {_quoted(sheets)}; a hidden one is read only if it is named."
    if unknown := _unmatched(header.columns, request):
        detail = Detail(
            "the mapped column %(name)s is not in the file. %(listed)s",
            name=repr(unknown[0]),
            listed=listed,
        )
        return BadImportOption(detail)
    field, needed = _ADVICE[request.kind]
    if request.kind is ListKind.PRODUCTS and "name" in header.fields:
        field = "price"
    elif field in header.fields:
        field = min(_REQUIRED[request.kind][0] - header.fields, default=field)
    detail = Detail(
        "the file names no column '%(field)s'. %(listed)s %(needed)s Rename the columns, "
        "or map them as in 'HEADER=%(field)s'.",
        field=field,
        listed=listed,
        needed=needed,
    )
    return MissingColumn(detail, column=field, **header.describe())


def read_header(row: int, last_row: int, titles: Sequence[str], request: ParseRequest) -> Header:
    layout = detect_layout(titles, request.kind)
    columns = match_columns(titles, layout, request)
    figures = (c for c in columns if c.is_mapped and c.field in ("price", "phone", "tracking"))
    has_date = any(c.field == "date" and c.title.lstrip("'")[:1].isdigit() for c in columns)
    if has_date or any(_VALUE.fullmatch(column.title) for column in figures):
        last_row = row - 1
    return Header(row, last_row, layout, columns, has_needed_columns(columns, request))


def _likelihood(header: Header) -> tuple[bool, int, int]:
    words = sum(column.title[:1].isalpha() for column in header.columns)
    return header.is_complete, len(header.fields), words


def _titles(record: Record) -> list[str]:
    if any(record.cells[MAX_COLUMNS:]):
        detail = Detail(
            "row %(row)s has more than %(limit)s columns",
            row=record.number,
            limit=f"{MAX_COLUMNS:,}",
        )
        raise UnreadableFile(detail)
    return [_shown(cell or None) for cell in record.cells[:MAX_COLUMNS]]


def _shown(cell: object) -> str:
    return "" if cell is None else tidy_line(str(cell)[:200])


def _join(header: Header, below: Record, *, min_fields: int) -> list[str] | None:
    """Join a header of two rows, where "Harga" spans "Beli" and "Jual" in the row below."""
    pairs = list(zip_longest((c.title for c in header.columns), _titles(below), fillvalue=""))
    first_upper, first_lower = next((pair for pair in pairs if any(pair)), ("", ""))
    if (
        len(header.fields) < min_fields
        or sum(bool(upper) for upper, _ in pairs) < 2
        or not first_upper
        or first_lower not in ("", first_upper)
        or not any(lower and not upper for upper, lower in pairs)
        or any(character.isdigit() for _, lower in pairs for character in lower)
    ):
        return None
    titles = []
    group = ""
    for upper, lower in pairs:
        group = upper or group
        titles.append(f"{group} {lower}" if lower not in ("", upper) else upper)
    return titles


def _unmatched(columns: Sequence[Column], request: ParseRequest) -> list[str]:
    mapped = request.options.columns
    return [header for header in mapped if not any(c.matches_key(header) for c in columns)]


def _quoted(names: Sequence[str]) -> str:
    shown = ", ".join(repr(name[:40]) for name in names[:_MAX_NAMES_SHOWN])
    return f"{shown}, …" if len(names) > _MAX_NAMES_SHOWN else shown
