"""The decisions for which an order waits, and the steps that they block."""

from dataclasses import replace

import pytest

from commerce_agent.domain.entities.orders.decisions import BlockableStep, Decision
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
    RequestStatus,
)
from commerce_agent.domain.value_objects.orders.deals import Deal, DealStatus, DealTerms
from shared.kernel.errors import Conflict
from shared.kernel.money import Money
from tests.support.commerce.entities import AT, confirmed

DEAL = Deal(terms=DealTerms(percent=10), subtotal=Money(54_000, "IDR"), proposed_at=AT)
CHANGE = RequestedCorrection(request=CorrectionRequest(note="x"), at=AT)
CANCEL = RequestedCorrection(request=CorrectionRequest(cancels=True), at=AT)
FIELDS = {
    Decision.CORRECTION: {"requested": CHANGE},
    Decision.CANCELLATION: {"requested": CANCEL},
    Decision.APPROVAL: {"status": OrderStatus.DRAFT, "approval_requested_at": AT},
    Decision.DEAL: {"status": OrderStatus.DRAFT, "deal": DEAL},
    Decision.PAYMENT_QUESTION: {"payment_question_at": AT},
}


def waiting_for(decision):
    return replace(confirmed(), **FIELDS[decision])


@pytest.mark.parametrize(
    ("decision", "steps"),
    [
        (Decision.CORRECTION, {BlockableStep.DISPATCH}),
        (Decision.CANCELLATION, {BlockableStep.DISPATCH, BlockableStep.CHANGE}),
        (Decision.APPROVAL, {BlockableStep.BASKET_REMINDER}),
        (Decision.DEAL, {BlockableStep.RECAP, BlockableStep.BASKET_REMINDER, BlockableStep.EXPIRY}),
        (Decision.PAYMENT_QUESTION, {BlockableStep.EXPIRY}),
    ],
)
def test_a_decision_blocks_only_its_own_steps(decision, steps):
    order = waiting_for(decision)

    assert order.decisions == (decision,)
    assert {step for step in BlockableStep if order.blocked_by(step)} == steps


@pytest.mark.parametrize(
    "fields",
    [
        {},
        {"requested": replace(CHANGE, status=RequestStatus.APPROVED)},
        {"requested": replace(CANCEL, status=RequestStatus.DECLINED)},
        {"status": OrderStatus.DRAFT, "deal": replace(DEAL, status=DealStatus.DECLINED)},
        {"status": OrderStatus.CONFIRMED, "approval_requested_at": AT},
        {"status": OrderStatus.PAID, "deal": DEAL},
        {"status": OrderStatus.EXPIRED, "payment_question_at": AT},
    ],
)
def test_nothing_waits_once_it_is_decided_or_the_order_has_moved_on(fields):
    assert replace(confirmed(), **fields).decisions == ()


def test_two_decisions_each_block_their_steps():
    order = replace(confirmed(), requested=CHANGE, payment_question_at=AT)

    assert order.blocked_by(BlockableStep.DISPATCH) is Decision.CORRECTION
    assert order.blocked_by(BlockableStep.EXPIRY) is Decision.PAYMENT_QUESTION


@pytest.mark.parametrize(
    ("decision", "step", "code", "words"),
    [
        (Decision.CORRECTION, BlockableStep.DISPATCH, "correction_waiting", "asked for a change"),
        (Decision.CANCELLATION, BlockableStep.DISPATCH, "correction_waiting", "asked to cancel"),
        (Decision.DEAL, BlockableStep.RECAP, "deal_waiting", "A deal on this basket"),
    ],
)
def test_a_blocked_step_is_refused_with_the_error_of_its_decision(decision, step, code, words):
    with pytest.raises(Conflict, match=words) as refused:
        waiting_for(decision).require_not_blocked(step)

    assert refused.value.code == code
