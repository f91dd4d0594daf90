"""The import pipeline: pick a sheet, find its header, map columns, validate rows, report.

It touches no database. Its rows have the column names and plain values of our own export.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import islice, takewhile
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow, UnreadableFile
from commerce_agent.application.services.imports.columns import JOINED
from commerce_agent.application.services.imports.customers import customer_rows
from commerce_agent.application.services.imports.header import (
    Header,
    explain_incomplete,
    find_header,
)
from commerce_agent.application.services.imports.layouts import GENERIC, UNIT_PRICE
from commerce_agent.application.services.imports.options import (
    IGNORE,
    BadImportOption,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.products import ProductRows
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import (
    EMPTY_COLUMN,
    ColumnRead,
    FileReport,
    NotRead,
    RowError,
    Warnings,
)
from commerce_agent.application.services.imports.rows import Rows
from commerce_agent.application.services.imports.suggestions.tables import suggest_table
from commerce_agent.application.services.imports.table import MAX_CELL_LENGTH, Table
from commerce_agent.application.services.imports.tracking_numbers import tracking_rows
from commerce_agent.application.services.statements.entries import Entries
from commerce_agent.application.services.statements.reader import StatementReader, read_statement
from commerce_agent.domain.value_objects.text import BadText
from shared.kernel.errors import Detail

_READERS: Final = {ListKind.CUSTOMERS: customer_rows, ListKind.TRACKING: tracking_rows}
_RECORDS_PER_ROW: Final = 3
"""Titles, totals and repeated headers are not rows, so a file may be longer than its limit."""


def parse_tables(
    tables: Sequence[Table],
    request: ParseRequest,
    warnings: Warnings,
    emit: Callable[[SheetRow], object],
) -> FileReport:
    """Pass each data row of a file to ``emit``, and report how the file was read.

    Raises:
        UnreadableFile: the file is empty or beyond a limit.
        MissingColumn: no sheet has a header with the required columns.
        BadImportOption: an option names a column, field or sheet that does not exist.
        BadStatement: a statement has a bad row, or its balances do not follow from its lines.
    """
    _check_mapping(request)
    table, header = _pick_table(tables, request)
    if request.max_rows is not None:
        max_records = header.last_row + _RECORDS_PER_ROW * request.max_rows
        if next(islice(table.records(), max_records, None), None):
            return FileReport(expected=request.max_rows + 1)
    repairs = Repairs(request.options.repairs)
    rows, parsed = _read_rows(table, header, request, warnings, repairs)
    count = 0
    has_images = False
    for row in parsed:
        emit(_bounded(row))
        count = count + 1
        has_images = has_images or "images" in row.cells
    if not count:
        warnings.add("no_rows", "there are no rows below the header")
    if any(column.is_suggested and not column.field for column in header.columns):
        warnings.add("price_chosen", "several columns hold amounts: check which is the price")

    report = FileReport(
        expected=count,
        layout=table.layout or header.layout.name,
        sheet=table.name,
        header_row=header.row,
        sheets_not_read=[
            NotRead(
                other.name or "",
                "it is hidden" if other.hidden else "name it as the sheet to import it",
            )
            for other in tables
            if other.name != table.name
        ],
        warnings=warnings.summary(),
        repairs=repairs.summary(),
        first_cells=header.first_cells(rows.columns),
        details=parsed.details if isinstance(parsed, StatementReader) else {},
    )
    _report_columns(report, rows, has_images=has_images)
    return report


def _read_rows(
    table: Table, header: Header, request: ParseRequest, warnings: Warnings, repairs: Repairs
) -> tuple[Rows | Entries, Iterable[SheetRow]]:
    """Return what knows the table's columns, and the rows that it holds."""
    if request.kind is ListKind.STATEMENT:
        entries = Entries(table, header, request, warnings)
        return entries, read_statement(entries, header, request, warnings)
    if above := list(takewhile(lambda record: record.number < header.row, table.records())):
        numbers = (record.number for record in above)
        warnings.add("rows_skipped", "not imported: text above the header", *numbers)
    rows = Rows(table, header, warnings, splits_prices=request.suggests)
    if request.kind is ListKind.PRODUCTS:
        return rows, ProductRows(rows, request, warnings, repairs)
    return rows, _READERS[request.kind](rows, warnings)


def _check_mapping(request: ParseRequest) -> None:
    fields = [*GENERIC[request.kind].aliases, IGNORE]
    mapped = list(request.options.columns.values())
    for field in mapped:
        if field not in fields:
            raise BadImportOption(
                Detail(
                    "%(field)s is not a field. Write a column mapping as HEADER=FIELD, with one of:"
                    " %(fields)s",
                    field=repr(field[:40]),
                    fields=", ".join(fields),
                )
            )
        if field not in (IGNORE, *JOINED) and mapped.count(field) > 1:
            raise BadImportOption(Detail("two columns are mapped to %(field)s", field=field))


def _pick_table(tables: Sequence[Table], request: ParseRequest) -> tuple[Table, Header]:
    """Pick the requested sheet, else the first visible one with a complete header."""
    candidates = [table for table in tables if not table.hidden]
    if wanted := request.options.sheet:
        key = wanted.strip().casefold()
        candidates = [table for table in tables if (table.name or "").strip().casefold() == key]
        if not candidates:
            names = ", ".join(repr(table.name) for table in tables if table.name) or "none"
            raise BadImportOption(
                Detail(
                    "the file has no sheet %(sheet)s; its sheets: %(names)s",
                    sheet=repr(wanted[:40]),
                    names=names,
                )
            )
    found: Iterable[tuple[Table, Header | None]]
    if request.suggests:
        found = _suggested_tables(candidates, request)
    else:
        found = ((table, find_header(table, request)) for table in candidates)

    headers = []
    for table, header in found:
        if header:
            if header.is_complete:
                return table, header
            headers.append(header)
    if not headers:
        raise UnreadableFile("the file or sheet is empty")
    closest = max(headers, key=lambda header: len(header.fields))
    raise explain_incomplete(closest, request, [table.name or "" for table in tables])


def _suggested_tables(
    tables: Sequence[Table], request: ParseRequest
) -> Iterator[tuple[Table, Header | None]]:
    """Try the sheets with known headers first, so that a cover sheet is not taken for the list.

    A sheet in which neither a price nor a stock is found comes last.
    """

    def is_unknown(table: Table) -> bool:
        header = find_header(table, request)
        return header is None or not header.is_complete

    without_figures = []
    for sheet in sorted(tables, key=is_unknown):
        table, header = suggest_table(sheet, request)
        if header and header.fields & {"price", UNIT_PRICE, "on_hand"}:
            yield table, header
        else:
            without_figures.append((table, header))
    yield from without_figures


def _bounded(row: SheetRow) -> SheetRow:
    """Keep huge texts away from the process that stores the rows."""
    for field, cell in row.cells.items():
        if isinstance(cell, str) and len(cell) > MAX_CELL_LENGTH:
            detail = Detail(
                "the text is longer than %(limit)s characters", limit=f"{MAX_CELL_LENGTH:,}"
            )
            return SheetRow(
                row.number, {}, [RowError.of(row.number, BadText(detail), field)], row.part
            )
    return row


def _report_columns(report: FileReport, rows: Rows | Entries, *, has_images: bool) -> None:
    for column in sorted(rows.columns, key=lambda column: column.index):
        is_filled = column.index in rows.filled
        if column.field == "images" and is_filled and not has_images:
            report.columns_not_read.append(NotRead(column.name, "pictures are not downloaded"))
        elif column.field:
            report.columns_read.append(ColumnRead(column.name, column.field))
            if column.is_suggested:
                report.suggestions.append(report.columns_read[-1])
        elif is_filled or column.title:
            reason = column.reason if is_filled else EMPTY_COLUMN
            report.columns_not_read.append(NotRead(column.name, reason))
