"""Files that would exhaust the process are refused by a subprocess under limits."""

import io
import sys
import zipfile

import pytest

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.infrastructure.imports.isolated_parser import IsolatedParser
from tests.support.commerce.import_files import a_workbook

pytestmark = pytest.mark.usefixtures("parser_process")

REQUEST = ParseRequest(ListKind.PRODUCTS, ImportOptions(), "IDR")
SHEET = ("xl/worksheets/sheet1.xml", b"</sheetData>")
STYLES = ("xl/styles.xml", b"</cellXfs>")
LINUX = pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces the memory limit")


def inflated(where, piece, times=1, around=(b"", b"")):
    """A valid workbook with ``piece`` inserted many times before a closing tag."""
    path, end = where
    file = io.BytesIO()
    source = zipfile.ZipFile(io.BytesIO(a_workbook(Menu=[["sku", "price"], ["A", 1000]])))
    with source, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as copy:
        for name in source.namelist():
            part = source.read(name)
            if name == path:
                part = part.replace(end, around[0] + piece * times + around[1] + end)
            copy.writestr(name, part)
    return file


def stray(cell, row):
    return inflated(SHEET, f'<row r="{row}"><c r="{cell}{row}"><v>1</v></c></row>'.encode())


async def parse(file, parser=None):
    async with (parser or IsolatedParser()).parse(file, REQUEST) as sheet:
        return [dict(row.cells) for row in sheet.rows()]


TEXT = (b'<row><c t="inlineStr"><is><t>', b"</t></is></c></row>")


@pytest.mark.parametrize(
    ("make", "said"),
    [
        (lambda: inflated(SHEET, b"x", 2_000_000, TEXT), "32,767 characters"),
        (lambda: inflated(SHEET, b"x", 40_000, TEXT), "32,767 characters"),
        (lambda: inflated(SHEET, b"<c/>", 500_000, (b"<row>", b"</row>")), "16,384 cells"),
        (lambda: inflated(SHEET, b"<row/>", 1_100_000), "1,048,576 rows"),
        (lambda: inflated(STYLES, b"<xf/>", 200_000), "cell styles"),
        (lambda: inflated(STYLES, b" ", 11 << 20), "more than 10 MB"),
        (lambda: stray("XFD", 3), "column 16,384"),
        (lambda: stray("XFD", 1_048_576), "stray cells"),
        (lambda: inflated(SHEET, b"<a/>", 10_000_000), "unfolds"),
        pytest.param(lambda: stray("Z", 1_000_000), "stray cells", marks=LINUX),
    ],
)
async def test_a_workbook_beyond_a_limit_is_refused_with_the_cause(make, said):
    with pytest.raises(UnreadableFile, match=said):
        await parse(make())


async def test_formatting_far_below_the_table_is_no_content():
    book = inflated(SHEET, b'<row r="1048576"><c r="XFD1048576" s="0"/></row>')
    assert await parse(book) == [{"sku": "A", "price": 1000}]


async def test_a_parser_that_takes_too_long_is_stopped():
    with pytest.raises(UnreadableFile, match="seconds"):
        await parse(io.BytesIO(b"sku\nA\n"), IsolatedParser(timeout=0))
