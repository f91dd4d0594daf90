"""A list updates the products that a shop has."""

import io
from datetime import UTC, datetime

import pytest
import pytest_asyncio

from commerce_agent.application.services.imports.options import (
    BadImportOption,
    ImportOptions,
    Repair,
)
from commerce_agent.application.services.imports.questions import with_answers
from commerce_agent.domain.services.imports.updates import Answer
from tests.support.commerce.catalogue import NOW
from tests.support.commerce.import_files import a_workbook
from tests.support.commerce.lists import new_lists

MONDAY = """*HARGA SENIN*
Telur Ayam 27.000/kg
Melon 16.000/kg
Pir Hijau 30.000/kg
Cabai Rawit 38.000/kg
Jambu Air 13.500/kg (kosong)
Brokoli 2.500/100gr"""


@pytest_asyncio.fixture(loop_scope="session")
async def lists(sql_shop, database):
    return await new_lists(sql_shop, database)


async def update(lists, text, **options):
    return await lists.report(text, options=ImportOptions(**options))


async def offered(lists):
    """The price of everything that a customer can order."""
    variants = await lists.sheets.variants(lists.tenant.id)
    return {
        known.name.text: known.row.whole_price.amount
        for known in variants
        if known.is_on_sale and known.row.in_stock
    }


def changes(report):
    return {
        kind: [change.name for change in found] for kind, found in report.update.changes.items()
    }


def answering(report, answer):
    return {asked.key: answer for asked in report.update.questions if asked.answer == "open"}


async def test_tomorrows_list_updates_todays_and_can_be_undone(lists):
    await update(lists, MONDAY)
    monday = await offered(lists)

    report = await update(
        lists,
        "*HARGA SELASA*\nTelur Ayam 27.250/kg\nMelon 17.000/kg ❌\nPir Hijau 30.000/kg (kosong)\n"
        "Jambu Air 14.000/kg\nbrokoli 100 g 2.800\nKentang 12rb/kg\nDuku 9rb/kg ❌",
    )

    assert changes(report) == {
        "waiting": ["Melon"],
        "sold_out": ["Pir Hijau"],
        "back_on_sale": ["Jambu Air"],
        "price": ["Telur Ayam", "Brokoli 100gr"],
        "new": ["Kentang"],
        "not_listed": ["Cabai Rawit"],
    }
    assert (report.unchanged, report.readiness.orderable) == (0, 4)
    assert [(fault.row, fault.code) for fault in report.faults] == [(8, "row_waits")]
    assert await offered(lists) == {
        "Telur Ayam": 27_250,
        "Cabai Rawit": 38_000,
        "Jambu Air": 14_000,
        "Brokoli 100gr": 2800,
        "Kentang": 12_000,
    }
    assert await lists.undo() == ((1, 0, 5), [])
    assert await offered(lists) == monday


async def test_an_answer_holds_for_later_lists_until_its_import_is_undone(lists):
    await update(lists, MONDAY)
    text = "Cabe Rawit 40.000/kg\nMelon 17.000/kg (manis)"
    asked = await update(lists, text)
    twin, note = asked.update.questions
    assert (twin.twin, note.text, asked.created) == ("Cabai Rawit /kg", "manis", 0)

    await update(lists, text, answers={twin.key: Answer.SAME, note.key: Answer.ON_SALE})
    later = await lists.report(text.replace("40", "41"), dry_run=True)

    assert changes(later)["price"] == ["Cabai Rawit"]
    assert (answering(later, None), later.unchanged) == ({}, 1)
    await lists.undo()
    assert len(answering(await update(lists, text), None)) == 2


async def test_another_unit_is_a_question_and_then_a_variant(lists):
    await update(lists, "Telur 27.000/kg")
    asked = await update(lists, "Telur 2.000/butir")
    assert await offered(lists) == {"Telur": 27_000}

    await update(lists, "Telur 2.000/butir", answers=answering(asked, Answer.NEW))
    await update(lists, "Telur 2.100/butir\nTelur 28.000/kg")

    assert await offered(lists) == {"Telur": 28_000, "Telur butir": 2100}


@pytest.mark.parametrize(
    "line",
    [
        pytest.param("Melon kosong", marks=pytest.mark.quick),
        "Melon ❌",
        "Melon 15-17rb",
        "~Melon 16.000/kg~",
        "Melon (besok) 16.000/kg",
        "Melon HABIS 16rb",
    ],
)
async def test_a_doubtful_line_leaves_no_old_price_on_sale(lists, line):
    await update(lists, MONDAY)

    report = await update(lists, f"Telur Ayam 27.000/kg\n{line}\nTelur Ayam bisa diantar")

    assert (report.created, report.updated, report.failed) == (0, 1, 1)
    assert await offered(lists) == {
        "Telur Ayam": 27_000,
        "Pir Hijau": 30_000,
        "Cabai Rawit": 38_000,
        "Brokoli 100gr": 2500,
    }


async def test_a_mark_beside_a_shorter_name_asks_for_the_product(lists):
    await update(lists, MONDAY)
    text = "Melon 16.000/kg\nBrokoli kosong"
    asked = await update(lists, text)

    report = await update(lists, text, answers=answering(asked, Answer.SAME))

    assert changes(report)["sold_out"] == ["Brokoli 100gr"]


async def test_what_is_not_listed_sells_out_only_if_she_says_so(lists):
    await update(lists, MONDAY)

    await update(lists, "Melon 16.000/kg", sells_out_unlisted=True)
    assert await offered(lists) == {"Melon": 16_000}

    await update(lists, MONDAY)
    assert len(await offered(lists)) == 5


async def test_a_count_is_zeroed_only_by_a_certain_mark_and_is_not_invented(lists):
    await update(lists, "Nama,Harga,Stok\nTeh,5000,4\nKopi,7000,9")

    marked = await update(lists, "Teh 5rb (habis)\nKopi 8rb ❌")
    offering = await update(lists, "Teh 6rb")

    assert "mark_not_applied" in [warning.code for warning in marked.warnings]
    assert changes(offering)["no_stock"] == ["Teh"]
    assert await offered(lists) == {"Kopi": 8000}


async def test_a_count_of_0_from_an_earlier_list_ends_in_a_shop_that_counts_nothing(lists):
    await lists.report("name,price,on_hand\nJambu,13500,0")

    await update(lists, "Jambu 14rb")

    assert await offered(lists) == {"Jambu": 14_000}


async def test_neither_an_export_nor_her_mark_for_today_is_taken_for_an_offer(lists):
    await update(lists, "Teh 5rb (habis)\nKopi 7rb")
    async with lists.editing("KOPI") as (product, variant):
        product.set_sold_out(variant.id, datetime(2100, 1, 1, tzinfo=UTC), at=NOW)

    await update(lists, (await lists.written()).decode())
    await update(lists, "Kopi 8rb")

    assert await offered(lists) == {}


async def test_a_spreadsheet_finds_its_products_and_sells_out_without_counting(lists):
    await update(lists, MONDAY)

    report = await update(
        lists, "Nama,Ukuran,Satuan,Harga,Status\nBrokoli,100 gr,,2900,\nMelon,,Kilo,16000,habis"
    )

    assert (changes(report)["price"], changes(report)["sold_out"]) == (["Brokoli 100gr"], ["Melon"])
    assert not any(known.row.track_stock for known in await lists.sheets.variants(lists.tenant.id))


async def test_a_column_that_may_hide_products_is_a_question(lists):
    file = "Nama,Harga,Sembunyi\nLama,50000,ya\nBaru,60000,tidak"
    assert (await update(lists, file)).created == 0

    answers = {"note:sembunyi: ya": Answer.OFF_SALE, "note:sembunyi: tidak": Answer.ON_SALE}
    await update(lists, file, answers=answers)

    assert await offered(lists) == {"Baru": 60_000}


async def test_a_later_sheet_does_not_reprice_an_earlier_ones_product(lists):
    file = a_workbook(
        Baru=[("Nama", "Harga"), ("Teh", 5000)],
        Lama=[("Nama", "Harga"), ("Teh", 4000), ("Es", 2000)],
    )

    report = await lists.sheets.import_file(lists.tenant.id, io.BytesIO(file))

    assert [fault.code for fault in report.faults] == ["repeated_row"]
    assert await offered(lists) == {"Teh": 5000, "Es": 2000}


@pytest.mark.parametrize(
    "line",
    ["Pare Rp135", "\u00d7 Pare 6.000", "Pare 5.000 *"],
)
async def test_a_line_with_a_stray_sign_or_without_its_thousands_waits(lists, line):
    report = await update(lists, f"*Melon* 16.000/kg\n* Duku 9.000\n{line}")

    assert [fault.row for fault in report.faults] == [3]
    assert await offered(lists) == {"Melon": 16_000, "Duku": 9000}


async def test_a_row_with_a_fault_is_still_on_the_list(lists):
    await update(lists, "Nama,Harga\nTeh,5000\nKopi,7000\nSusu,8000\nJahe,6000")

    faulty = "Nama,Harga\nTeh,5500\nKopi,7000-8000\nSusu,8000,1,2"
    report = await update(lists, faulty, sells_out_unlisted=True)

    assert changes(report)["sold_out"] == ["Jahe"]


async def test_customers_are_not_told_that_a_lists_mark_ends_today(lists):
    await update(lists, MONDAY)

    variants = await lists.sheets.variants(lists.tenant.id)

    [marked] = [known.row for known in variants if not known.row.in_stock]
    assert (marked.sold_out_today, marked.is_back_tomorrow) == (True, False)


@pytest.mark.parametrize(
    ("first", "later", "price"),
    [
        ("Jahe 30.000/kg", "Jahe 3.500/ons", 35_000),
        ("Tomat 12.000/kg", "Tomat 7.000/500gr", 14_000),
        ("Kentang 1/2 kg 9.000", "Kentang 19.000/kg", 9500),
        ("Jahe 30.000/kg", "Nama,Harga,Satuan\nJahe,3500,ons", 35_000),
        ("Timun 8.000/kg", "Mentimun 9.000/kg", 9000),
        ("Tahu Putih 5.000/10pcs", "Tahu Putih isi 10 5.500", 5500),
    ],
)
async def test_the_same_goods_get_the_price_of_the_shops_weight(lists, first, later, price):
    await update(lists, first)
    asked = await update(lists, later)
    assert list(changes(asked)) == ["not_listed"]

    await update(lists, later, answers=answering(asked, Answer.SAME))

    assert list((await offered(lists)).values()) == [price]


async def test_a_price_by_the_piece_never_becomes_that_of_a_kilo(lists):
    await update(lists, "Ayam 38.000/kg")
    asked = await update(lists, "Ayam 55.000/ekor")

    report = await update(lists, "Ayam 55.000/ekor", answers=answering(asked, Answer.SAME))

    assert [(each.has_other_unit, each.answer) for each in report.update.questions] == [
        (True, "open")
    ]
    assert await offered(lists) == {"Ayam": 38_000}


async def test_a_mark_in_a_table_counts_as_on_a_line(lists):
    await update(lists, "Melon 16.000/kg\nTomat 9.000/kg\nSalak 8.000/kg")
    table = (
        "Nama,Harga,Satuan\nMelon ❌,17000,kg\nTomat (kosong),14500,kg\nSalak,kosong,kg\n"
        "Pare (habis),9000,kg\nOyong ❌,9000,kg\nTeh® (kotak),4000,pcs"
    )
    asked = await update(lists, table)
    assert [fault.row for fault in asked.faults] == [2, 6]

    report = await update(lists, table, answers=answering(asked, Answer.SOLD_OUT))

    assert (changes(asked)["sold_out"], changes(report)["sold_out"]) == (
        ["Tomat", "Salak"],
        ["Melon"],
    )
    assert (changes(asked)["new"], changes(report)["new"]) == (["Pare", "Teh® (kotak)"], ["Oyong"])
    assert await offered(lists) == {"Teh® (kotak)": 4000}


async def test_a_line_without_a_clear_price_waits_for_one(lists):
    await update(lists, "Tomat 12.000/kg\nAnggur 70.000/kg\nMelon 16.000/kg")

    report = await update(lists, "Tomat 13/kg\nAnggur 75-80rb/kg\nMelon 17.000/kg")

    assert (changes(report)["waiting"], report.update.questions) == (["Tomat", "Anggur"], [])
    assert await offered(lists) == {"Melon": 17_000}


async def test_a_name_may_start_in_its_heading(lists):
    await update(lists, "Cabe Merah 30.000/kg\nBawang Merah 35.000/kg")

    await update(lists, "*CABE*\nMerah 31.000/kg\n\n*BAWANG*\nMerah 36.000/kg")

    assert await offered(lists) == {"Cabe Merah": 31_000, "Bawang Merah": 36_000}


async def test_a_column_of_remarks_costs_one_answer(lists):
    column = "Ket"
    table = f"Nama,Harga,{column}\nTeh,5000,\nKopi,7000,besok\nSusu,8000,lusa\nJahe,6000,"
    asked = await update(lists, table)
    [question] = asked.update.questions
    assert list(question.names.values()) == ["Kopi (besok)", "Susu (lusa)"]
    assert await offered(lists) == {"Teh": 5000, "Jahe": 6000}

    await update(lists, table, answers=answering(asked, Answer.SOLD_OUT))
    later = await update(lists, f"Nama,Harga,{column}\nTeh,5000,sore\nKopi,7000,")

    assert (later.failed, await offered(lists)) == (0, {"Kopi": 7000, "Jahe": 6000})


async def test_a_column_that_most_rows_fill_is_no_remark(lists):
    report = await update(lists, "Nama,Harga,Merek,Ket\nTeh,5000,Poci,manis\nKopi,7000,Api,pahit")

    assert (report.created, report.update.questions) == (2, [])


@pytest.mark.parametrize(
    "text",
    [
        "Halo\n*HARGA {day}*\nMelon 17.000/kg\n*BUAH*\nPir 9.000\n*PO {date} JAN*\nDuku 8.000",
        "Nama,Harga,Satuan\nMelon,17000,kg\nBUAH,,\nPir,9000,\nPO {date} JAN,,\nDuku,8000,",
    ],
)
async def test_a_heading_that_is_no_title_or_category_costs_one_answer(lists, text):
    await update(lists, "*HARGA SENIN*\nMelon 16.000/kg\n*BUAH*\nPir 9.000")
    tuesday = text.format(day="SELASA", date=6)
    asked = await update(lists, tuesday)
    assert [question.text for question in asked.update.questions] == ["PO 6 JAN"]
    assert "Duku" not in await offered(lists)

    await update(lists, tuesday, answers=answering(asked, Answer.SOLD_OUT))
    later = await update(lists, text.format(day="RABU", date=7))

    assert answering(later, None) == {}
    assert await offered(lists) == {"Melon": 17_000, "Pir": 9000}


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("Kosong: salak, nanas", {"Teh Kecil", "Teh Jumbo"}),
        ("Kosong: salak, nanas\nTeh Kecil 4rb", {"Teh Kecil", "Teh Jumbo"}),
        ("Salak 8rb\nnanas & teh habis", {"Salak"}),
        ("Teh Kecil 4rb\nTeh (habis)", {"Salak", "Nanas", "Teh Kecil"}),
        ("Nama,Harga\nSalak,8000\nTeh,habis", {"Salak", "Nanas"}),
    ],
)
async def test_one_mark_sells_out_all_that_its_line_names(lists, text, left):
    await update(
        lists, "Nama,Varian,Harga\nSalak,,8000\nNanas,,9000\nTeh,Kecil,4000\nTeh,Jumbo,6000"
    )

    report = await update(lists, text)

    assert (report.faults, report.update.questions) == ([], [])
    assert set(await offered(lists)) == left


async def test_a_list_in_thousands_is_multiplied_at_once(lists):
    title = "*HARGA TANGGAL 5*\n"
    await update(lists, "Tomat 16.000/kg")
    text = f"{title}tomat 17,5/kg\ncabe 42,5/kg\nbayam 5\nberas 5 kg 70\npare 6 (kosong)"

    asked = await update(lists, text)
    assert [(offer.code, offer.count) for offer in asked.repairs] == [("price_in_thousands", 5)]
    assert await offered(lists) == {}

    await update(lists, text, repairs=(Repair.PRICE_IN_THOUSANDS,))
    prices = {"Tomat": 17_500, "cabe": 42_500, "bayam": 5000, "beras 5 kg": 70_000}
    assert await offered(lists) == prices


async def test_a_list_warns_of_a_running_sale_and_an_archived_product(lists):
    await update(lists, "Nama,Harga,Harga Promo\nTeh,5000,4000\nKopi,7000,")
    async with lists.editing("KOPI") as (product, _):
        product.retire(at=NOW)

    report = await update(lists, "Teh 6rb\nKopi 7rb")

    warnings = {warning.code: warning.rows for warning in report.warnings}
    assert warnings == {"sale_running": [1], "still_off_sale": [2]}


async def test_no_answer_sells_a_line_without_its_thousands_at_the_old_price(lists):
    await update(lists, "Pare 6.000\nMelon 16.000\nDuku 9.000")
    answers = {"note:pare": Answer.ON_SALE, "note:duku": Answer.ON_SALE}

    report = await update(lists, "Melon 16.000\nPare Rp135\nDuku", answers=answers)

    assert [question.key for question in report.update.questions] == ["note:duku"]
    assert await offered(lists) == {"Melon": 16_000, "Duku": 9000}


async def test_a_row_that_is_sold_out_anyway_asks_nothing(lists):
    line = "Kosong: bayam"
    await update(lists, "*SAYUR*\nBayam 4rb\nTomat 9rb\n*SEMBAKO*\nGula 17.500")

    report = await update(lists, f"*SAYUR*\nTomat 9rb\n*SEMBAKO*\nGula 17.500\n{line}")

    assert (report.update.questions, report.update.unclear_prices) == ([], {})
    assert changes(report) == {"sold_out": ["Bayam"]}


async def answer(lists, text, *pairs):
    return await lists.report(text, options=with_answers(ImportOptions(), pairs))


def prices_asked(report):
    return {asked.key: asked.waits for asked in report.questions if asked.key.startswith("price:")}


def unused_answers(report):
    return [warning.detail for warning in report.warnings if warning.code == "answer_not_used"]


async def test_each_new_line_without_a_clear_price_can_be_answered(lists):
    text = (
        "Kopi 2000\nTeh 3000\nSawi 4-5rb/ikat\nSawi 20-24rb/kg\nBeras 5 kg Rp60.000 - Rp65.000\n"
        "Pare Rp135\nTahu\nSalak habis"
    )
    prices = {"SAWI:3": 4500, "SAWI:4": 22_000, "BERAS-5-KG": 62_000, "PARE": 6000, "TAHU": 1000}

    asked = await answer(lists, text)
    assert prices_asked(asked) == {f"price:{key}": key != "TAHU" for key in prices}

    for _ in range(2):
        report = await answer(lists, text, *(f"price:{key}={each}" for key, each in prices.items()))
        assert unused_answers(report) == []
        assert sorted((await offered(lists)).values()) == sorted([2000, 3000, *prices.values()])
    assert (await offered(lists)).keys() >= {"Sawi ikat", "Sawi kg", "Beras 5 kg", "Pare", "Tahu"}


async def test_a_new_line_with_an_answered_price_still_asks_about_its_twin_and_mark(lists):
    await update(lists, "Kopi 2000\nCabai Rawit 40.000")
    text = "Kopi 2000\nCabe Rawit 40-45rb\nDuku 8-9rb besok"

    report = await answer(lists, text, "price:CABE-RAWIT=42000", "price:DUKU=8500")

    waiting = [asked.key for asked in report.questions if asked.waits]
    assert waiting == ["name:caberawit:CABAI-RAWIT", "note:besok"]
    assert await offered(lists) == {"Kopi": 2000, "Cabai Rawit": 40_000}


async def test_an_answer_that_matches_no_question_is_reported(lists):
    keys = ["price:KANGKUNK", "price:KOPI", "note:❌", "name:a:B", "repair:long_text"]
    keys += ["doubtful_prices"]
    pairs = map("=".join, zip(keys, ["4500", "3000", "sold_out", "new", "no", "yes"], strict=True))

    report = await answer(lists, "Kangkung 4-5rb\nKopi 2000", *pairs)

    assert [detail.split("'")[1] for detail in unused_answers(report)] == keys
    assert await offered(lists) == {"Kopi": 2000}
    with pytest.raises(BadImportOption):
        await answer(lists, "Kangkung 4-5rb\nKopi 2000", "price:KANGKUNG=4500.50")


async def test_a_longer_name_does_not_take_the_price_of_the_shops_product(lists):
    await update(lists, "Kopi 2000\nBayam 4000")
    text = "Kopi 2000\nBayam 4-5rb\nBayam Merah 7-8rb\nAqua 1500 ml 5-6rb"

    asked = await answer(lists, text, "price:BAYAM=4500")

    waiting = [key for key, waits in prices_asked(asked).items() if waits]
    assert waiting == ["price:BAYAM-MERAH", "price:AQUA-1500-ML"]

    await answer(
        lists, text, "price:BAYAM=4500", "price:BAYAM-MERAH=7500", "name:bayammerah:BAYAM=new"
    )
    assert await offered(lists) == {"Kopi": 2000, "Bayam": 4500, "Bayam Merah": 7500}
