"""Repairs of a catalogue file: each is offered by cause, and made only if it is accepted."""

import pytest

from commerce_agent.application.services.imports.options import Repair
from tests.support.commerce.import_files import products


def repaired(text, **options):
    parsed = products(text, repairs=tuple(Repair), **options)
    assert parsed.faults == []
    assert offers(parsed) == offers(products(text, **options))
    return parsed


def offers(parsed):
    return {offer.code: offer.rows for offer in parsed.report.repairs}


def column(header, cells):
    return "\n".join((f"Kode;{header}", *(f"K{n};{cell}" for n, cell in enumerate(cells))))


@pytest.mark.parametrize(
    ("cells", "prices", "offered"),
    [
        (["3862.5", "4000"], [3863, 4000], {"price_fraction": [2]}),
        (["18", "12.5", "250"], [18_000, 12_500, 250_000], {"price_in_thousands": [2, 3, 4]}),
        (
            ["962.5", "500", "1", "4000", "5000", "6000"],
            [963, 500, None, 4000, 5000, 6000],
            {"price_fraction": [2], "small_price": [3], "missing_price": [4]},
        ),
        (["4000", "tanya", "#N/A", "-5"], [4000, None, None, None], {"missing_price": [3, 4, 5]}),
        (["250", "150"], [250_000, 150_000], {"price_in_thousands": [2, 3]}),
    ],
)
def test_prices(cells, prices, offered):
    parsed = repaired(column("Harga", cells))
    assert (parsed.values("price"), offers(parsed)) == (prices, offered)


def test_prices_in_another_currency_get_no_remedy():
    shopify = products("Handle,Title,Variant Price\na,A,19.99\nb,B,119.99", repairs=tuple(Repair))
    assert (shopify.values("price"), offers(shopify)) == ([], {})
    assert offers(products(column("Harga", ["4000", "$5", "4000 - 5000"]))) == {}


def test_stock():
    parsed = repaired(column("Stok", ["7", "-3", "2,5", "12 box", "ada", "8991234567890", "3-"]))
    assert parsed.values("on_hand") == [7, 0, 2, 12, None, None, 0]
    assert offers(parsed) == {
        "negative_stock": [3, 8],
        "stock_fraction": [4, 5],
        "unreadable_stock": [6, 7],
    }


def test_only_the_accepted_repair_is_made():
    text = "Kode,Harga,Stok\nA,3862.5,1\nB,4000,-1"
    assert products(text).faults == [(2, "bad_cell"), (3, "bad_cell")]
    assert products(text, repairs=(Repair.PRICE_FRACTION,)).faults == [(3, "bad_cell")]


def test_repaired_codes_differ_and_do_not_depend_on_the_order_of_rows():
    codes = ["BK 014", "A 1", "A+1", "A-1", "???", "8.99E+12", "8.99E+12", "0", "0", "x" * 70]
    rows = [f"{code},Barang {n},4000" for n, code in enumerate(codes)]
    parsed = repaired("\n".join(("Kode,Nama,Harga", *rows)))
    backwards = repaired("\n".join(("Kode,Nama,Harga", *reversed(rows))))

    skus = parsed.values("sku")
    assert (skus[0], skus[3], skus[5], skus[8]) == ("BK-014", "A-1", "BARANG-5", "0-BARANG-8")
    assert (len(set(skus)), max(map(len, skus))) == (10, 64)
    assert backwards.values("sku") == skus[::-1]
    assert offers(parsed) == {
        "bad_code": [2, 3, 4, 6, 11],
        "missing_code": [7, 8],
        "shared_code": [9, 10],
    }


@pytest.mark.parametrize("header", ["Xyz", ""])
@pytest.mark.parametrize(
    ("codes", "skus"),
    [
        (["", "", ""], ["MI.PEDAS", "MI.SOTO", "TEH"]),
        (["M", "M", "T"], ["M.PEDAS", "M.SOTO", "T"]),
        (["M1", "M2", "T"], ["M1", "M2", "T"]),
    ],
)
def test_the_column_that_tells_rows_apart_is_found_by_its_cells(header, codes, skus):
    rows = (
        "1,{},8990001,Mi,2026-01-02,R1,PEDAS,110000,118000\n"
        "2,{},8990002,Mi,2026-01-03,R1,SOTO,3000,3500\n"
        "3,{},8990003,Teh,2026-01-04,R2,SOTO,3500,4000"
    ).format(*codes)
    parsed = repaired(f"No,Kode,Barcode,Nama,Masuk,Rak,{header},Grosir,Harga\n{rows}")
    assert (parsed.values("sku"), parsed.values("variant")) == (skus, ["PEDAS", "SOTO", None])
    [offer] = parsed.report.repairs
    assert (offer.column, offer.before) == (header or "#7", "Mi: PEDAS, SOTO")


def test_only_a_row_that_equals_an_earlier_one_is_skipped():
    rows = "A,Teh,4000,5\nA,Teh,4000,5\nA,Teh,4000,2\nB,Teh,4500,1\n,Kopi,5000,1\n,kopi,6000,1"
    parsed = repaired(f"Kode,Nama,Harga,Stok\n{rows}")
    assert [row.number for row in parsed.rows] == [2, 4, 5, 6, 7]
    assert offers(parsed) == {"duplicate_row": [3]}


def test_long_texts_are_cut_and_cleaned():
    name = "Gamis " * 40
    parsed = repaired(f"Nama,Harga,Deskripsi\n{name}A,4000,a\x0bb\n{name}B,5000,")
    assert list(map(len, parsed.values("name"))) == [200, 200]
    assert parsed.values("description") == ["a\nb", None]


@pytest.mark.parametrize(
    ("header", "read"),
    [
        ("Harga,Harga Promo", (9000, 7000)),
        ("Regular price,Sale price", (9000, 7000)),
        ("Cost price,Sale price", (7000, None)),
    ],
)
def test_a_sale_price_is_read_beside_a_regular_one(header, read):
    assert products(f"Nama,{header}\nTeh,9000,7000").values("price", "sale_price") == [read]
