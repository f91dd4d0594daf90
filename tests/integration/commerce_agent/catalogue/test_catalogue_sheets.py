"""Lists of products taken in: good rows, bad rows, and the same list again."""

import io
from collections.abc import AsyncIterator
from typing import Any

import pytest_asyncio

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.runner import ImportReport, SheetImport
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from shared.persistence.database import Database
from tests.support.commerce.catalogue import NOW, Shop
from tests.support.commerce.import_files import SHOPIFY_EXPORT
from tests.support.statements import Statements

MENU = """\
Kode;Nama;Varian;Kategori;Harga;Stok;Aktif
001;Arabika Gayo;250 g;Biji;Rp 85.000;12;ya
002;Arabika Gayo;1 kg;;Rp 300.000;3;ya
CR-1;Croissant;;Roti;22.000;20;tidak
"""


class Lists:
    """One shop and its lists."""

    def __init__(self, sheets: CatalogueSheets, tenant: Tenant) -> None:
        self.sheets, self.tenant = sheets, tenant

    async def take(self, text: str, **how: Any) -> tuple[int, int, int, int]:
        report = await self.report(text, **how)
        return report.created, report.updated, report.unchanged, report.failed

    async def report(self, text: str, **how: Any) -> ImportReport:
        return await self.sheets.import_file(self.tenant.id, io.BytesIO(text.encode()), **how)

    async def written(self, form: SheetFormat = SheetFormat.CSV) -> bytes:
        return b"".join([part async for part in self.sheets.export_file(self.tenant.id, form)])


@pytest_asyncio.fixture(loop_scope="session")
async def lists(sql_shop: Shop, database: Database) -> AsyncIterator[Lists]:
    sheets = CatalogueSheets(
        SpreadsheetFiles(),
        SheetImport(sql_shop.uow, SqlUnitOfWork.joining),
        SqlProductQueries(database),
        lambda: NOW,
    )
    yield Lists(sheets, await sql_shop.a_tenant())


async def test_a_list_becomes_a_catalogue_and_again_changes_nothing(lists: Lists) -> None:
    assert await lists.take(MENU) == (3, 0, 0, 0)
    assert await lists.take(MENU) == (0, 0, 3, 0)

    lines = (await lists.written()).decode("utf-8-sig").splitlines()
    assert lines == [
        "sku,name,variant,category,description,price,on_hand,on_sale,images,attributes,weight_grams",
        "001,Arabika Gayo,250 g,Biji,,85000,12,yes,,,",
        "002,Arabika Gayo,1 kg,Biji,,300000,3,yes,,,",
        "CR-1,Croissant,,Roti,,22000,20,no,,,",
    ]


async def test_importing_an_export_changes_nothing(lists: Lists) -> None:
    await lists.take(MENU)
    for form in SheetFormat:
        file = io.BytesIO(await lists.written(form))
        report = await lists.sheets.import_file(lists.tenant.id, file)
        assert (report.unchanged, report.rows) == (3, 3)


async def test_a_shopify_export_becomes_a_catalogue_and_again_changes_nothing(lists: Lists) -> None:
    assert await lists.take(SHOPIFY_EXPORT) == (4, 0, 0, 0)
    assert await lists.take(SHOPIFY_EXPORT) == (0, 0, 4, 0)
    page = await lists.sheets.products.list(lists.tenant.id)
    assert {each.name: {v.sku for v in each.variants} for each in page.data} == {
        "Kaos Ombak": {"0042", "KAOS-OMBAK.L-BIRU"},
        "Topi Pantai": {"TOPI"},
        "Tas Jala": {"TJ-1"},
    }


async def test_a_menu_without_codes_updates_the_products_of_its_names(lists: Lists) -> None:
    await lists.take(MENU)
    menu = "Menu,Ukuran,Harga\nArabika Gayo,1 kg,310rb\nEs Teh,,5rb\n"
    assert await lists.take(menu) == (1, 1, 0, 0)
    assert await lists.take(menu) == (0, 0, 2, 0)
    text = (await lists.written()).decode()
    assert "002,Arabika Gayo,1 kg,Biji,,310000" in text
    assert "ES-TEH,Es Teh,,,,5000" in text


async def test_a_generated_sku_never_takes_over_another_product(lists: Lists) -> None:
    await lists.take("sku,nama,harga\nKOPI,Kopi Luwak,900000\n")
    report = await lists.report("nama,harga\nKopi,5000\n")
    assert [(each.row, each.code) for each in report.faults] == [(2, "sku_taken")]
    assert "KOPI,Kopi Luwak,,,,900000" in (await lists.written()).decode()


async def test_only_what_a_list_says_is_changed(lists: Lists) -> None:
    await lists.take(MENU)
    assert await lists.take("sku,harga,stok\n001,90000,\nCR-1,,5\n") == (0, 2, 0, 0)
    text = (await lists.written()).decode()
    assert "001,Arabika Gayo,250 g,Biji,,90000,12,yes" in text
    assert "CR-1,Croissant,,Roti,,22000,5,no" in text


async def test_a_bad_row_says_what_is_wrong_and_stops_no_other(lists: Lists) -> None:
    report = await lists.report(
        "sku,nama,harga,stok\n"
        "A,Teh,5000,1\nB,Kopi,mahal,banyak\nA,Teh lagi,6000,1\n,Susu,1000,1\nC,,1000,1\n"
        "D!,Air,1000,1\nE,Es,7000,1\n"
    )
    assert (report.created, report.failed) == (2, 5)
    assert [(f.row, f.column, f.code) for f in report.faults] == [
        (3, "harga", "bad_cell"),
        (3, "stok", "bad_cell"),
        (4, "sku", "repeated_row"),
        (5, "sku", "missing_cell"),
        (6, "name", "missing_cell"),
        (7, "", "bad_product"),
    ]
    assert report.faults[0].detail == "'mahal' is not a number"
    assert (await lists.written()).count(b"\n") == 3


async def test_all_or_nothing_import_is_stopped_by_one_bad_row(lists: Lists) -> None:
    bad = MENU + "X;Teh;;;gratis;1;ya\n"
    report = await lists.report(bad, all_or_nothing=True)
    assert (report.applied, report.created, report.failed) == (False, 3, 1)
    assert (await lists.written()).count(b"\n") == 1

    report = await lists.report(MENU, all_or_nothing=True)
    assert (report.applied, report.created) == (True, 3)
    assert (await lists.written()).count(b"\n") == 4


async def test_a_hundred_rows_take_as_many_statements_as_two(
    lists: Lists, database: Database
) -> None:
    async def cost(rows: int, price: int) -> int:
        named = (f"{rows}-{n},Teh {rows}-{n},{price},{price + n}" for n in range(rows))
        with Statements(database) as sent:
            done = await lists.take("\n".join(("sku,name,price,on_hand", *named)))
        assert sum(done[:2]) == rows
        return sent.statements

    for price in (1000, 2000):  # they are new, then they change
        assert await cost(2, price) == await cost(100, price)


async def test_a_dry_run_changes_nothing(lists: Lists) -> None:
    report = await lists.report(MENU, dry_run=True)
    assert (report.applied, report.created) == (False, 3)
    assert (await lists.written()).count(b"\n") == 1


async def test_bringing_one_variant_back_brings_back_no_other(lists: Lists) -> None:
    await lists.take("sku,name,variant,price,on_sale\nA,Kopi,S,1,yes\nB,Kopi,L,1,yes\n")
    page = await lists.sheets.products.list(lists.tenant.id)
    async with lists.sheets.imports.uow(lists.tenant.id) as uow:
        (await uow.products.get(page.data[0].id)).retire(at=NOW)
        await uow.commit()

    again = "sku,on_sale\nB,no\nA,yes\n"
    assert await lists.take(again) == (0, 1, 1, 0)
    assert await lists.take(again) == (0, 0, 2, 0)


async def test_row_with_stock_below_the_reserved_amount_is_refused(
    lists: Lists, database: Database
) -> None:
    await lists.take(MENU)
    async with lists.sheets.imports.uow(lists.tenant.id) as uow:
        await uow.tx.connection.exec_driver_sql(
            "UPDATE variants SET reserved = 10 WHERE sku = '001'"
        )
        await uow.commit()
    report = await lists.report("sku,harga,stok\n001,1000,9\n002,1000,2\n")
    assert [(f.row, f.code) for f in report.faults] == [(2, "stock_below_reserved")]
    assert "001,Arabika Gayo,250 g,Biji,,85000,12" in (await lists.written()).decode()
