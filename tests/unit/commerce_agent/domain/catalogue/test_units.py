"""Units: exact conversions, and the one way to write and read a quantity."""

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from commerce_agent.domain.value_objects.catalogue.units import (
    NO_UNIT,
    BadUnit,
    QuantityNotInSteps,
    Unit,
    UnreadableQuantity,
    parse_quantity,
)
from shared.kernel.money import Money

KG = Unit("kg", 20)


def test_a_quantity_is_written_in_whole_units():
    assert NO_UNIT.format(1200, "id") == "1200"
    assert Unit("dus").format(2, "id") == "2 dus"
    assert [KG.format(steps, "id") for steps in (5, 30, 2000)] == ["0,25 kg", "1,5 kg", "100 kg"]
    assert KG.format(5, "en") == "0.25 kg"
    assert KG.format_price(Money(1400, "IDR"), "id") == "Rp28.000/kg"


@given(st.integers(0, 10**9), st.sampled_from([1, 4, 8, 20, 1000]), st.sampled_from(["id", "en"]))
def test_a_written_quantity_reads_back_the_same(steps, per_unit, language):
    unit = Unit("kg", per_unit)
    assert unit.to_steps(parse_quantity(unit.number(steps, language), language)) == steps


@pytest.mark.parametrize("text", ["1,5", "1.5", " 1½", "1 ½", "1 1/2", "3/2", "1,500"])
def test_fractions_are_read_as_people_type_them(text):
    assert parse_quantity(text) == Decimal("1.5")


@pytest.mark.parametrize("text", ["", "1.500", "-1", "1/0", "1e3", "NaN", "1,2,3"])
def test_an_unclear_quantity_is_refused(text):
    with pytest.raises(UnreadableQuantity):
        parse_quantity(text)


def test_a_quantity_that_may_have_thousands_is_asked_about():
    with pytest.raises(UnreadableQuantity, match=r"1\.238 can mean 1238 or 1,238"):
        parse_quantity("1.238")


def test_the_step_limits_only_what_a_customer_asks_for():
    quarters = Unit("kg", 20, order_steps=4)

    assert quarters.ordered_steps(0.75) == 15
    with pytest.raises(QuantityNotInSteps, match=r"0\.25 kg or 0\.5 kg"):
        quarters.ordered_steps(0.3)
    with pytest.raises(QuantityNotInSteps, match="whole numbers"):
        Unit("kg").ordered_steps(1.5)
    for unit in (quarters, Unit("kg"), Unit("yard", 1, order_steps=2)):
        assert unit.to_units(unit.to_steps(1.238)) == Decimal("1.238")


@pytest.mark.parametrize(
    ("unit", "units", "cause"),
    [(Unit("dus"), 1.5, "whole numbers"), (KG, 1.2385, "three decimals")],
)
def test_staff_record_no_part_of_a_piece_or_of_a_gram(unit, units, cause):
    with pytest.raises(QuantityNotInSteps, match=cause):
        unit.to_steps(units)


@pytest.mark.parametrize("steps", [1, 8, 20, 1000])
def test_any_price_of_a_whole_unit_reads_back_the_same(steps):
    unit = Unit("kg", steps)
    price = Money(27_333, "IDR")

    assert unit.whole_price(unit.step_price(price)) == price


def test_a_whole_price_of_a_step_is_money():
    assert repr(KG.step_price(Money(28_000, "IDR"))) == "Money(amount=1400, currency='IDR')"


@pytest.mark.parametrize("unit", [Unit("kg", 3), Unit("kg", 0), Unit(" ", 4), Unit("kg", 1, 3)])
def test_steps_need_a_name_and_exact_decimals(unit):
    with pytest.raises(BadUnit):
        unit.validated()


@pytest.mark.parametrize(("language", "text"), [("id", "1.200,5 kg"), ("en", "1,200.5 kg")])
def test_a_grouped_quantity_has_the_languages_separators(language, text):
    assert Unit("kg", 20).format(24_010, language, grouped=True) == text
