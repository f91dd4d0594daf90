"""Goods keep their identity between lists, and a sign is judged against its list."""

import itertools
import random
from io import BytesIO

import pytest
import pytest_asyncio

from commerce_agent.application.services.imports.options import ImportOptions, Repair
from commerce_agent.domain.services.imports.updates import Answer
from tests.support.commerce.lists import new_lists

MONDAY = """\
No,Nomor Part,Nama,Stok,Harga
1,40530KV900,Rantai Set,3,280000
2,40530KW610,Rantai Set,2,250000
3,12190KA902,Paking Blok,5,8000
4,12190KB871,Paking Blok,7,8000
5,34900KC115,Lampu Depan,6,35000
"""


@pytest_asyncio.fixture(loop_scope="session")
async def lists(sql_shop, database):
    return await new_lists(sql_shop, database)


async def update(lists, text, **options):
    """Import as the console does after **Repair all**."""
    return await lists.report(text, options=ImportOptions(repairs=tuple(Repair), **options))


async def shelf(lists):
    variants = await lists.sheets.variants(lists.tenant.id)
    return {each.row.sku: (each.name.text, each.row.whole_price.amount) for each in variants}


def asked(report):
    return [each.text for each in report.update.questions if each.answer is Answer.OPEN]


def faults(report):
    return [(fault.row, fault.code) for fault in report.faults]


@pytest.mark.quick
async def test_namesakes_are_told_apart_by_their_codes_without_a_repair(lists):
    report = await lists.report(MONDAY)

    assert (report.faults, report.repairs) == ([], [])
    assert await shelf(lists) == {
        "40530KV900": ("Rantai Set (40530KV900)", 280_000),
        "40530KW610": ("Rantai Set (40530KW610)", 250_000),
        "12190KA902": ("Paking Blok (12190KA902)", 8_000),
        "12190KB871": ("Paking Blok (12190KB871)", 8_000),
        "34900KC115": ("Lampu Depan", 35_000),
    }


@pytest.mark.parametrize(
    "seed", [*range(3), *(pytest.param(each, marks=pytest.mark.whole) for each in range(3, 12))]
)
async def test_no_price_or_stock_moves_when_rows_are_shuffled_deleted_and_added(lists, seed):
    dice = random.Random(seed)
    has_codes = seed % 3 != 0
    codes = iter(dice.sample(range(10**7, 10**8), 100))
    prices = iter(dice.sample(range(10_000, 900_000, 500), 100))

    def new_rows(count):
        names = dice.choices(["Busi", "Rantai Set", "Paking Blok", "Kabel Gas", "Spion"], k=count)
        prefix = "" if seed % 2 else "KV"
        return [
            (f"{prefix}{next(codes)}", name, dice.randint(1, 50), next(prices)) for name in names
        ]

    async def take(rows):
        lines = [(number, *row[not has_codes :]) for number, row in enumerate(rows, 1)]
        header = ("No", "Onderdil", "Nama", "Stok", "Harga")
        header = header if has_codes else (header[0], *header[2:])
        await update(lists, "\n".join(",".join(map(str, line)) for line in (header, *lines)))
        variants = await lists.sheets.variants(lists.tenant.id)
        return {each.row.sku: (each.row.on_hand, each.row.price.amount) for each in variants}

    first = new_rows(dice.randint(2, 10))
    second = dice.sample(first, dice.randint(1, len(first))) + new_rows(dice.randint(0, 4))
    dice.shuffle(second)
    before, after = await take(first), await take(second)

    if has_codes:
        assert after == {code: (stock, price) for code, _, stock, price in first + second}
    else:  # a name that stands alone in both lists is the same goods
        names = [name for _, name, _, _ in second]
        alone = {name.upper().replace(" ", "-") for name in names if names.count(name) == 1}
        assert all(after[sku] == figures for sku, figures in before.items() if sku not in alone)
        assert after.keys() - before.keys() <= alone


@pytest.mark.parametrize(
    "notice",
    [
        "Item;Harga\n40530kw610;260000\n77770ZZ111;9000",
        "40530KW610 260.000\n77770ZZ111 9.000",
        "Rantai 40530KW610 260rb",
    ],
)
async def test_a_later_list_finds_a_product_by_its_code(lists, notice):
    await update(lists, MONDAY)
    before = await shelf(lists)

    report = await update(lists, notice)

    assert asked(report) == []
    assert await shelf(lists) == before | {"40530KW610": ("Rantai Set (40530KW610)", 260_000)}


async def test_codes_of_digits_never_become_names(lists):
    await update(lists, "Nomor Part,Nama,Harga\n9820031001,Busi,25000\n9820041500,Aki,90000")

    report = await update(lists, "9820031001 26.000\n9820031002 9.000")

    assert (asked(report), [code for _, code in faults(report)]) == ([], ["missing_cell"])
    assert await shelf(lists) == {"9820031001": ("Busi", 26_000), "9820041500": ("Aki", 90_000)}


@pytest.mark.parametrize(
    "cells",
    [
        ("1", "2", "3"),
        ("1001", "1002", "1003"),
        ("0003", "0001", "0002"),
        ("P-001", "P-002", "P-003"),
        ("A-01", "A-02", "B-01"),
        ("Rp21.000", "Rp80.000", "Rp6.000"),
        ("12/2027", "11/2027", "01/2028"),
        ("21377", "80411", "6123"),
        ("2027-01-02", "2027-01-05", "2027-02-07"),
        ("250ml", "500ml", "750ml"),
        ("busi1.jpg", "aki2.jpg", "oli3.jpg"),
    ],
)
async def test_row_numbers_amounts_dates_and_sizes_are_no_codes(lists, cells):
    rows = zip(cells, ("Busi,25000", "Aki,90000", "Oli,8000"), strict=True)
    await update(lists, "Lain,Nama,Harga\n" + "\n".join(map(",".join, rows)))

    assert (await shelf(lists)).keys() == {"BUSI", "AKI", "OLI"}


@pytest.mark.parametrize("second", ["Busi", "Spion"])
async def test_codes_that_were_given_out_anew_move_no_price(lists, second):
    await update(lists, "Rak,Nama,Harga\nA-01,Busi,25000\nC-07,Aki,90000")
    before = await shelf(lists)

    report = await update(lists, f"Rak,Nama,Harga\nA-01,Oli,8000\nC-07,{second},25000")

    assert faults(report) == [(2, "row_waits"), (3, "row_waits")]
    assert await shelf(lists) == before


async def test_a_product_that_came_in_without_its_code_is_still_found(lists):
    numbered = "Rantai Set,3,280000\nRantai Set (2),2,250000\nLampu Depan,6,35000"
    await lists.report(f"Nama,Stok,Harga\n{numbered}")
    before = await shelf(lists)

    await update(lists, MONDAY.replace("35000", "36000").replace("280000", "290000"))

    after = await shelf(lists)
    assert {sku: after[sku] for sku in before} == before | {"LAMPU-DEPAN": ("Lampu Depan", 36_000)}
    assert "34900KC115" not in after
    await update(lists, "34900KC115 37.000")
    assert (await shelf(lists))["LAMPU-DEPAN"] == ("Lampu Depan", 37_000)


@pytest.mark.parametrize(
    ("answer", "skus"), [("same", {"LP-01"}), ("new", {"LP-01", "34900KC115"})]
)
async def test_a_suppliers_code_for_a_name_with_her_own_sku_is_asked_about(lists, answer, skus):
    await update(lists, "Kode,Nama,Harga\nLP-01,Lampu Depan,30000")
    text = "Nomor Part,Nama,Harga\n34900KC115,Lampu Depan,35000"
    [question] = (await update(lists, text)).update.questions

    await update(lists, text, answers={question.key: Answer(answer)})

    after = await shelf(lists)
    assert (after.keys(), after["LP-01"][1]) == (skus, 35_000 if answer == "same" else 30_000)


async def test_the_longest_of_several_codes_is_taken(lists):
    await update(
        lists, "Rak,EAN,Nama,Harga\nA-07,8991234567001,Teh,4000\nC-03,089686010947,Teh,6500"
    )

    assert (await shelf(lists)).keys() == {"8991234567001", "089686010947"}


async def test_a_name_that_several_products_share_needs_its_code(lists):
    await update(lists, MONDAY)
    report = await update(lists, "Rantai Set 100rb")

    assert (asked(report), faults(report)) == ([], [(1, "row_waits")])


@pytest.mark.parametrize(("header", "questions"), [("Merek", []), ("Ket", ["Ket: …"])])
async def test_a_column_of_many_kinds_is_no_remark(lists, header, questions):
    cells = ["Aqua", "Sosro", "Indomie", "Bango", "Sasa", "Rinso", *[""] * 8]
    rows = (f"Barang {chr(65 + number)},5000,{cell}" for number, cell in enumerate(cells))

    assert asked(await update(lists, "\n".join([f"Nama,Harga,{header}", *rows]))) == questions


async def test_part_numbers_that_could_be_landlines_identify_goods(lists):
    title = "Nomor Part"
    rows = "Busi,60000,0242235666\nKampas,15000,0242236544\nFilter,8000,0241235755"
    await update(lists, f"Nama,Harga,{title}\n{rows}")

    assert (await shelf(lists)).keys() == {"0242235666", "0242236544", "0241235755"}


@pytest.mark.parametrize(
    ("title", "prefix"),
    [
        *(("Pemasok", prefix) for prefix in ("08", "628", "08-", "08.", "wa.me/628")),
        ("No HP", "8"),
        ("Telepon", "021-"),
    ],
)
async def test_a_column_of_phones_identifies_no_goods(lists, title, prefix):
    header = f"Nama,Stok,Harga,{title}\n"
    digits = ("1234567890", "1298765432", "5711112222")
    digits = ("5551234", "7654321", "8812345") if prefix == "021-" else digits
    phones = [prefix + rest for rest in digits]
    rows = ["Beras,5,60000", "Gula,7,15000", "Kopi,9,8000"]
    await update(lists, header + "\n".join(map(",".join, zip(rows, phones, strict=True))))
    before = await shelf(lists)
    rows[0] = "Tepung Beras,1,11000"
    await update(lists, header + "\n".join(map(",".join, zip(rows, phones, strict=True))))

    assert before.keys().isdisjoint(phones)
    assert before.items() <= (await shelf(lists)).items()


async def test_a_name_with_brackets_is_found_beside_its_namesakes(lists):
    rows = "Rantai Set,100000,KW610\nRantai Set,120000,KW733\nRantai Set (besar),400000,KX905"
    await update(lists, f"Nama,Harga,Part\n{rows}")
    await update(lists, "Rantai Set (besar) 410rb")

    assert 410_000 in (await shelf(lists))["KX905"]


async def test_a_time_in_an_unused_column_is_no_remark(lists):
    text = "Nama,Harga,createdAt\nAki,5000,2019-08-02 08:08:05\nOli,6000,\nBusi,7000,"

    assert asked(await update(lists, text)) == []


async def test_a_line_that_only_mentions_a_code_is_other_goods(lists):
    await update(lists, MONDAY)
    await update(lists, "Mika Lampu 34900KC115 15rb")

    assert (await shelf(lists))["34900KC115"] == ("Lampu Depan", 35_000)


async def test_a_plain_list_says_that_its_encoding_was_guessed(lists):
    file = BytesIO("Kue José Rp 15000\nTeh Rp 5000".encode("cp1252"))
    report = await lists.sheets.import_file(lists.tenant.id, file)

    assert "encoding_guessed" in [warning.code for warning in report.warnings]


async def test_one_name_under_two_headings_finds_both_products(lists):
    await update(lists, "Cabe Hijau 25rb\nTomat Hijau 10rb")
    await update(lists, "*CABE*\nHijau 30rb\n\n*TOMAT*\nHijau 12rb")

    assert [price for _, price in sorted((await shelf(lists)).values())] == [30_000, 12_000]


@pytest.mark.parametrize(
    "text",
    [
        "Nama,Stok,Harga\nBusi,3,25000\nBusi,3,27000\nAki,1,90000",
        "Nama,Stok,Harga\nBusi,3,25000\nBusi,4,25000\nAki,1,90000",
        "Kode,Nama,Stok,Harga\nB1,Busi,3,25000\nB1,Busi,4,25000\nAKI,Aki,1,90000",
        "No,Nama,Harga\n1.,Busi,25000\n2.,Busi,27000\n3.,Aki,90000",
        "*DAFTAR*\nBusi 25.000\nBusi 27.000\nAki 90.000",
    ],
)
async def test_rows_that_nothing_tells_apart_wait(lists, text):
    report = await update(lists, text)

    assert (faults(report), report.repairs) == ([(2, "row_waits"), (3, "row_waits")], [])
    assert (await shelf(lists)).keys() == {"AKI"}


def priced(*starts, end=""):
    names = itertools.cycle(["Sirsak", "Manggis", "Duku", "Salak", "Nanas", "Melon", "Pir", "Apel"])
    return "\n".join(f"{start}{next(names)} 14.000/kg{end}" for start in starts)


@pytest.mark.parametrize(
    ("text", "questions"),
    [
        (priced(*"****"), []),
        (priced(*"****") + "\nOngkir 10rb", []),
        (priced("", "", "", end=" ✅"), []),
        (priced(*"🥕🍅🥔🌽🥒"), []),
        (priced(*"🥕🍅🥬🥬🥬🥔🌽🥒"), []),
        (priced(*"****") + " ❌", ["❌"]),
        (priced(*"🥕🍅🥔🌽") + " 🔥", ["🔥"]),
        (priced(*"🥕🍅❌🌽🥒"), ["❌"]),
        (priced(*"✅❌✅"), ["✅", "❌"]),
        (priced("", "", "*"), ["*"]),
        (priced(*"❌❌"), ["❌"]),
        (priced("", "", "", "🔥", "🔒"), ["🔥", "🔒"]),
        (priced("", "", end=" (belum ready)"), ["belum ready"]),
        ("Bolu (sold out ya) 35rb\nKlepon 2rb", ["sold out ya"]),
        ("Sarung Tangan (L) Rp12.000\nVitamin C (Redox) Rp35.000", []),
        ("Bolu (po) 35rb\nLapis (belum ready) 40rb\nKlepon 2rb", ["po", "belum ready"]),
    ],
)
async def test_only_a_sign_that_may_mark_a_row_is_asked_about(lists, text, questions):
    report = await update(lists, text)

    assert asked(report) == questions
    assert bool(report.faults) == bool(questions)


async def test_a_mark_that_she_has_explained_holds_on_every_line(lists):
    await update(lists, priced("", "", "❌"), answers={"note:❌": Answer.SOLD_OUT})

    await update(lists, priced(*"❌❌❌"))

    assert not any(each.row.in_stock for each in await lists.sheets.variants(lists.tenant.id))


async def test_a_remark_is_asked_about_only_on_goods_that_the_shop_has(lists):
    await update(lists, "Gulai 25rb\nMemori 8GB 400rb")

    report = await update(lists, "Gulai (besok) 25rb\nMemori 16GB 700rb")

    assert asked(report) == ["besok"]
    assert ("Memori 16GB", 700_000) in (await shelf(lists)).values()


@pytest.mark.parametrize(
    ("line", "offer"),
    [
        ("Memori DDR4 8GB 3200 Rp410.000", [("Memori DDR4 8GB 3200", 410_000)]),
        ("Pulsa 50.000 Rp 51.000", [("Pulsa 50.000", 51_000)]),
        ("Kaos Rp50.000 XL Rp55.000", []),
        ("Kaos 50.000-Rp55.000", []),
        ("Kaos Rp50.000 - 55.000", []),
        ("Kaos Rp50.000 XL 55.000", []),
        ("Papan Ketik Rp130.000 jadi 110rb", []),
        ("Bolu 35rb ongkir Rp5.000", []),
    ],
)
async def test_the_only_amount_with_a_currency_is_the_price(lists, line, offer):
    report = await update(lists, f"Tetikus Rp35.000\n{line}")

    assert asked(report) == []
    assert sorted((await shelf(lists)).values()) == [*offer, ("Tetikus", 35_000)]
