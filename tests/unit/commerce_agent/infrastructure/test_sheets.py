"""Spreadsheets as they really come, and as they leave."""

import io
import zipfile
from decimal import Decimal
from typing import Any

import pytest
from openpyxl import Workbook, load_workbook

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFormat,
    UnreadableFile,
    Value,
)
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.domain.services.imports.cells import Cell
from commerce_agent.infrastructure.imports.formats import read_tables
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles

FILES = SpreadsheetFiles()


def read(data: bytes) -> dict[int, dict[str, Cell]]:
    [table] = read_tables(data, Warnings())
    header, *records = table.records()
    names = [name.lower() for name in header.cells]
    return {
        record.number: {name: cell for name, cell in zip(names, record.cells, strict=False) if cell}
        for record in records
    }


def a_workbook(*rows: list[Any], formats: dict[str, str] | None = None) -> bytes:
    book = Workbook()
    assert book.active is not None
    for row in rows:
        book.active.append(row)
    for cell, shown in (formats or {}).items():
        book.active[cell].number_format = shown
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


async def written(form: SheetFormat, *rows: list[Value]) -> bytes:
    async def pages() -> RowBatches:
        for row in rows:
            yield [row]

    return b"".join([part async for part in FILES.write(form, ["sku", "name"], pages())])


@pytest.mark.parametrize(
    "data",
    [
        "SKU,Nama\n001,Café\n".encode(),
        "\ufeffSKU;Nama\r\n001;Café\r\n".encode(),
        "SKU;Nama\r\n001;Café\r\n".encode("cp1252"),
        "SKU\tNama\r\n001\tCafé\r\n".encode("utf-16"),
        'sep=|\r\nSKU|"Nama"\r\n"001"|Café'.encode(),
    ],
    ids=["plain", "excel-utf8", "windows-1252", "unicode-text", "sep"],
)
def test_csv_is_read_in_every_dialect_of_excel(data: bytes) -> None:
    assert read(data) == {2: {"sku": "001", "nama": "Café"}}


def test_rows_are_numbered_as_excel_shows_them() -> None:
    data = b'sku,note\nA,"two\nlines"\n\n,\nB,x\n'
    assert read(data) == {2: {"sku": "A", "note": "two\nlines"}, 5: {"sku": "B", "note": "x"}}


def test_a_workbook_keeps_leading_zeros_and_whole_numbers() -> None:
    data = a_workbook(["SKU", "Harga", "Aktif"], [123, 50000.0, True], formats={"A2": "00000"})
    assert read(data) == {2: {"sku": "00123", "harga": Decimal("50000.0"), "aktif": True}}


def test_a_formula_is_never_worked_out() -> None:
    """Nobody has computed it yet, so there is nothing to read."""
    assert read(a_workbook(["sku", "price"], ["A", "=1+1"])) == {2: {"sku": "A"}}


@pytest.mark.parametrize(
    "data",
    [
        b"\xd0\xcf\x11\xe0 an old workbook",
        b"PK\x03\x04 half a workbook",
        b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR",
    ],
)
def test_other_files_are_refused(data: bytes) -> None:
    with pytest.raises(UnreadableFile):
        read(data)


@pytest.mark.slow
def test_a_workbook_that_unfolds_without_end_is_refused_before_it_is_read() -> None:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/sharedStrings.xml", bytes(101 << 20))
    with pytest.raises(UnreadableFile, match="unfolds"):
        read(file.getvalue())


@pytest.mark.parametrize("form", SheetFormat)
@pytest.mark.parametrize(
    "text", ['=HYPERLINK("http://x")', "+62812", "-1", "@sum", "'quoted'", "#N/A", "_x0041_"]
)
async def test_text_that_looks_like_a_formula_comes_back_as_it_was(
    form: SheetFormat, text: str
) -> None:
    data = await written(form, ["A", text])
    assert read(data) == {2: {"sku": "A", "name": text}}


async def test_a_workbook_opens_whatever_its_texts_hold() -> None:
    data = await written(SheetFormat.XLSX, ["#N/A", "a\ufffeb\uffffc\x07"])
    table = load_workbook(io.BytesIO(data)).active
    assert table is not None
    assert [(cell.value, cell.data_type) for cell in table[2]] == [
        ("#N/A", "s"),
        ("a\ufffdb\ufffdc\ufffd", "s"),
    ]


async def test_exported_formulas_are_neutralised() -> None:
    assert b"\r\nA,'=1+1\r\n" in await written(SheetFormat.CSV, ["A", "=1+1"])
    table = load_workbook(io.BytesIO(await written(SheetFormat.XLSX, ["A", "=1+1"]))).active
    assert table is not None
    assert (table["B2"].value, table["B2"].data_type) == ("=1+1", "s")
