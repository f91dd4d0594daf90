"""Lists of products taken in: good rows, bad rows, and the same list again."""

import io
from datetime import date

import pytest
import pytest_asyncio

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports import runner
from commerce_agent.application.services.imports.options import ImportOptions, Repair
from commerce_agent.application.services.imports.undo import NothingToUndo
from commerce_agent.domain.services.imports.updates import Answer
from shared.kernel.money import Money
from shared.persistence.database import Database
from tests.support.commerce.catalogue import NOW, Shop
from tests.support.commerce.import_files import SHOPIFY_EXPORT
from tests.support.commerce.lists import Lists, new_lists
from tests.support.statements import Statements

MENU = """\
Kode;Nama;Varian;Kategori;Harga;Stok;Aktif
001;Arabika Gayo;250 g;Biji;Rp 85.000;12;ya
002;Arabika Gayo;1 kg;;Rp 300.000;3;ya
CR-1;Croissant;;Roti;22.000;20;tidak
"""
CLOTHES = """\
Nama;Warna;Ukuran;Harga;Modal;Stok;Lama pembuatan
Bergo;;S;30.000;;1;
Bergo;Navy;M;35.000;20.000;4;
Bergo;navy;L;38rb;;0;
Gamis Jahit;;;250.000;;PO;7 hari
"""

CONFIRMED = ImportOptions(confirms_prices=True)


@pytest_asyncio.fixture(loop_scope="session")
async def lists(sql_shop: Shop, database: Database) -> Lists:
    return await new_lists(sql_shop, database)


@pytest.mark.quick
async def test_a_list_becomes_a_catalogue_and_again_changes_nothing(lists: Lists) -> None:
    assert await lists.take(MENU) == (3, 0, 0, 0)
    assert await lists.take(MENU) == (0, 0, 3, 0)

    lines = (await lists.written()).decode("utf-8-sig").splitlines()
    assert lines == [
        "sku,name,variant,category,description,price,on_hand,on_sale,images,attributes,weight_grams"
        ",track_stock,lead_days,min_quantity,axes",
        "001,Arabika Gayo,250 g,Biji,,85000,12,yes,,,,yes,,,",
        "002,Arabika Gayo,1 kg,Biji,,300000,3,yes,,,,yes,,,",
        "CR-1,Croissant,,Roti,,22000,20,no,,,,yes,,,",
    ]


async def test_importing_an_export_changes_nothing(lists: Lists) -> None:
    await lists.take(MENU)
    await lists.take(CLOTHES)
    for form in SheetFormat:
        file = io.BytesIO(await lists.written(form, with_cost=True))
        report = await lists.sheets.import_file(lists.tenant.id, file)
        assert (report.unchanged, report.rows) == (7, 7)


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
    is_new = ImportOptions(answers={"name:kopi:KOPI": Answer.NEW})
    report = await lists.report("nama,harga\nKopi,5000\n", options=is_new)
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
        "A,Teh,5000,1\nB,Kopi,mahal,banyak\nA,Teh lagi,5000,1\n,Susu,1000,1\nC,,1000,1\n"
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


async def test_ninety_rows_take_as_many_statements_as_two(lists: Lists, database: Database) -> None:
    async def cost(rows: int, price: int) -> int:
        named = (f"{rows}-{n},Teh {rows}-{n},{price},{price + n}" for n in range(rows))
        with Statements(database) as sent:
            done = await lists.take("\n".join(("sku,name,price,on_hand", *named)))
        assert sum(done[:2]) == rows
        return sent.statements

    await lists.take(MENU)  # an empty shop has no variants to read
    for price in (1000, 2000):  # they are new, then they change
        assert await cost(2, price) == await cost(90, price)


async def test_a_dry_run_changes_nothing(lists: Lists) -> None:
    report = await lists.report(MENU, dry_run=True)
    assert (report.applied, report.created) == (False, 3)
    assert (await lists.written()).count(b"\n") == 1


async def test_bringing_one_variant_back_brings_back_no_other(lists: Lists) -> None:
    await lists.take("sku,name,variant,price,on_sale\nA,Kopi,S,9000,yes\nB,Kopi,L,9000,yes\n")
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
    report = await lists.report("sku,harga,stok\n001,90000,9\n002,310000,2\n")
    assert [(f.row, f.code) for f in report.faults] == [(2, "stock_below_reserved")]
    assert "001,Arabika Gayo,250 g,Biji,,85000,12" in (await lists.written()).decode()


async def test_colours_and_sizes_become_axes(lists: Lists) -> None:
    assert await lists.take(CLOTHES) == (4, 0, 0, 0)
    assert await lists.take(CLOTHES) == (0, 0, 4, 0)
    assert await lists.take("Nama,Ukuran,Warna,Harga\nBergo,M,Navy,35000") == (0, 0, 1, 0)
    async with lists.editing("BERGO.NAVY-M") as (bergo, navy):
        axes = [(axis.name, axis.values) for axis in bergo.axes]
        assert axes == [("Warna", ("Navy",)), ("Ukuran", ("S", "M", "L"))]
        assert (navy.name, navy.cost) == ("Navy / M", Money(20_000, "IDR"))

    exported = await lists.written(with_cost=True)
    assert (b"20000" in exported, b"20000" in await lists.written()) == (True, False)
    await lists.undo()
    await lists.take(exported.decode())
    assert await lists.written(with_cost=True) == exported


async def test_a_row_that_fits_no_single_variant_adds_no_stray_one(lists: Lists) -> None:
    await lists.take(CLOTHES)
    before = await lists.written()
    for unclear in (
        "Nama,Harga\nBergo,40000",
        "Nama,Ukuran,Harga\nBergo,L,40000",
        "Name,Color,Size,Price\nBergo,Sage,M,40000",
    ):
        [fault] = (await lists.report(unclear)).faults
        assert fault.code in ("unclear_variant", "row_waits")
    for same in (
        "Nama;Varian;Harga\nBergo;navy, M;35000\nBergo;Navy/L;38000",
        "Kode,Ukuran\nBERGO.NAVY-M,M\nBERGO.NAVY-L,l",
    ):
        assert await lists.take(same) == (0, 0, 2, 0)
    assert await lists.written() == before


async def test_another_case_is_the_same_product_and_the_same_value(lists: Lists) -> None:
    await lists.take(CLOTHES)
    more = "Nama,Ukuran,Warna,Harga\nBERGO,XL,navy,40000"
    assert (await lists.take(more), await lists.take(more)) == ((1, 0, 0, 0), (0, 0, 1, 0))
    async with lists.editing("BERGO.S") as (bergo, _):
        assert [each.name for each in bergo.variants] == ["S", "Navy / M", "Navy / L", "Navy / XL"]
        assert bergo.name == "Bergo"


async def test_doubtful_rows_get_warnings_in_a_dry_run(lists: Lists) -> None:
    await lists.take(CLOTHES)
    rows = "BERGO.S,0,\nBERGO.NAVY-M,250,\nBERGO.NAVY-L,380000,\nGAMIS-JAHIT,260000,5"
    report = await lists.report(f"Kode,Harga,Stok\n{rows}", dry_run=True, options=CONFIRMED)
    assert report.failed == 0
    assert sorted((each.rows, each.code) for each in report.warnings) == [
        ([2], "zero_price"),
        ([3], "low_price"),
        ([4], "large_price_change"),
        ([5], "stock_not_imported"),
    ]


@pytest.mark.parametrize("all_or_nothing", [False, True])
async def test_the_last_import_is_undone_once(
    lists: Lists, monkeypatch: pytest.MonkeyPatch, all_or_nothing: bool
) -> None:
    await lists.take(CLOTHES)
    before = await lists.written(with_cost=True)
    monkeypatch.setattr(runner, "ROWS_PER_BATCH", 2)
    wrong = (
        "Kode,Nama,Kategori,Warna,Ukuran,Harga,Modal,Stok,Lacak stok\n"
        "BERGO.S,Bergo,Salah,Merah,S,30000,900,50,\nT-M,Topi,,,M,9000,,1,\n"
        "B-XL,Bergo,,Hijau,XL,9000,,1,\nT-L,Topi,,,L,9000,,1,\nGAMIS-JAHIT,,,,,,,3,ya"
    )
    assert await lists.take(wrong, all_or_nothing=all_or_nothing) == (3, 2, 0, 0)
    assert await lists.take(wrong) == (0, 0, 5, 0)

    assert await lists.undo() == ((3, 0, 2), [])
    with pytest.raises(NothingToUndo):
        await lists.undo()
    assert await lists.written(with_cost=True) == before


async def test_an_undo_keeps_later_edits(lists: Lists) -> None:
    await lists.take(MENU)
    await lists.take("sku,nama,harga,stok\n001,,80000,500\nCR-1,,20000,500\nT,Teh,4000,1")
    async with lists.editing("001") as (product, variant):
        product.set_price(variant.id, Money(90_000, "IDR"), at=NOW)
    async with lists.editing("CR-1") as (product, variant):
        product.set_stock(variant.id, 18, at=NOW)
    async with lists.editing("T") as (product, _):
        product.describe(description="Melati", at=NOW)

    assert await lists.undo() == (
        (0, 0, 2),
        [("001", "price", "edited"), ("CR-1", "on_hand", "edited"), ("Teh", "", "edited")],
    )
    text = (await lists.written()).decode()
    assert all(row in text for row in ("Biji,,90000,12,", "Roti,,22000,18,", "Melati,4000,1,yes"))


REPAIRED = ImportOptions(repairs=tuple(Repair))
TILL = """\
Kode,Nama,Satuan,Harga,Stok,Aktif
,Mi Goreng,DUS,118000,6,Y
,Mi Goreng,PCS,3500,240,Y
BK 014,Buku Tulis,PCS,4500,80,Y
SB-02,Sabun,PCS,3862.5,-2,Y
TD,Termometer,PCS,0,40,Y
PL,Plester,PCS,,5,Y
"""


async def stored(lists: Lists) -> dict[str, tuple[str, int, int, bool]]:
    page = await lists.sheets.products.list(lists.tenant.id)
    return {
        v.sku: (f"{product.name} {v.name}".strip(), v.price.amount, v.on_hand, v.active)
        for product in page.data
        for v in product.variants
    }


async def test_repairs_complete_an_earlier_import_and_are_undone(lists: Lists) -> None:
    await lists.take("sku,nama,harga\nBK-014,Bakso,9000")
    report = await lists.report(TILL)
    assert (report.created, report.failed) == (3, 3)
    assert [each.code for each in report.repairs if not each.accepted] == [
        "price_fraction", "missing_price", "bad_code", "negative_stock",
    ]  # fmt: skip
    before = await stored(lists)

    assert await lists.take(TILL, options=REPAIRED) == (3, 0, 3, 0)
    assert await lists.take(TILL, options=REPAIRED) == (0, 0, 6, 0)
    after = await stored(lists)
    assert after["BK-014"] == before["BK-014"]
    assert sorted(after.values()) == [
        ("Bakso", 9000, 0, True),
        ("Buku Tulis", 4500, 80, True),
        ("Mi Goreng DUS", 118_000, 6, True),
        ("Mi Goreng PCS", 3500, 240, True),
        ("Plester", 0, 5, False),
        ("Sabun", 3863, 0, True),
        ("Termometer", 0, 40, False),
    ]
    assert await lists.undo() == ((3, 0, 0), [])
    assert await stored(lists) == before


async def test_a_price_of_zero_is_not_for_sale_until_the_owner_says_so(lists: Lists) -> None:
    unpriced = "Kode,Nama,Harga\nT,Termometer,0"
    report = await lists.report(unpriced)
    assert [each.code for each in report.warnings] == ["not_counted", "zero_price"]
    await lists.take("Kode,Aktif\nT,Y")
    assert await stored(lists) == {"T": ("Termometer", 0, 0, False)}

    await lists.take("Kode,Harga\nT,25000", options=REPAIRED)
    await lists.take(unpriced, options=REPAIRED)
    await lists.take("sku,name,price,on_sale\nK,Kantong,0,yes", options=CONFIRMED)
    await lists.take(
        "Kode,Nama,Harga\nS,Stiker,0", options=ImportOptions(repairs=(), confirms_prices=True)
    )
    assert await stored(lists) == {
        "T": ("Termometer", 25_000, 0, True),
        "K": ("Kantong", 0, 0, True),
        "S": ("Stiker", 0, 0, True),
    }


async def test_sale_prices_start_sales_and_are_undone(lists: Lists) -> None:
    await lists.take("Kode,Nama,Harga,Stok\nA,Lampu,85000,1")
    file = (
        "Kode,Nama,Harga,Harga Promo,Promo Sampai,Stok\nA,Lampu,85000,69000,,1\n"
        "B,Kabel,20000,15000,31/12/2099,1\nC,Saklar,9000,8000,2020-01-31,1\n"
        "D,Steker,9000,9500,,1\nE,Fiting,9000,10,,1\nF,Sekring,9000,0,,1"
    )
    report = await lists.report(file)
    warnings = {each.code: each.rows for each in report.warnings}
    assert warnings == {"sale_end_assumed": [2], "sale_not_imported": [4, 5, 6]}
    assert await lists.take(file) == (0, 0, 6, 0)
    page = await lists.sheets.products.list(lists.tenant.id)
    sales = {v.sku: v.sale for product in page.data for v in product.variants if v.sale}
    assert {sku: sale.price.amount for sku, sale in sales.items()} == {"A": 69_000, "B": 15_000}
    assert sales["B"].last_day == date(2099, 12, 31)

    assert await lists.undo() == ((5, 0, 1), [])
    async with lists.editing("A") as (_, lamp):
        assert lamp.sale is None


async def test_a_discount_is_not_taken_for_a_price_without_consent(lists: Lists) -> None:
    async def prices() -> dict[str, tuple[int, int | None]]:
        page = await lists.sheets.products.list(lists.tenant.id)
        return {
            v.sku: (v.price.amount, v.sale.price.amount if v.sale else None)
            for product in page.data
            for v in product.variants
        }

    await lists.take("Kode,Nama,Harga\nA,Lampu,85000")
    file = (
        "Kode,Nama,Harga,Harga Diskon\nA,Lampu,,69000\nB,Kabel,20000,2000\n"
        "C,Saklar,9000,0.1\nD,Steker,0,1000"
    )
    report = await lists.report(file)
    offered = [(each.code, each.before, each.after) for each in report.repairs if not each.accepted]
    assert offered == [("large_discount", "20000", "2000")]
    expected = {"A": (85_000, 69_000), "B": (20_000, None), "C": (9000, None), "D": (0, None)}
    assert await prices() == expected

    await lists.take(file, options=REPAIRED)
    assert await prices() == expected | {"B": (20_000, 2000)}
