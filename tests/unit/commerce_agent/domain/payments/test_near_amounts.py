"""The range of money that settles what is due."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.payments.near_amounts import (
    accept_near,
    divide,
    near_range,
    near_recorded,
    near_sum,
    settles_as_earlier,
    settles_in_full,
    undo_rounding,
)
from commerce_agent.domain.value_objects.orders.terms import EarlierTotal
from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.commerce.entities import AT, placed, rp, sent_cod

TRANSFER = ManualMethod.BANK_TRANSFER
CASH = ManualMethod.CASH


@pytest.mark.parametrize(
    ("due", "code", "currency", "bounds"),
    [
        (112_394, 394, "IDR", (112_000, 113_000)),
        (113_274, 774, "IDR", (112_500, 114_000)),
        (112_500, 0, "IDR", (112_500, 113_000)),
        (112_000, 0, "IDR", (112_000, 112_000)),
        (200, 394, "IDR", (1, 1_000)),
        (1_287, 37, "USD", (1_250, 1_300)),
    ],
)
def test_a_range_runs_from_the_price_to_the_next_round_amount(due, code, currency, bounds):
    near = near_range(due, code, currency)

    assert (near.low, near.high) == bounds


def test_many_orders_lack_all_codes_but_are_rounded_up_once():
    ranges = [near_range(10_610, 110, "IDR")] * 10
    whole = near_sum(ranges)
    assert (whole.low, whole.high) == (105_000, 107_000)

    for amount in range(whole.low, whole.high + 1):
        parts = divide(amount, ranges)
        assert sum(parts) == amount
        assert all(part in ranges[0] for part in parts)


@pytest.mark.parametrize(
    ("method", "amount", "total"),
    [
        (TRANSFER, 112_000, 112_000),
        (TRANSFER, 113_000, 113_000),
        (TRANSFER, 111_999, 112_394),
        (TRANSFER, 113_001, 112_394),
        (CASH, 112_000, 112_000),
        (CASH, 113_000, 112_394),
    ],
)
def test_a_near_amount_becomes_the_total_but_too_much_cash_is_change(method, amount, total):
    order = placed(112_000, code=394)

    accept_near([(order, None)], amount, method)

    assert order.total == rp(total)


def test_a_deposits_difference_goes_to_the_balance():
    order = replace(placed(112_000, code=394), deposit=50_394)

    assert accept_near([(order, None)], 50_000, TRANSFER) == [(order, rp(50_000))]
    assert order.total == rp(112_394)


def test_a_courier_collects_the_exact_amount():
    assert settles_in_full([placed(112_500)], 113_000, TRANSFER)
    assert not settles_in_full([sent_cod(112_500)], 113_000, TRANSFER)


def test_an_order_that_loses_its_money_asks_for_the_coded_total_again():
    order = placed(112_000, code=394)
    accept_near([(order, None)], 112_000, TRANSFER)

    undo_rounding(order)

    assert order.total == rp(112_394)


def test_correcting_a_part_payment_does_not_complete_the_sale():
    order = placed(112_800)
    order.receive(112_500, at=AT)

    near = near_recorded(order, 112_500)

    assert (near.low, near.high) == (112_500, 112_799)


@pytest.mark.parametrize(
    ("earlier", "method", "settles"),
    [(50_600, TRANSFER, True), (50_600, CASH, False), (49_400, CASH, True), (51_000, None, False)],
)
def test_an_earlier_total_settles_only_within_a_rounding(earlier, method, settles):
    order = placed(50_000)
    order.terms = replace(order.terms, earlier_totals=(EarlierTotal(earlier),))

    assert settles_as_earlier(order, earlier, method) is settles
    assert not settles_as_earlier(order, 49_200, method)
