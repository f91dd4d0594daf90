"""A total that is kept, as a rounding, when weighing changes it by little."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.orders.weighing import (
    find_keep_offer,
    with_kept_discounts,
    without_outdated_rounding,
)
from commerce_agent.domain.services.pricing import price_on
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.pricing import Adjustments, Discount, StaffDiscount
from tests.support.commerce.entities import placed, rp

GRAMS = Unit("kg", 1000)


def a_kilo(price, *, unit=GRAMS, **fields):
    order = placed(price, **fields)
    line = replace(order.lines[0], unit=unit, unit_price=rp(price // 1000), quantity=1000)
    return replace(order, lines=(line,))


def weighed(order, grams):
    lines = (replace(order.lines[0], quantity=grams),)
    return replace(
        order, lines=lines, charges=price_on(order.terms, lines, order.adjustments).charges
    )


@pytest.mark.parametrize(
    ("price", "most_grams"), [(10_000, 1099), (100_000, 1050), (1_000_000, 1010)]
)
def test_a_total_is_kept_within_coins_or_5_percent_and_at_most_rp10000(price, most_grams):
    order = a_kilo(price)

    offer = find_keep_offer(order, weighed(order, most_grams))

    assert offer.total == rp(price)
    assert offer.kept.rounding == price - price * most_grams // 1000
    assert find_keep_offer(order, weighed(order, most_grams + 1)) is None


def test_another_count_of_pieces_is_no_weighing():
    order = a_kilo(100_000, unit=Unit("pcs"))

    assert find_keep_offer(order, weighed(order, 1001)) is None


@pytest.mark.parametrize(
    ("grams", "paid", "is_default"), [(1009, 0, True), (1010, 0, False), (1010, 100_000, True)]
)
def test_more_than_coins_is_kept_unasked_only_once_the_total_is_paid(grams, paid, is_default):
    order = replace(a_kilo(100_000), paid=paid)

    assert find_keep_offer(order, weighed(order, grams)).is_default is is_default


@pytest.mark.parametrize(("grams", "is_earned"), [(950, True), (949, False)])
def test_a_few_grams_less_keep_a_discount(grams, is_earned):
    discount = Discount(amount_off=10_000, min_spend=100_000)
    given = Adjustments(discount=StaffDiscount(discount=discount, reason="promo", actor="Ani"))
    order = a_kilo(100_000, adjustments=given)
    lines = weighed(order, grams).lines

    assert with_kept_discounts(order, lines).discount.discount.is_earned_by(lines) is is_earned


def test_the_rounding_ends_when_its_line_is_weighed_again():
    order = a_kilo(100_000)
    after = weighed(order, 1005)
    terms = replace(order.terms, kept_total=find_keep_offer(order, after).kept)

    assert without_outdated_rounding(terms, after.lines, after.lines).weighing_rounding == -500
    assert without_outdated_rounding(terms, after.lines, order.lines).weighing_rounding == 0
