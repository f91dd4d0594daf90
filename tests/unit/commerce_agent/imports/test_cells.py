"""Parsing spreadsheet cells as people and Excel write them."""

from decimal import Decimal

import pytest

from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    html_to_text,
    read_boolean,
    read_code,
    read_count,
    read_money,
)
from shared.kernel.money import Money


@pytest.mark.parametrize(
    ("cell", "amount"),
    [
        ("50000", 50_000),
        ("Rp 50.000", 50_000),
        ("Rp50.000,-", 50_000),
        ("Rp. 1.250.000", 1_250_000),
        ("IDR 50,000", 50_000),
        ("50,000", 50_000),
        ("50,000.00", 50_000),
        ("1.234,00", 1_234),
        ("50\u00a0000", 50_000),
        ("50000.0", 50_000),
        (Decimal("50000.0"), 50_000),
        (Decimal("5E+4"), 50_000),
    ],
)
def test_rupiah_are_read_as_they_are_written(cell: Cell, amount: int) -> None:
    assert read_money(cell, "IDR") == Money(amount, "IDR")


@pytest.mark.parametrize(
    ("cell", "cents"),
    [("1.234,50", 123_450), ("$12.50", 1_250), ("1,234", 123_400), (Decimal("12.345"), None)],
)
def test_other_money_keeps_its_cents(cell: Cell, cents: int | None) -> None:
    if cents is None:
        with pytest.raises(BadCell):
            read_money(cell, "USD")
    else:
        assert read_money(cell, "USD") == Money(cents, "USD")


@pytest.mark.parametrize(
    "cell",
    ["", "gratis", "50rb?", "$50", "1.234,50", "-50.000", "=1+1", "#REF!", "50.000 60.000", "1e5"],
)
def test_invalid_price_is_refused(cell: str) -> None:
    with pytest.raises(BadCell):
        read_money(cell, "IDR")


def test_every_digit_of_a_code_counts() -> None:
    assert read_code("00123") == "00123"
    assert read_code(Decimal("123.0")) == "123"
    assert read_code("KB-1E3") == "KB-1E3"
    with pytest.raises(BadCell, match="format the column as text"):
        read_code("8,99123E+12")


def test_counts_are_whole() -> None:
    assert [read_count(cell) for cell in ("12", "1.000", Decimal("7.0"))] == [12, 1000, 7]
    with pytest.raises(BadCell):
        read_count("1,5")


def test_yes_is_said_in_two_languages() -> None:
    assert [read_boolean(cell) for cell in ("Ya", "yes", "TRUE", True, Decimal(1))] == [True] * 5
    assert [read_boolean(cell) for cell in ("tidak", "No", "0", False)] == [False] * 4
    with pytest.raises(BadCell):
        read_boolean("mungkin")


@pytest.mark.parametrize("html", ["Kaos<br>{}", "<p>Kaos</p><!-- <b>x</b> --><p>{}</p>"])
@pytest.mark.parametrize("text", ["Ukuran S<M<L, cuci dingin", "Awas <! panas", "a </ b"])
def test_a_description_keeps_the_text_after_a_sign_that_opens_no_tag(html, text):
    assert html_to_text(html.format(text)) == f"Kaos\n{text}"


def test_a_sign_inside_an_attribute_leaves_its_tag_a_tag():
    assert html_to_text('<p>Kaos <img alt="<3" src="a.png"> katun</p>') == "Kaos katun"
