"""Export rows as CSV or as an Excel workbook, in batches and safe from formula injection."""

import asyncio
import csv
import io
import re
import tempfile
from collections.abc import AsyncIterator, Sequence
from typing import Any, Final

from commerce_agent.application.ports.imports.sheets import RowBatches, Value
from commerce_agent.infrastructure.imports.csv_reader import FORMULA_SIGNS

_CHUNK: Final = 1 << 16
_NOT_XML: Final = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
"""One of these characters makes a workbook that no program opens."""
_SIGNED_NUMBER: Final = re.compile(r"(?:-|\+(?!\d{8}))[.,]?\d[\d.,]*(?:[eE][+-]?\d+|%)?", re.ASCII)
"""Matches -5000, -1.250,50 and +5%, but not the phone +6281234567, which Excel would round."""
_LIKE_AN_ESCAPE: Final = re.compile(r"_(?=x[0-9A-Fa-f]{4}_)")
"""Excel would show the text ``_x0041_`` as ``A``."""


async def write_csv(columns: Sequence[str], pages: RowBatches) -> AsyncIterator[bytes]:
    yield "\ufeff".encode() + _lines([columns])  # Excel needs the BOM to detect UTF-8
    async for page in pages:
        yield _lines(page)


def _lines(rows: Sequence[Sequence[Value]]) -> bytes:
    text = io.StringIO(newline="")
    csv.writer(text).writerows([_csv_cell(value) for value in row] for row in rows)
    return text.getvalue().encode()


def _csv_cell(value: Value) -> Value:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return escape_formula(value)


def escape_formula(value: Value) -> Value:
    """Put an apostrophe before a text that a spreadsheet would run, such as ``-1+A1``."""
    if not isinstance(value, str) or _SIGNED_NUMBER.fullmatch(value):
        return value
    return f"'{value}" if value.startswith(FORMULA_SIGNS) else value


async def write_xlsx(columns: Sequence[str], pages: RowBatches) -> AsyncIterator[bytes]:
    book = await asyncio.to_thread(_new_workbook)
    table = book.create_sheet("Sheet1")
    _append(table, [columns])
    async for page in pages:
        await asyncio.to_thread(_append, table, page)
    with tempfile.TemporaryFile() as file:
        await asyncio.to_thread(book.save, file)
        file.seek(0)
        while chunk := file.read(_CHUNK):
            yield chunk


def _new_workbook() -> Any:
    from openpyxl import Workbook  # takes a second, and few processes ever need it

    return Workbook(write_only=True)


def _append(table: Any, rows: Sequence[Sequence[Value]]) -> None:
    from openpyxl.cell import WriteOnlyCell

    def cell(value: Value) -> Any:
        if isinstance(value, bool):
            return "yes" if value else "no"
        if not isinstance(value, str):
            return value
        safe = _LIKE_AN_ESCAPE.sub("_x005F_", _NOT_XML.sub("\ufffd", value))
        if not safe.startswith(("=", "#")):
            return safe
        text = WriteOnlyCell(table, safe)
        text.data_type = "s"  # or it would be a formula, or an error such as #N/A
        return text

    for row in rows:
        table.append([cell(value) for value in row])
