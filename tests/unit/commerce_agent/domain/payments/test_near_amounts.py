"""The range of money that settles what is due."""

import pytest

from commerce_agent.domain.services.payments.near_amounts import divide, near_range, near_sum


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
