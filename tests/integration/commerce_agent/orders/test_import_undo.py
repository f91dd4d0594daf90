"""Undoing an import after customers have ordered what it changed or created."""

import io
from dataclasses import replace
from functools import partial

import pytest

from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.stock import ReceivedGoods, StockService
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
    return CatalogueSheets(SpreadsheetFiles(), imports, SqlProductQueries(database), lambda: NOW)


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
