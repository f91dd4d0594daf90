"""How much a deposit is, and when its rest is due."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from tests.support.commerce.entities import AT, a_draft, confirmed

HALF = DepositRule(percent=50)
ALL = DepositRule(percent=100)
NAMED = DepositRule(amount=12_345)


@pytest.mark.parametrize(
    ("rule", "total", "deposit"),
    [
        (HALF, 496_548, 248_000),
        (HALF, 65_000, 33_000),
        (NAMED, 65_000, 12_345),
        (ALL, 65_400, 65_400),
        (DepositRule(percent=10), 3_000, 1_000),
        (HALF, 900, 900),
        (DepositRule(percent=99), 10_800, 10_800),
    ],
)
@pytest.mark.parametrize("whose", ["shop", "product", "staff"])
def test_a_computed_deposit_is_rounded_within_the_total(whose, rule, total, deposit):
    order = a_draft(quantity=1)
    by_staff = rule if whose == "staff" else None
    settings = DepositSettings(rule=rule if whose == "shop" else None, round_to=1000)
    own = {order.lines[0].product_id: rule if whose == "product" else None}
    terms = DepositTerms(settings=settings, product_rules=own)

    assert terms.of(order.lines, total, by_staff) == deposit


@pytest.mark.parametrize(("has_lead_time", "deposit"), [(True, 248_000), (False, 0)])
def test_goods_in_stock_are_paid_in_full_with_a_made_to_order_deposit(has_lead_time, deposit):
    order = a_draft(quantity=1)
    lines = tuple(
        replace(order.lines[0], product_id=new_id(), unit_price=Money(price, "IDR"))
        for price in (355_000, 65_000)
    )
    settings = DepositSettings(rule=HALF, made_to_order_only=True, round_to=1000)
    made_to_order = frozenset([lines[0].product_id] if has_lead_time else [])
    terms = DepositTerms(settings=settings, made_to_order=made_to_order)

    assert terms.of(lines, 430_000, None) == deposit


@pytest.mark.parametrize(
    ("due_days", "ready_in", "agreed_in", "due_in"),
    [
        (None, 3, None, 3),
        (None, 14, None, 14),
        (None, None, None, 7),
        (None, -2, None, 7),
        (None, 3, 5, 5),
        (7, 3, None, 7),
        (2, 3, None, 3),
    ],
)
def test_the_rest_is_due_by_the_ready_day_unless_days_are_set(
    due_days, ready_in, agreed_in, due_in
):
    order = confirmed()
    if ready_in:
        opens = AT + timedelta(ready_in)
        order.ready = ReadyDay(opens.date(), opens)
    if agreed_in:
        order.delivery = replace(order.delivery, scheduled_for=AT + timedelta(agreed_in))

    order.receive(1_000, at=AT, term=DepositSettings(due_days=due_days).term)

    assert order.due_at == AT + timedelta(due_in)


def test_the_rest_follows_a_corrected_ready_day():
    order = confirmed()
    first, later = (ReadyDay((AT + timedelta(n)).date(), AT + timedelta(n)) for n in (3, 9))
    order.ready = first
    order.receive(1_000, at=AT, term=None)

    order.correct(replace(order, ready=later), changed=("items",), actor="Dewi", at=AT, term=None)

    assert order.due_at == later.starts_at
