"""The answers that are offered for money that is not what is due."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.payments.differences import find_difference
from commerce_agent.domain.services.payments.rounding import is_rounding
from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.commerce.entities import placed, rp

CASH = ManualMethod.CASH
TRANSFER = ManualMethod.BANK_TRANSFER


def offered(orders, came, method, **options):
    """Return the answers as one text, in which the default has a star."""
    difference = find_difference(orders, rp(came), method, **options)
    if difference is None:
        return None
    return " ".join(each + "*" * (each is difference.default) for each in difference.answers)


@pytest.mark.parametrize(("bill", "limit"), [(5_000, 999), (48_000, 2_400), (900_000, 10_000)])
@pytest.mark.parametrize("sign", [1, -1])
def test_a_rounding_is_coins_or_5_percent_and_at_most_rp10000(bill, limit, sign):
    assert is_rounding(sign * limit, bill, "IDR")
    assert not is_rounding(sign * (limit + 1), bill, "IDR")


@pytest.mark.parametrize(
    ("came", "method", "answers"),
    [
        (48_500, CASH, None),
        (49_000, TRANSFER, None),
        (48_000, CASH, "part rounding*"),
        (47_000, TRANSFER, "part* rounding fee"),
        (42_000, TRANSFER, "part* fee waive"),
        (42_000, CASH, "part* waive"),
        (10_000, TRANSFER, "part* waive"),
        (49_000, CASH, "change rounding* keep"),
        (50_000, CASH, "change* rounding keep"),
        (50_000, TRANSFER, "rounding keep*"),
        (70_000, CASH, "change keep*"),
        (100_000, TRANSFER, "keep*"),
    ],
)
def test_the_answers_fit_the_money(came, method, answers):
    assert offered([placed(48_500)], came, method) == answers


def test_a_surplus_goes_to_her_other_debts_first():
    assert offered([placed(40_000)], 60_000, TRANSFER, other_debts=[placed(9_000)]) == "debts* keep"


def test_a_cashier_is_offered_no_lower_bill():
    assert offered([placed(48_500)], 48_000, TRANSFER, may_lower_bill=False) == "part*"


@pytest.mark.parametrize(
    ("came", "answers"), [(20_000, None), (50_000, None), (80_000, "part rounding*")]
)
def test_an_instalment_is_asked_about_only_if_it_leaves_a_rounding(came, answers):
    assert offered([placed(50_500), placed(30_000)], came, CASH, in_turn=True) == answers


@pytest.mark.parametrize(
    ("came", "answers"), [(40_000, "part* waive"), (60_000, None), (99_500, "part rounding*")]
)
def test_a_deposit_is_no_difference(came, answers):
    assert offered([replace(placed(100_000), deposit=50_000)], came, CASH) == answers


def test_a_rounding_does_not_swallow_an_order():
    assert "rounding" not in offered([placed(200_000), placed(3_000)], 199_000, CASH)
