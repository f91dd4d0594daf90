"""Find a catalogue in a table with an unknown header or none, or in plain text."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice
from statistics import median, mode
from typing import Final

from commerce_agent.application.services.imports.header import (
    Header,
    find_header,
    has_needed_columns,
    possible_headers,
    read_header,
)
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.suggestions.columns import suggest_columns
from commerce_agent.application.services.imports.suggestions.samples import number_in, share
from commerce_agent.application.services.imports.table import MAX_COLUMNS, PLAIN_TEXT, Record, Table
from commerce_agent.domain.services.imports.price_lines import read_price_lines, says_sold_out
from shared.kernel.errors import Detail

_SAMPLE_ROWS: Final = 1000
_SAMPLE_CELLS: Final = 30_000
_NULLS: Final = ("NULL", "null", "\\N")
"""A database's dump writes these for an empty cell."""
_COMMA_IN_PRICE: Final = re.compile(
    r"(?<=[ pP.:=@-])\d{1,3}(?:[.,]\d{3})*(?:,\d{1,2}|,-)?(?![\d,])"
)
_TEXT_COLUMNS: Final = ("name", "price", "unit", "category")


def suggest_table(table: Table, request: ParseRequest) -> tuple[Table, Header | None]:
    """Return the table to read, and its header with suggested columns; none if it is empty."""
    table = replace(table, records=partial(_without_nulls, table))
    unmapped = replace(request, options=replace(request.options, columns={}))
    found = find_header(table, unmapped)
    if found is None:
        return table, None

    if not found.is_certain:
        if text := _as_text(table, request):
            return text, find_header(text, request)
        found = _find_by_cells(list(possible_headers(table, unmapped)), table, unmapped)

    titles = [column.title for column in found.columns]
    header = read_header(found.row, found.last_row, titles, request)
    records = _sample(table, header)
    columns = suggest_columns(header, records, request.currency)
    is_complete = has_needed_columns(columns, request)
    if not is_complete and request.options.columns:
        mapped = find_header(table, request)  # the mapping may name the cells of another row
        if mapped and mapped.is_complete:
            return table, mapped
    return table, replace(
        header, columns=columns, is_complete=is_complete, first_rows=found.first_rows
    )


def _without_nulls(table: Table) -> Iterator[Record]:
    for record in table.records():
        cells = [None if cell in _NULLS else cell for cell in record.cells]
        yield Record(record.number, cells, record.problem)


def _sample(table: Table, header: Header) -> list[Record]:
    """Take rows evenly from the whole table, since a column may be filled only in a part."""
    limit = min(_SAMPLE_ROWS, _SAMPLE_CELLS // len(header.columns))
    below = (record for record in table.records() if record.number > header.last_row)
    records: list[Record] = []
    stride = 1
    for position, record in enumerate(below):
        if position % stride == 0 and not record.problem:
            records.append(record)
        if len(records) > limit:
            records = records[::2]
            stride *= 2
    return records


def _find_by_cells(rows: Sequence[Header], table: Table, request: ParseRequest) -> Header:
    """Take the fullest row of words above the numbers, or else name the columns by position."""
    usual_width = median(len(_titles(row)) for row in rows)
    full = [row for row in rows if len(_titles(row)) >= max(2, usual_width / 2)]
    data = [
        row.row
        for row in full
        if any(number_in(title, request.currency) is not None for title in _titles(row))
    ]
    first = min(data, default=rows[-1].row + 1)
    headers = [row for row in full if row.row not in data and (row.row < first or row.fields)]
    if headers or not data:
        return max(headers or rows, key=lambda row: (len(_titles(row)), len(row.fields)))

    records = [record for record in islice(table.records(), _SAMPLE_ROWS) if record.number >= first]
    widths = [len(record.cells) for record in records if len(record.cells) > 1]
    width = min(mode(widths) if table.separator else max(widths), MAX_COLUMNS)
    positions = [f"#{index + 1}" for index in range(width)]
    return read_header(first, first - 1, positions, request).with_first_rows(records)


def _titles(row: Header) -> list[str]:
    return [column.title for column in row.columns if column.title]


def _as_text(table: Table, request: ParseRequest) -> Table | None:
    """Make a table of a text's lines, unless its numbers stand in cells of their own."""
    currency = request.currency
    numbered = [line for line in table.lines[:_SAMPLE_ROWS] if re.search(r"\d", line)]
    if share(numbered, lambda line: _has_number_cell(line, table.separator, currency)) >= 1 / 2:
        return None

    lines = read_price_lines("".join(table.lines), currency)
    if not any(line.price or says_sold_out(line.text) for line in lines):
        return None

    records = [Record(0, _TEXT_COLUMNS)]
    for line in lines:
        cells = [getattr(line, name) or None for name in _TEXT_COLUMNS]
        text = repr(line.text[:80])
        if not line.price:
            problem = Detail("%(text)s is not a name followed by one price", text=text)
            records.append(Record(line.line, [None, None, None, cells[-1]], problem))
        else:
            problem = Detail("%(text)s has a mark that may mean sold out", text=text)
            records.append(Record(line.line, cells, problem if line.notes else ""))
    return Table(partial(iter, records), layout=PLAIN_TEXT)


def _has_number_cell(line: str, separator: str, currency: str) -> bool:
    cells = _COMMA_IN_PRICE.sub("1", line).split(separator)
    return any(number_in(cell.strip().strip('"'), currency) is not None for cell in cells[1:])
