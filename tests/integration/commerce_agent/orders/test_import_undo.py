"""Undoing an import, or importing an export, after customers have ordered."""

import csv
import io
from dataclasses import replace
from functools import partial

import pytest

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.stock import ReceivedGoods, StockService
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from shared.kernel.ids import new_id
from tests.support.commerce.orders import NOW, stock

FILE = b"""sku,name,variant,price,on_hand
AR-500,,,,50
AR-250,,,,50
AR-1000,Kopi Arabika,1kg,200000,5
AR-100,Kopi Arabika,100g,30000,5
TEH,Teh,,9000,5
"""


@pytest.fixture
def sheets(database):
    imports = SheetImport(partial(SqlUnitOfWork, database), SqlUnitOfWork.joining)
    return CatalogueSheets(
        SpreadsheetFiles(),
        imports,
        SqlProductQueries(database),
        lambda: NOW,
        IsolatedDocumentReader(),
    )


@pytest.mark.quick
async def test_an_undo_keeps_later_sales(shop, sheets, test_database):
    await sheets.import_file(shop.tenant_id, io.BytesIO(FILE))
    async with shop.work() as work:
        coffee, tea = await work.products.find_listed(skus=["AR-500", "TEH"], names=[], lock=False)
    sold = await replace(shop, product=coffee).draft(3, 15, 1)
    await shop.confirm(sold)
    await shop.confirm(await replace(shop, product=tea).draft(2))
    async with shop.work() as work:
        await work.stock.consume(await work.orders.get(sold.id))
        await work.commit()

    report = await sheets.undo_import(shop.tenant_id)

    assert (report.deleted, report.archived, report.restored) == (1, 2, 2)
    assert {(each.sku or each.product, each.reason) for each in report.skipped} == {
        ("Teh", "in_use"),
        ("AR-1000", "in_use"),
        ("AR-250", "stock_sold"),
    }
    left = await stock(test_database)
    assert left == {"AR-500": (7, 0), "AR-250": (0, 0), "AR-1000": (4, 0), "TEH": (5, 2)}
    coffee, tea = (await sheets.products.list(shop.tenant_id)).data
    assert ([each.active for each in coffee.variants], tea.active) == ([True, True, False], False)


async def test_an_undo_keeps_what_goods_were_received_for(shop, sheets, test_database):
    await sheets.import_file(shop.tenant_id, io.BytesIO(FILE))
    goods = [ReceivedGoods("TEH", 20), ReceivedGoods("AR-100", 1)]
    await StockService(sheets.imports.uow, lambda: NOW).receive(shop.tenant_id, new_id(), goods)

    report = await sheets.undo_import(shop.tenant_id)

    kept = {(each.sku or each.product, each.reason) for each in report.skipped}
    assert kept == {("Teh", "edited"), ("AR-100", "edited")}
    assert (await stock(test_database)).items() >= {"TEH": (25, 0), "AR-100": (6, 0)}.items()
    undone = await test_database.fetch("SELECT kind FROM stock_movements WHERE on_hand < 0")
    assert {row["kind"] for row in undone} == {"imported"}


@pytest.mark.parametrize(
    ("is_dated", "count", "left", "warnings"),
    [
        (True, "10", 7, ["stock_kept"]),
        (True, "25", 25, ["stock_moved"]),
        (False, "10", 10, ["undated_export"]),
    ],
)
async def test_an_export_that_is_imported_again_skips_only_unedited_counts(
    shop, sheets, test_database, is_dated, count, left, warnings
):
    parts = [part async for part in sheets.export_file(shop.tenant_id, SheetFormat.CSV)]
    rows = csv.DictReader(io.StringIO(b"".join(parts).decode("utf-8-sig")))
    [row] = (each for each in rows if each["sku"] == "AR-500")
    assert row["on_hand"] == "10"
    row |= {"on_hand": count, "price": str(int(row["price"]) + 1000)}
    if not is_dated:  # as release 0.3.0 wrote it
        del row["exported_at"]
    file = io.StringIO()
    csv.writer(file).writerows([row, row.values()])
    sold = await shop.draft(3)
    await shop.confirm(sold)
    async with shop.work() as work:
        await work.stock.consume(await work.orders.get(sold.id))
        await work.commit()

    first, again = [
        await sheets.import_file(shop.tenant_id, io.BytesIO(file.getvalue().encode()))
        for _ in range(2)
    ]

    assert (first.updated, again.unchanged) == (1, 1)
    assert [each.code for each in first.warnings] == warnings
    assert (await stock(test_database))["AR-500"] == (left, 0)


async def test_an_export_keeps_the_stock_that_a_later_import_set(shop, sheets, test_database):
    export = [part async for part in sheets.export_file(shop.tenant_id, SheetFormat.CSV)]
    await sheets.import_file(shop.tenant_id, io.BytesIO(b"sku,on_hand\nAR-500,2"))

    report = await sheets.import_file(shop.tenant_id, io.BytesIO(b"".join(export)))

    assert [each.code for each in report.warnings] == ["stock_kept"]
    assert (await stock(test_database))["AR-500"] == (2, 0)


async def test_rows_that_share_a_sku_find_the_variant_that_has_it(shop, sheets, test_database):
    """Release 0.3.0 imported only the first of such rows, under the shared SKU."""
    first = b"Nama,Warna,Harga,Stok,Kode\nKulot,Hitam,89000,3,KN\n"
    for file in (first, first + b"Kulot,Krem,99000,4,KN"):
        report = await sheets.import_file(shop.tenant_id, io.BytesIO(file))

    assert (report.created, report.unchanged) == (1, 1)
    assert (await stock(test_database)).items() >= {"KN": (3, 0), "KN.KREM": (4, 0)}.items()
