"""A model's prices count only if they stand in the lines that it cites."""

import pytest

from commerce_agent.application.ports.imports.list_reader import (
    ProposedChoice,
    ProposedGroup,
    ProposedList,
)
from commerce_agent.application.services.imports.reading.columns import FoundColumns
from commerce_agent.application.services.imports.reading.prices import add_proposal, with_omissions
from commerce_agent.application.services.imports.reading.rows import ListProgress, ListStage
from commerce_agent.domain.services.imports.price_lines import ProposedRow


def read(text, *rows, thousands=False, currency="IDR"):
    """Check rows of (name, price, line). Return their prices, and the lines that she is told of."""
    lines = dict(enumerate(text.splitlines(), 1))
    proposed = tuple(ProposedRow(name=name, price=price, line=line) for name, price, line in rows)
    proposal = ProposedList(rows=proposed, thousands=thousands)
    reading = add_proposal(ListProgress(stage=ListStage.ROWS), proposal, currency, lines)
    prices = [row.price and row.price.amount for row in reading.found.rows.values()]
    reading = with_omissions(reading, text, currency)
    skipped = [row.source for row in reading.found.rows.values() if row.is_skipped]
    return prices, [*reading.unused_lines, *skipped]


@pytest.mark.parametrize(
    ("line", "written", "price"),
    [
        ("Soto 15k", "15k", 15_000),
        ("Soto 15 K", "15000", 15_000),
        ("*Soto* @13rb/porsi", "@13rb/porsi", 13_000),
        ("Soto......Rp.15.000,-", "Rp.15.000,-", 15_000),
        ("Soto Rp15,000.00", "15,000.00", 15_000),
        ("Soto 15\u00a0000", "15 000", 15_000),
        ("Soto 15 000 18 000", "18 000", 18_000),
        ("Soto 15.000 18.000 20.000", "18.000", 18_000),
        ("Soto 10000 12000 15000", "12000", 12_000),
        ("Soto,15000,18000,20", "15000", 15_000),
        ("Soto,15000,20", "20000", None),
        ("Soto 12,5", "12,5", 12_500),
        ("Soto sepanci 1,2jt", "1,2jt", 1_200_000),
        ("Soto 15.000", "5.000", None),
        ("Soto 150.000", "150", None),
        ("Soto 15.000", "16.000", None),
        ("Soto 250gr 9.000", "250", None),
        ("Soto 15kg", "15k", None),
        ("Soto 15-20rb", "15-20rb", None),
        ("Soto $15", "$15", None),
        ("Soto", "", None),
    ],
)
def test_a_price_must_stand_in_its_line(line, written, price):
    assert read(line, ("Soto", written, 1))[0] == [price]


@pytest.mark.parametrize("line", [0, 1, 2, 99])
def test_a_neighbours_price_is_refused_whichever_line_is_cited(line):
    result = read("Soto 15k\nRawon 20k", ("Soto", "20k", line), ("Rawon", "20k", 2))

    assert result == ([None, 20_000], ["Soto 15k"])


@pytest.mark.parametrize(
    ("written", "thousands", "prices"),
    [
        ("15 18 120", False, [15_000, 18_000, 120_000]),
        ("150 180 250", True, [150_000, 180_000, 250_000]),
        ("150 500 750", False, [150, 500, 750]),
        ("15 18 500", True, [15_000, 18_000, None]),
        ("15 18 25 1.200 2k", True, [15_000, 18_000, 25_000, None, 2000]),
        ("350 450 1.200", True, [350_000, 450_000, None]),
        ("5k 8.000 15k 500", True, [5000, 8000, 15_000, None]),
        ("15.000 18.000 20", False, [15_000, 18_000, None]),
    ],
)
def test_thousands_are_added_only_where_the_list_agrees(written, thousands, prices):
    rows = [(f"Menu {line}", price, line) for line, price in enumerate(written.split(), 1)]
    text = "\n".join(f"Menu: {price}" for price in written.split())

    assert read(text, *rows, thousands=thousands)[0] == prices


def test_dollars_keep_their_cents_and_gain_no_thousands():
    assert read("Tea $4.50", ("Tea", "$4.50", 1), thousands=True, currency="USD") == ([450], [])


def test_a_forgotten_size_or_line_is_reported_but_no_phone_number():
    text = "1. Kopi 250 ml 15 / 18\n2. Teh 5\n3. Susu isi 2 20\nWA 0812-3456-7890"

    _, unused = read(text, ("Kopi", "15", 1), ("Susu", "20", 3))

    assert unused == ["1. Kopi 250 ml 15 / 18", "2. Teh 5"]


def test_proposed_columns_never_replace_a_known_header():
    columns = FoundColumns({header: ["1"] for header in ("Harga", *"ABCDE")}, {"Harga": "price"})
    proposed = {"Harga": "cost", "A": "price", "B": "name", "C": "name", "D": "x", "Z": "sku"}

    assert columns.mapping(proposed | {"E": "unit_price"}) == {"B": "name"}


def test_sizes_whose_toppings_cost_differently_become_products():
    groups = tuple(
        ProposedGroup(id=size, name="Topping", choices=(ProposedChoice(name="Keju", price=price),))
        for size, price in {"S": "5k", "L": "9k"}.items()
    )
    rows = tuple(
        ProposedRow(name="Pizza", variant=size, price="50k", options=(size,)) for size in "SL"
    )

    reading = add_proposal(
        ListProgress(stage=ListStage.ROWS), ProposedList(rows=rows, groups=groups), "IDR", None
    )

    found = [(row.name, row.groups) for row in reading.found.rows.values()]
    assert found == [("Pizza S", (0,)), ("Pizza L", (1,))]
