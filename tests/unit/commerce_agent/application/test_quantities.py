"""A model's quantity is converted from the customer's unit, and refused if it misreads hers."""

from types import SimpleNamespace

import pytest

from commerce_agent.application.agent_tools.products.quantities import (
    WrongUnit,
    in_own_unit,
    require_their_quantity,
)
from commerce_agent.domain.value_objects.catalogue.units import Unit

KILO = Unit("kg", 20)
UNITS = {"Telur": KILO, "Daging": KILO, "Bawang": Unit("kg", 4), "Seblak": Unit()}


def taken(words, name, quantity, unit="", *, earlier=""):
    context = SimpleNamespace(customer_text=words, written=f"{earlier}\n{words}".strip())
    quantity = in_own_unit(quantity, unit, UNITS[name], name)
    require_their_quantity(context, quantity, UNITS[name], name)
    return quantity


@pytest.mark.parametrize(
    ("words", "item", "quantity"),
    [
        ("telur 2 ons", ("Telur", 2, "ons"), 0.2),
        ("telur 500 grams", ("Telur", 500, "grams"), 0.5),
        ("telur setengah kilo", ("Telur", 0.5), 0.5),
        ("telur 1, bawang 1 ons", ("Telur", 1, "kg"), 1),
        ("telur 2", ("Telur", 2), 2),
        ("seblak 2 porsi", ("Seblak", 2, "porsi"), 2),
        ("bawang 2kg, daging 5", ("Daging", 5), 5),
        ("bawang 2kg\ndaging 7 3", ("Daging", 3), 3),
        ("bawang 2kg, seblak 2, daging juga", ("Daging", 1), 1),
        ("bawang 50 gram, seblak 5porsi", ("Seblak", 5), 5),
    ],
)
def test_her_quantity_is_taken_in_the_unit_of_the_price(words, item, quantity):
    assert taken(words, *item) == quantity


@pytest.mark.parametrize(
    ("words", "item"),
    [
        ("daging 250 gram", ("Daging", 250)),
        ("daging 250 gram", ("Daging", 250, "kg")),
        ("daging 2 ons", ("Daging", 2)),
        ("daging 2 ons", ("Daging", 2, "kg")),
        ("daging setengah kilo", ("Daging", 1)),
        ("daging setengah kilo", ("Daging", 1, "kg")),
        ("daging 250 grm", ("Daging", 250)),
        ("daging 2 potong", ("Daging", 2, "potong")),
        ("daging 2 meter", ("Daging", 2, "m")),
        ("seblak 50 gram", ("Seblak", 50)),
        ("seblak 50 gram", ("Seblak", 50, "gram")),
        ("seblak 50 gram", ("Seblak", 50, "porsi")),
    ],
)
def test_a_number_that_misreads_her_words_is_refused(words, item):
    with pytest.raises(WrongUnit):
        taken(words, *item)


@pytest.mark.parametrize("line", ["daging 5", "daging 5 kg"])
def test_a_line_of_an_earlier_list_is_no_misreading_of_another_weight(line):
    assert taken("500 gram", "Daging", 5, earlier=f"{line}, bawang") == 5


def test_a_weight_from_an_earlier_message_is_not_taken_for_kilos():
    with pytest.raises(WrongUnit):
        taken("Jl. Braga 10, Bandung", "Daging", 2, earlier="daging 2 ons")
