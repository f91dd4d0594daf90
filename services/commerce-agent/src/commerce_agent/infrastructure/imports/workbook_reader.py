"""Read .xlsx, .xls, .xlsb and .ods with calamine. Formulas are never run: saved results count."""

import io
import math
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, time, timedelta
from decimal import Decimal
from functools import lru_cache, partial
from typing import Final
from xml.etree.ElementTree import ParseError
from zipfile import BadZipFile, ZipFile

from python_calamine import (
    CalamineError,
    CalamineSheet,
    CalamineWorkbook,
    MergedCellsNotSupported,
    SheetTypeEnum,
    SheetVisibleEnum,
)

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.table import (
    MAX_CELL_LENGTH,
    MAX_COLUMNS,
    DateText,
    FailedFormula,
    Record,
    Table,
)
from commerce_agent.domain.services.imports.cells import EXCEL_PRECISION, Cell
from commerce_agent.infrastructure.imports.xlsx_archive import (
    CellDetails,
    check_limits,
    read_cell_details,
)
from shared.kernel.errors import Detail

MAX_SHEETS: Final = 255
MAX_AREA: Final = 5_000_000
"""Rows times columns, up to the last cell with content: calamine allocates all of them."""
_AREA_ADVICE: Final = (
    f"the limit is {MAX_COLUMNS:,} columns and {MAX_AREA:,} cells. "
    "Delete stray cells outside the table"
)
_DAMAGED: Final = (
    CalamineError, BadZipFile, ParseError, zlib.error, KeyError, ValueError, EOFError, OSError,
    RuntimeError,
)  # fmt: skip

type _Range = tuple[tuple[int, int], tuple[int, int]]


def read_workbook(data: bytes) -> list[Table]:
    """Open a workbook and return its worksheets, which are loaded lazily.

    Raises:
        UnreadableFile: it is damaged, encrypted or beyond a limit.
    """
    with _translated_errors():
        archive = ZipFile(io.BytesIO(data)) if data.startswith(b"PK") else None
        if archive:
            check_limits(archive)
        book = CalamineWorkbook.from_filelike(io.BytesIO(data))
    sheets = [each for each in book.sheets_metadata if each.typ == SheetTypeEnum.WorkSheet]
    if len(sheets) > MAX_SHEETS:
        raise UnreadableFile(
            Detail("this workbook has more than %(limit)s sheets", limit=MAX_SHEETS)
        )
    xlsx = archive if archive and "xl/workbook.xml" in archive.namelist() else None

    @lru_cache(maxsize=1)
    def load(name: str) -> tuple[CalamineSheet, list[_Range], CellDetails]:
        with _translated_errors():
            try:
                sheet = book.get_sheet_by_name(name, load_merged_cells=True)
                merged = sheet.merged_cell_ranges
            except MergedCellsNotSupported:  # OpenDocument
                sheet = book.get_sheet_by_name(name, load_merged_cells=False)
                merged = []
            _check_area(sheet)
            return sheet, merged, read_cell_details(xlsx, name) if xlsx else CellDetails()

    def records(name: str) -> Iterator[Record]:
        return _records(*load(name))

    return [
        Table(
            partial(records, each.name),
            name=each.name[:100],
            hidden=each.visible != SheetVisibleEnum.Visible,
            marks_errors=xlsx is not None,
        )
        for each in sheets
    ]


@contextmanager
def _translated_errors() -> Iterator[None]:
    try:
        yield
    except _DAMAGED as error:
        if "Cell limit exceeded" in str(error):  # calamine's own, far above ours
            raise UnreadableFile(
                Detail("a sheet is too large; %(advice)s", advice=_AREA_ADVICE)
            ) from error
        raise UnreadableFile("this workbook is damaged or protected by a password") from error


def _check_area(sheet: CalamineSheet) -> None:
    rows, columns = (index + 1 for index in sheet.end or (0, 0))
    if columns > MAX_COLUMNS or rows * columns > MAX_AREA:
        raise UnreadableFile(
            Detail(
                "the sheet %(sheet)s reaches to row %(row)s and column %(column)s; %(advice)s",
                sheet=repr(sheet.name[:40]),
                row=f"{rows:,}",
                column=f"{columns:,}",
                advice=_AREA_ADVICE,
            )
        )


def _records(sheet: CalamineSheet, merged: list[_Range], details: CellDetails) -> Iterator[Record]:
    if sheet.start is None or sheet.end is None:
        return
    width = sheet.end[1] + 1
    merged_down = {(top, left): bottom for (top, left), (bottom, right) in merged if left == right}
    carried: dict[int, tuple[int, Cell]] = {}
    """By column: the last row of a merged cell, and its value."""
    # calamine yields the empty rows above the data, but not the empty columns to its left
    for row, values in enumerate(sheet.iter_rows()):
        cells: list[Cell | None] = [None] * width
        if details.failed_formulas or values.count("") < len(values):
            for column, value in enumerate(values, start=width - len(values)):
                cells[column] = cell = _cell(value, (row, column), details)
                if cell is not None and (row, column) in merged_down:
                    carried[column] = merged_down[row, column], cell
        if cells.count(None) < width:
            for column, (bottom, cell) in carried.items():
                if row <= bottom:
                    cells[column] = cell
            yield Record(row + 1, cells)


def _cell(value: object, position: tuple[int, int], details: CellDetails) -> Cell | None:
    if position in details.failed_formulas:
        return FailedFormula(details.failed_formulas[position])
    if isinstance(value, bool):
        return value
    if isinstance(value, int | float):
        return _number(value, details.formats.get(position, ""))
    if isinstance(value, date | time | timedelta):
        return DateText(value)
    if len(text := str(value)) > MAX_CELL_LENGTH:
        raise UnreadableFile(
            Detail(
                "a cell in row %(row)s has more than %(limit)s characters",
                row=position[0] + 1,
                limit=f"{MAX_CELL_LENGTH:,}",
            )
        )
    return text.strip() or None


def _number(value: float, number_format: str) -> Cell:
    if not math.isfinite(value):
        return FailedFormula("#NUM!")
    number = Decimal(f"{EXCEL_PRECISION.create_decimal(repr(value)).normalize():f}")
    if "." in number_format:
        shown = Decimal(f"{number:.3f}")
        return shown if shown == number else number
    if number_format and number == int(number):
        return str(int(number)).zfill(len(number_format))
    return number
