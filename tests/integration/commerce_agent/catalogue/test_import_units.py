"""Imports of units, steps, packs, options and goods that are not counted."""

import io

import pytest
import pytest_asyncio

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports import runner
from commerce_agent.application.services.imports.options import ImportOptions
from commerce_agent.application.services.imports.reading.rows import ListRow, ReadList
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.services.imports.readiness import Readiness
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from shared.kernel.money import Money
from shared.persistence.database import Database
from tests.support.commerce.catalogue import Shop
from tests.support.commerce.lists import Lists, new_lists

GROCERY = """\
sku,name,variant,price,cost,on_hand,unit,step,pack_sku,pack_count
EGG,Telur,Kiloan,28000,24000,40.5,kg,,,
BOX,Telur,Peti,400000,1,9,peti,,EGG,15
NUT,Mete,,160000,,1.125,kg,0.125,,
ROPE,Tali,,2510,,300,Meter,,,
ICE,Es Batu,,2000,,,,,,
"""


@pytest_asyncio.fixture(loop_scope="session")
async def lists(sql_shop: Shop, database: Database) -> Lists:
    return await new_lists(sql_shop, database)


async def variant(lists: Lists, sku: str) -> Variant:
    async with lists.editing(sku) as (_, found):
        return found


async def test_rows_in_whole_units_are_stored_in_steps(lists, monkeypatch):
    monkeypatch.setattr(runner, "ROWS_PER_BATCH", 1)

    report = await lists.report(GROCERY, all_or_nothing=True)

    assert (report.faults, report.readiness) == ([], Readiness(4, 4, {}))
    egg, box, nut, rope = [await variant(lists, sku) for sku in ("EGG", "BOX", "NUT", "ROPE")]
    assert (egg.unit, egg.price.amount, egg.cost.amount) == (Unit("kg", 20), 1400, 1200)
    assert (egg.on_hand, nut.on_hand) == (810, 9)
    assert (box.pack, box.on_hand, box.sellable) == (Pack("EGG", 300), 0, 2)
    assert (rope.unit.steps, rope.price.amount) == (20, 125.5)
    assert await lists.undo() == ((5, 0, 0), [])


@pytest.mark.parametrize("form", SheetFormat)
async def test_an_export_comes_back_unchanged(lists, sql_shop, form):
    await lists.take(GROCERY)
    other = Lists(lists.sheets, await sql_shop.a_tenant(slug="other"))
    file = await lists.written(form, with_cost=True)

    again = await lists.sheets.import_file(lists.tenant.id, io.BytesIO(file))
    await other.sheets.import_file(other.tenant.id, io.BytesIO(file))

    assert (again.unchanged, again.warnings) == (5, [])
    assert await other.written(with_cost=True) == await lists.written(with_cost=True)


@pytest.mark.parametrize(
    ("file", "codes"),
    [
        (
            "sku,price,unit,step\nEGG,1500,,\nNUT,16000,ons,\nROPE,2500,Meter,0.5\nICE,2000,kg,0.5",
            ["unclear_unit"] * 4,
        ),
        (
            "sku,name,price,on_hand,unit,pack_sku,pack_count,options\n"
            "NUT,,,1.3456,kg,,,\nBOX,,,,,EGG,10,\nNEW,Telur,9000,,,BOX,2,\nICE,,3000,,,,,[1]",
            ["quantity_not_in_steps", "bad_pack", "bad_pack", "bad_cell"],
        ),
    ],
)
async def test_a_row_that_does_not_fit_its_unit_or_pack_changes_nothing(lists, file, codes):
    await lists.take(GROCERY)
    before = await lists.written()

    report = await lists.report(file)

    assert [fault.code for fault in report.faults] == codes
    assert await lists.written() == before


async def test_a_list_keeps_the_options_that_it_leaves_out(lists):
    start = "sku;name;price;options\nNASI;Nasi;9000;"
    first = (
        '[{"name":"Lauk","exactly":2,"choices":[{"name":"Ayam","active":false},{"name":"Tahu"}]},'
        '{"name":"Sambal","choices":[{"name":"Ijo"}]}]'
    )
    second = '[{"name":"LAUK","choices":[{"name":"AYAM","surcharge":2000},{"name":"Ikan"}]}]'
    await lists.take(start + first)

    assert await lists.take(start + second) == (0, 1, 0, 0)

    async with lists.editing("NASI") as (product, _):
        dishes, sauces = product.option_groups
    assert (dishes.name, dishes.exactly, sauces.name) == ("Lauk", 2, "Sambal")
    choices = [(choice.name, choice.surcharge.amount, choice.active) for choice in dishes.choices]
    assert choices == [("Ayam", 2000, False), ("Tahu", 0, True), ("Ikan", 0, True)]


async def test_undo_restores_units_counting_and_options(lists):
    await lists.take(GROCERY)
    before = await lists.written()
    file = (
        "sku;price;unit;not_counted;on_hand;options\nEGG;30000;KG;yes;;\n"
        'ICE;;bungkus;no;4;[{"name":"Bentuk","choices":[{"name":"Serut","surcharge":500}]}]'
    )

    assert await lists.take(file) == (0, 2, 0, 0)
    async with lists.editing("ICE") as (product, ice):
        assert product.option_groups[0].choices[0].surcharge == Money(500, "IDR")
        assert (ice.unit.name, ice.sellable) == ("bungkus", 4)

    assert await lists.undo() == ((0, 0, 2), [])
    assert await lists.written() == before
    async with lists.editing("ICE") as (product, _):
        assert product.option_groups == ()


@pytest.mark.parametrize(
    ("options", "orderable"),
    [
        (ImportOptions(), 2),
        (ImportOptions(counts_stock=True), 1),
        (ImportOptions(counts_stock=False), 4),
    ],
)
async def test_a_written_zero_is_sold_out_unless_she_does_not_count(lists, options, orderable):
    file = "Nama,Harga,Stok\nAir,3000,5\nSoto,9000,0\nMi,8000,-\nTeh,4000,\nEs,0,1"

    ready = (await lists.report(file, options=options, dry_run=True)).readiness

    assert (ready.products, ready.orderable, ready.obstacles["no_price"]) == (5, orderable, 1)


@pytest.mark.parametrize(("first_list", "sellable"), [("Air,3000,5", 7), ("Air,3000,", None)])
async def test_an_answer_is_kept_only_in_a_shop_that_has_never_counted(lists, first_list, sellable):
    await lists.take(f"Nama,Harga,Stok\n{first_list}")
    await lists.take("Nama,Harga,Stok\nSoto,9000,0", options=ImportOptions(counts_stock=False))

    await lists.take("Kode,Nama,Harga,Stok\nTEH,Teh,4000,7")

    async with lists.editing("TEH") as (_, tea):
        assert tea.sellable == sellable


async def test_a_zero_for_a_dish_without_a_count_is_reported(lists):
    await lists.take("Nama,Harga\nSoto,9000")

    report = await lists.report("Nama,Harga,Stok\nSoto,9000,0")

    assert "count_not_imported" in [warning.code for warning in report.warnings]


async def test_prices_by_unit_are_imported_once(lists):
    file = "Nama Barang,/Pack,/Pcs,/Kg\nRagi Saset,48000,4500,\nTepung,,,12000"

    assert await lists.take(file) == (3, 0, 0, 0)
    assert await lists.take(file) == (0, 0, 3, 0)


async def test_a_suggested_name_renames_no_product(lists):
    await lists.take("Kode,Nama,Harga\nT,Teh,5000")

    file = "Kode,Harga,Catatan\nT,5000,naik bulan depan"
    assert await lists.take(file) == (0, 0, 1, 0)


@pytest.mark.parametrize(("stock", "orderable"), [("", 2), ("5", 1)])
async def test_a_tracked_row_is_sold_out_only_in_a_list_with_counts(lists, stock, orderable):
    file = f"Nama,Harga,Lacak Stok,Stok\nAir,3000,ya,{stock}\nSoto,9000,ya,"

    first = await lists.report(file)
    again = await lists.report(file)

    assert (first.readiness.orderable, again.unchanged) == (orderable, 2)


async def test_a_read_list_changes_the_price_of_a_variant_with_its_own_step(lists):
    await lists.take(GROCERY)
    row = ListRow(name="Mete", price=Money(168_000, "IDR"), unit="kg", is_weighed=True)

    await lists.sheets.import_file(lists.tenant.id, ReadList().with_new_row(row))

    nut = await variant(lists, "NUT")
    assert (nut.unit.steps, nut.price.amount) == (8, 21_000)
