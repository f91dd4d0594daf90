"""What a proposal books: the orders that its money pays, and the total that staff named."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.domain.entities.proposals.content import (
    PaymentBasis,
    ProposedLine,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.payment_plans import (
    amount_to_book,
    plan_payment,
)
from commerce_agent.domain.services.proposals.stated_totals import (
    may_lower_fee,
    stated_fees,
    stated_goods_totals,
    with_fee,
    with_goods_total,
)
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, HOME, TENANT, confirmed, placed, rp

PAYMENT = ProposedPayment(
    order_id=None, amount=None, method=ManualMethod.BANK_TRANSFER, paid_at=AT, paid_before=rp(0)
)
SALE = ProposedOrder(lines=(ProposedLine(name="Kopi", quantity=2),), delivery=HOME, agreed_at=AT)


def plan_of(amount, named=None, debts=(), **said):
    return plan_payment(replace(PAYMENT, **said), rp(amount), named, debts)


def tab(price):
    order = placed(price)
    order.allow_collect_later(at=AT)
    return order


def test_only_what_staff_said_of_a_known_order_is_no_question():
    def asks(content):
        return Proposal.create(
            tenant_id=TENANT, conversation_id=new_id(), content=content, quoted_ids=(), at=AT
        ).asks

    sure = replace(PAYMENT, order_id=new_id())

    assert not asks(sure)
    assert asks(replace(sure, basis=PaymentBasis.CUSTOMER))
    assert asks(replace(sure, basis=PaymentBasis.ANSWERED))
    assert asks(replace(sure, is_called_off=True))
    assert asks(replace(sure, order_id=None))
    assert not asks(SALE)
    assert asks(replace(SALE, is_called_off=True))
    assert asks(replace(SALE, is_unconfirmed=True))


def test_the_amount_that_was_said_is_booked_or_else_what_is_due():
    debts = [tab(20_000), tab(30_000)]

    assert amount_to_book(replace(PAYMENT, amount=rp(5_000)), debts[1], debts) == rp(5_000)
    assert amount_to_book(PAYMENT, debts[1], debts) == rp(30_000)
    assert amount_to_book(PAYMENT, None, debts) == rp(50_000)
    assert amount_to_book(replace(PAYMENT, is_outside_books=True), None, debts) is None


def test_money_pays_the_named_order_or_the_debts_that_add_up_to_it_or_the_oldest():
    debts = older, newer = [tab(20_000), tab(30_000)]

    assert plan_of(20_000, newer, debts).orders == [newer]
    assert plan_of(30_000, None, debts).orders == [newer]

    instalment = plan_of(25_000, None, debts)
    assert (instalment.orders, instalment.rest) == ([older, newer], rp(25_000))


def test_a_plan_invents_no_old_debt():
    kept = plan_of(100_000, is_outside_books=True, old_debt_total=rp(170_000))
    assert (kept.old_debt, kept.surplus) == (None, rp(100_000))


@pytest.mark.parametrize("days", [30, 1])
def test_a_day_for_the_rest_moves_only_the_named_debt(days):
    debts = _, named = [tab(20_000), tab(30_000)]

    plan = plan_of(10_000, named, debts, pay_by=AT + timedelta(days=days))

    assert list(plan.postponed) == [named]


def test_a_lower_total_first_lowers_a_fee_that_nobody_named():
    order = confirmed()  # Rp63.000, of which Rp12.000 is shipping
    lower = replace(SALE, stated_total=rp(58_000))

    assert may_lower_fee(lower, order)
    assert stated_fees(rp(58_000), order, without_fee=rp(51_000))[0] == rp(7_000)
    assert not may_lower_fee(with_fee(lower, rp(12_000)), order)
    assert not may_lower_fee(replace(SALE, stated_total=rp(64_000)), order)


@pytest.mark.parametrize(
    ("total", "goods", "extra"), [(58_000, 45_000, []), (65_000, 52_000, [2_000])]
)
def test_a_named_total_is_reached_by_a_discount_or_an_extra_line(total, goods, extra):
    order = confirmed()
    proposed = replace(SALE, stated_total=rp(total))

    [goods_total] = stated_goods_totals(proposed, order)
    changed = with_goods_total(proposed, order, goods_total, "id")

    assert changed.deal.goods_total == rp(goods)
    assert [line.agreed_price.amount for line in changed.lines[1:]] == extra
