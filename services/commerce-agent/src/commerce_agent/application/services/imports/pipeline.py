"""The import pipeline: pick a sheet, find its header, map columns, validate rows, report.

It touches no database. Its rows have the column names and plain values of our own export.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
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
    ROWS_PER_SHEET,
    ColumnRead,
    FileReport,
    NotRead,
    NotReadCause,
    RowError,
    Warnings,
)
from commerce_agent.application.services.imports.rows import Rows
from commerce_agent.application.services.imports.statements.entries import Entries
from commerce_agent.application.services.imports.statements.reader import (
    StatementReader,
    read_statement,
)
from commerce_agent.application.services.imports.suggestions.tables import suggest_table
from commerce_agent.application.services.imports.table import MAX_CELL_LENGTH, Record, Table
from commerce_agent.application.services.imports.tracking_numbers import tracking_rows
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
    picked = _pick_tables(tables, request)
    table, header = picked[0]
    if request.max_rows is not None:
        max_records = header.last_row + _RECORDS_PER_ROW * request.max_rows
        if next(islice(table.records(), max_records, None), None):
            return FileReport(expected=request.max_rows + 1)

    names = [sheet.name or "" for sheet, _ in picked]
    report = FileReport(
        layout=table.layout or header.layout.name,
        sheet=table.name,
        sheets_read=names if len(names) > 1 else [],
        header_row=header.row,
    )
    for other in tables:
        if other.name and other.name not in names:
            reason = "it is hidden" if other.hidden else "name it as the sheet to import it"
            report.sheets_not_read.append(NotRead(other.name, reason))
    repairs = Repairs(request.options.repairs)
    for position, (table, header) in enumerate(picked):
        renumbered = _renumbered(table, header, position * ROWS_PER_SHEET)
        rows, parsed = _read_rows(*renumbered, request, warnings, repairs)
        has_images = False
        for row in parsed:
            emit(_bounded(row))
            report.expected += 1
            has_images = has_images or "images" in row.cells
        report.first_cells = header.first_cells(rows.columns) | report.first_cells
        report.details = parsed.details if isinstance(parsed, StatementReader) else {}
        _report_columns(report, rows, has_images=has_images)

    if not report.expected:
        warnings.add("no_rows", "there are no rows below the header")
    columns = (column for _, header in picked for column in header.columns)
    if any(column.is_suggested and not column.field for column in columns):
        warnings.add("price_chosen", "several columns hold amounts: check which is the price")
    report.warnings = warnings.summary()
    report.repairs = repairs.summary()
    return report


def _renumbered(table: Table, header: Header, offset: int) -> tuple[Table, Header]:
    def records() -> Iterator[Record]:
        return (replace(record, number=record.number + offset) for record in table.records())

    moved = replace(header, row=header.row + offset, last_row=header.last_row + offset)
    return replace(table, records=records) if offset else table, moved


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
    rows = Rows(table, header, warnings)
    if request.kind is ListKind.PRODUCTS:
        return rows, ProductRows(rows, request, warnings, repairs)
    return rows, _READERS[request.kind](rows, warnings)


def _check_mapping(request: ParseRequest) -> None:
    fields = [*GENERIC[request.kind].aliases, IGNORE]
    mapped = list(request.options.columns.values())
    for field in mapped:
        if field not in fields:
            detail = Detail(
                "%(field)s is not a field. Write a column mapping as HEADER=FIELD, with one of:"
                " %(fields)s",
                field=repr(field[:40]),
                fields=", ".join(fields),
            )
            raise BadImportOption(detail)
        if field not in (IGNORE, *JOINED) and mapped.count(field) > 1:
            raise BadImportOption(Detail("two columns are mapped to %(field)s", field=field))


def _pick_tables(tables: Sequence[Table], request: ParseRequest) -> list[tuple[Table, Header]]:
    """Pick the requested sheet, else the first visible one with a complete header.

    A catalogue also takes each further sheet that has names and prices.
    """
    candidates = [table for table in tables if not table.hidden]
    if wanted := request.options.sheet:
        key = wanted.strip().casefold()
        candidates = [table for table in tables if (table.name or "").strip().casefold() == key]
        if not candidates:
            names = ", ".join(repr(table.name) for table in tables if table.name) or "none"
            detail = Detail(
                "the file has no sheet %(sheet)s; its sheets: %(names)s",
                sheet=repr(wanted[:40]),
                names=names,
            )
            raise BadImportOption(detail)
    is_catalogue = request.kind is ListKind.PRODUCTS
    plain = ((table, find_header(table, request)) for table in candidates)
    picked: list[tuple[Table, Header]] = []
    headers = []
    for table, header in _suggested_tables(candidates, request) if is_catalogue else plain:
        if header is None:
            continue
        headers.append(header)
        is_list = "name" in header.fields and header.fields & {"price", UNIT_PRICE}
        if header.is_complete and (is_list or not picked):
            picked.append((table, header))
        if picked and not is_catalogue:
            break
    if picked:
        return picked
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
            return replace(row, cells={}, faults=[RowError.of(row.number, BadText(detail), field)])
    return row


def _report_columns(report: FileReport, rows: Rows | Entries, *, has_images: bool) -> None:
    reported = {read.column for read in report.columns_read}
    reported |= {unread.name for unread in report.columns_not_read}
    new_columns = (column for column in rows.columns if column.name not in reported)
    for column in sorted(new_columns, key=lambda column: column.index):
        is_filled = column.index in rows.filled
        if column.field == "images" and is_filled and not has_images:
            report.columns_not_read.append(NotRead(column.name, "pictures are not downloaded"))
        elif column.field:
            report.columns_read.append(ColumnRead(column.name, column.field))
            if column.is_suggested:
                report.suggestions.append(report.columns_read[-1])
        elif is_filled or column.title:
            reason = column.reason if is_filled else NotReadCause.EMPTY
            report.columns_not_read.append(NotRead(column.name, reason))
