"""Units: exact conversions, and the one way to write and read a quantity."""

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from commerce_agent.domain.value_objects.catalogue.units import (
    NO_UNIT,
    BadUnit,
    PriceNotInSteps,
    QuantityNotInSteps,
    Unit,
    UnreadableQuantity,
    offered_steps,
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


def test_no_quantity_or_price_is_rounded():
    with pytest.raises(QuantityNotInSteps, match=r"0\.3 kg or 0\.35 kg"):
        KG.to_steps(Decimal("0.33"))
    with pytest.raises(QuantityNotInSteps, match="whole numbers"):
        NO_UNIT.to_steps(Decimal("1.5"))
    with pytest.raises(PriceNotInSteps, match=r"Rp28\.040 or Rp28\.060"):
        KG.step_price(Money(28_050, "IDR"))


def test_only_steps_with_a_whole_price_are_offered():
    assert offered_steps(Money(28_000, "IDR"), Money(27_250, "IDR")) == (2, 10)


@pytest.mark.parametrize("unit", [Unit("kg", 3), Unit("kg", 0), Unit(" ", 4)])
def test_steps_need_a_name_and_exact_decimals(unit):
    with pytest.raises(BadUnit):
        unit.validated()


@pytest.mark.parametrize(("language", "text"), [("id", "1.200,5 kg"), ("en", "1,200.5 kg")])
def test_a_grouped_quantity_has_the_languages_separators(language, text):
    assert Unit("kg", 20).format(24_010, language, grouped=True) == text
