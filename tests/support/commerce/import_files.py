"""Small import files, and the import pipeline run in the test's own process."""

import io
from dataclasses import dataclass
from datetime import date

from openpyxl import Workbook

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.report import FileReport
from commerce_agent.infrastructure.imports.parser_process import parse_file

SHOPIFY_EXPORT = """\
Handle,Title,Body (HTML),Vendor,Product Category,Type,Published,Option1 Name,Option1 Value,\
Option2 Name,Option2 Value,Variant SKU,Variant Inventory Tracker,Variant Inventory Qty,\
Variant Price,Variant Compare At Price,Image Src,Status
kaos-ombak,Kaos Ombak,"<p>Katun &amp; linen</p>
<ul><li>Adem</li></ul><style>p {}</style>",Ombak,,Kaos,true,Ukuran,M,Warna,Biru,'0042,shopify,8,\
89000.00,99000.00,https://toko.example/a.jpg,active
kaos-ombak,,,,,,,,L,,Biru,,shopify,-2,94000.00,,,
kaos-ombak,,,,,,,,,,,,,,,,https://toko.example/b.jpg,
topi,Topi Pantai,,Ombak,Apparel > Hats,,true,Title,Default Title,,,,,0,45000.00,,,active
tas-jala,Tas Jala,,Ombak,,,true,Title,Default Title,,,TJ-1,shopify,3,60000.00,,,draft
"""


@dataclass
class Parsed:
    report: FileReport
    rows: list[SheetRow]

    def values(self, *fields):
        """These fields of the good rows: a list of values for one field, else of tuples."""
        found = [tuple(row.cells.get(f) for f in fields) for row in self.rows if not row.faults]
        return [each[0] for each in found] if len(fields) == 1 else found

    @property
    def faults(self):
        return [(fault.row, fault.code) for row in self.rows for fault in row.faults]

    @property
    def warnings(self):
        return {each.code: each.rows for each in self.report.warnings}

    @property
    def not_read(self):
        return [each.name for each in self.report.columns_not_read]


def products(file, *, currency="IDR", **options):
    return _parse(file, ParseRequest(ListKind.PRODUCTS, ImportOptions(**options), currency))


def customers(file, **options):
    return _parse(file, ParseRequest(ListKind.CUSTOMERS, ImportOptions(**options)))


def tracking_numbers(file, **options):
    return _parse(file, ParseRequest(ListKind.TRACKING, ImportOptions(**options)))


def statement(file, *, today=date(2026, 12, 1), password="", currency="IDR", **options):
    options = ImportOptions(**options)
    request = ParseRequest(ListKind.STATEMENT, options, currency, today=today, password=password)
    return _parse(file, request)


def a_workbook(change=lambda book: None, **sheets):
    """A workbook with these sheets of rows; ``change`` edits it before it is saved."""
    book = Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    change(book)
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def _parse(file, request):
    data = file.encode() if isinstance(file, str) else file
    rows = []
    return Parsed(parse_file(data, request, rows.append), rows)
