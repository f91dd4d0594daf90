"""Prices and stock are read in the format of their column, and never guessed."""

from decimal import Decimal

import pytest

from commerce_agent.domain.services.imports.number_format import NumberFormat
from tests.support.commerce.import_files import a_workbook, products


def listed(prices, stock=None, **options):
    cells = zip(prices, stock or [""] * len(prices), strict=True)
    rows = (f"S{n};Barang {n};{price};{count}" for n, (price, count) in enumerate(cells))
    return products("\n".join(("sku;nama;harga;stok", *rows)), **options)


@pytest.mark.parametrize(
    ("written", "read"),
    [
        (["18000.000", "4500.000", "500.000"], [18_000, 4_500, 500]),
        (["18000,000", "0,000"], [18_000, 0]),
        (["18.000", "250.000", "1.250.000"], [18_000, 250_000, 1_250_000]),
        (["Rp 50.000", "50,000", "1.234,00", "50000.0"], [50_000, 50_000, 1_234, 50_000]),
        (["15rb", "1,2jt", "5K", "Rp18.000.-"], [15_000, 1_200_000, 5_000, 18_000]),
        (["Rp 12,5 ribu", "1.250 juta", "１８０００"], [12_500, 1_250_000, 18_000]),
        (["16500.000000000004", "89000.00 IDR", "15rb/porsi"], [16_500, 89_000, 15_000]),
    ],
)
def test_rupiah_prices(written, read):
    assert listed(written).values("price") == read


@pytest.mark.parametrize(
    ("written", "read"),
    [
        (["12.500", "9.99"], ["12.50", "9.99"]),
        (["1.250", "9,99"], ["1250", "9.99"]),
        (["$1,250", "15"], ["1250", "15"]),
    ],
)
def test_prices_with_cents(written, read):
    assert listed(written, currency="USD").values("price") == [Decimal(each) for each in read]


@pytest.mark.parametrize(
    ("prices", "stock", "read"),
    [
        (["3500"] * 3, ["24.000", "0.000", "1500.000"], [24, 0, 1500]),
        (["3500"] * 2, ["24,000", "0,000"], [24, 0]),
        (["3500"] * 2, ["1.200", "12"], [1200, 12]),
        (["3.500"] * 2, ["1.200", "2.000"], [1200, 2000]),
        (["3500.00"] * 2, ["24.000", "3.000"], [24, 3]),
        (["3500"] * 2, ["12 pcs", "habis"], [12, 0]),
    ],
)
def test_stock(prices, stock, read):
    assert listed(prices, stock).values("on_hand") == read


@pytest.mark.parametrize(
    "stock",
    [
        ["24.000", "0"],
        ["24.000", "2.0"],
        ["24.000", "1500", "7"],
        ["24.000", "1500.000", "1.000.000"],
    ],
)
def test_stock_that_can_mean_two_things_is_a_fault(stock):
    parsed = listed(["3500"] * len(stock), stock)
    assert parsed.faults == [(2, "ambiguous_number")]
    assert "'24.000' can mean 24 or 24000" in parsed.rows[0].faults[0].detail


def test_stock_that_may_be_decimal_is_not_read_as_thousands():
    assert listed(["3500"] * 3, ["24.000", "3.000", "12"]).values("on_hand") == [12]


def test_a_currency_with_three_decimals_is_read_as_it_is_exported():
    assert listed(["1.250"], currency="KWD").values("price") == [Decimal("1.25")]


def test_prices_that_can_mean_two_things_are_faults():
    assert listed(["18.000", "4500.000"]).faults == [(2, "ambiguous_number")]
    assert listed(["12.500"], currency="USD").faults == [(2, "ambiguous_number")]
    assert listed(["1.500rb"]).faults == [(2, "bad_cell")]


def test_the_callers_format_decides_and_is_enforced():
    point = listed(["3500", "1.234,00"], ["24.000", "1"], number_format=NumberFormat.DECIMAL_POINT)
    assert (point.values("on_hand"), point.faults) == ([24], [(3, "bad_cell")])
    comma = listed(["3500"], ["24.000"], number_format=NumberFormat.DECIMAL_COMMA)
    assert comma.values("on_hand") == [24_000]


def test_thousands_points_typed_into_an_english_excel():
    rows = [["sku", "nama", "harga", "stok"], ["A", "Nasi", 18, 20], ["B", "Lontong", 12.5, 20]]

    def three_decimals(book):
        for cell in ("C2", "C3", "D2"):
            book["Menu"][cell].number_format = "0.000"

    shown = products(a_workbook(three_decimals, Menu=rows))
    assert shown.values("price", "on_hand") == [(18_000, 20), (12_500, 20)]
    assert shown.warnings == {"price_read_as_thousands": [2, 3]}
    assert products(a_workbook(Menu=rows)).faults == [(2, "ambiguous_number"), (3, "bad_cell")]
    rows[2][2] = 250
    assert products(a_workbook(Menu=rows)).values("price") == []


def test_a_price_that_nothing_costs_is_pointed_out():
    assert listed(["18", "750", "5000", "6000", "7000"]).faults == [(2, "ambiguous_number")]
    assert listed(["18", "750", "5000", "6000", "7000"]).values("low_price")[:2] == [True, None]
    assert listed(["500", "5000"]).values("low_price") == [None, None]
