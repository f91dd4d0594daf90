"""The orders that a customer cannot place without the approval of staff."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from commerce_agent.domain.entities.orders.errors import NoApprovalWaiting
from commerce_agent.domain.services.orders.approvals import needs_approval
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments, StaffCredit
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, HOLD, MAJORITY, placed, shown

CASH = PaymentMethod.CASH
LIMIT = DepositSettings(approval_above=500_000)
CREDIT = Adjustments(credit=StaffCredit(pay_on=date(2026, 3, 9), max_subtotal=100_000, actor="Ani"))


def waiting(**fields):
    order = shown(600_000, CASH, **fields)
    order.record_recap_reply(new_id(), order.recap)
    order.request_approval(order.recap, at=AT, note="", scheduled_for=None)
    return order


def test_only_an_order_above_the_limit_without_prepayment_waits():
    assert needs_approval(shown(500_001, CASH), LIMIT, None)
    assert needs_approval(shown(500_001, PaymentMethod.COD), LIMIT, None)

    assert not needs_approval(shown(500_000, CASH), LIMIT, None)
    assert not needs_approval(shown(500_001), LIMIT, None)
    assert not needs_approval(replace(shown(500_001, CASH), deposit=100_000), LIMIT, None)


def test_a_change_waits_unless_the_shop_already_works_unpaid_on_as_much():
    accepted = placed(600_000, CASH)

    assert not needs_approval(shown(600_000, CASH), LIMIT, accepted)
    assert needs_approval(shown(600_001, CASH), LIMIT, accepted)
    assert needs_approval(shown(600_000, CASH), LIMIT, placed(600_000))


def test_credit_covers_only_the_basket_that_staff_saw():
    assert not needs_approval(shown(100_000, adjustments=CREDIT), DepositSettings(), None)
    assert needs_approval(shown(100_001, adjustments=CREDIT), DepositSettings(), None)


def test_an_approval_keeps_the_yes_however_old_it_is():
    order = waiting()
    agreed = order.recap
    later = AT + timedelta(days=2)

    order.approve(actor="Ani", at=later)
    order.confirm(agreed, number="KB-2603-0001", hold=HOLD, at=later)

    assert order.status is OrderStatus.CONFIRMED


def test_a_basket_that_changed_after_the_yes_cannot_be_approved():
    order = waiting()
    order.set_quantity(order.lines[0].id, 2, max_quantity=MAJORITY, at=AT)

    with pytest.raises(NoApprovalWaiting):
        order.approve(actor="Ani", at=AT)

    assert order.shown_at is None


def test_a_declined_basket_loses_its_credit_and_its_recap():
    order = waiting(adjustments=CREDIT)

    order.decline(actor="Ani", at=AT)

    assert order.needs_prepayment
    assert (order.adjustments.credit, order.shown, order.awaits_approval) == (None, None, False)
