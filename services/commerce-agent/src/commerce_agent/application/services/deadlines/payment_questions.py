"""The waits of the decisions that block an order's expiry, and the question whether it was paid.

Staff who write in a chat may have taken the money there without recording it. Code does not read
their words: any message raises the question, before the customer is chased.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.tasks import expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import AnsweredUnpaid
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep, Decision
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId

_CARD_RECHECK: Final = timedelta(days=1)
_LAST_NOTIFICATION: Final = timedelta(hours=1)
"""The time to pay after a reminder that waited for an approval or a card."""


async def wait_for_staff(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Return until when a due reminder, expiry or request for the rest waits, if it does.

    Decisions are checked in the order of `Decision`, and the first that waits ends the search. The
    caller holds the order's lock and commits.
    """
    for decision in Decision:
        if BlockableStep.EXPIRY in decision.rules.blocks:
            wait = _WAITS[decision]
            if until := await wait(uow, order, at=at):
                return until
    return None


async def _wait_for_deal(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait for staff to decide a deal, or as long as a later payment question waits."""
    deal = order.waiting_deal
    if deal is None:
        return None
    until = deal.proposed_at + Decision.DEAL.rules.max_wait
    if order.payment_question_at:
        until = max(until, order.payment_question_at + Decision.PAYMENT_QUESTION.rules.max_wait)
    return until if until > at else None


async def _wait_for_answer(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait for staff who have written to say whether the order was paid.

    The first wait opens the question and extends the reservation. An unanswered question stays
    open, so that nothing waits a second day.
    """
    max_wait = Decision.PAYMENT_QUESTION.rules.max_wait
    if Decision.PAYMENT_QUESTION in order.decisions:
        assert order.payment_question_at is not None
        until = order.payment_question_at + max_wait
        return until if until > at else None

    since = order.payment_known_at or order.confirmed_at
    is_chased = order.awaits_payment and order.notifies()
    if not is_chased or not await has_staff_written(uow, order, since=since):
        return None
    order.open_payment_question(at=at)
    if order.holds_stock and order.expires_at is not None:
        order.hold_until(max(order.expires_at, at) + max_wait, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return at + max_wait


async def _wait_for_approval(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Keep an order, counted from the yes to a change that staff have yet to approve."""
    if not order.holds_stock or order.expires_at is None:
        return None
    requested_at = await uow.orders.change_awaits_approval_since(order)
    if requested_at is None:
        return None
    deadline = requested_at + Decision.CHANGE_APPROVAL.rules.max_wait
    remind_at = deadline - _LAST_NOTIFICATION
    if remind_at <= at:
        return None
    if order.expires_at < deadline:
        order.hold_until(deadline, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return remind_at


async def _wait_for_card(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait, a day at a time, while staff have yet to record what they agreed about an order."""
    since = await uow.proposals.open_since(order.id)
    if since is None:
        return None
    ends_at = since + Decision.PROPOSAL.rules.max_wait
    if ends_at <= at:
        return None
    until = min(at + _CARD_RECHECK, ends_at)
    if order.holds_stock and order.expires_at and order.expires_at < until + _LAST_NOTIFICATION:
        order.hold_until(until + _LAST_NOTIFICATION, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return until


async def _wait_for_proof(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait while an unread proof on another of the customer's orders may pay this one too.

    From the decision of staff, she has her whole time to pay again.
    """
    is_unpaid = order.awaits_payment and not order.is_walk_in
    proofs = await uow.payment_proofs.unread_beside(order) if is_unpaid else ()
    if not proofs:
        return None
    tenant = await uow.tenants.get(order.tenant_id)
    start = max(proof.decided_at or at for proof in proofs)
    deadline = order.reservation_start(start) + reservation_time(tenant, order, start)
    is_extended = order.can_expire and order.is_overdue(deadline) and deadline > at
    if is_extended:
        order.hold_until(deadline, at=at)
        await uow.tx.enqueue(expiry_task(order))
    if any(proof.decided_at is None for proof in proofs):
        # A reminder looks again early enough to leave her time to pay.
        return at + tenant.hold(order.payment_method) / 2
    return at if is_extended else None


_WAITS: Final = {
    Decision.DEAL: _wait_for_deal,
    Decision.PAYMENT_QUESTION: _wait_for_answer,
    Decision.CHANGE_APPROVAL: _wait_for_approval,
    Decision.PROPOSAL: _wait_for_card,
    Decision.OTHER_PROOF: _wait_for_proof,
}
"""One for each decision that blocks `BlockableStep.EXPIRY`."""


async def has_staff_written(uow: UnitOfWork, order: Order, *, since: datetime | None) -> bool:
    """Check for a person's message to the order's customer, in a chat that has a mode.

    Automatic texts and messages from API keys do not count.
    """
    channel_ids = await uow.orders.channels_with_staff_message(order, since=since) if since else []
    for channel_id in channel_ids:
        channel = await uow.channels.get(channel_id)
        if chat_mode(channel, await uow.customers.get(order.customer_id)) is not None:
            return True
    return False


@dataclass(frozen=True, slots=True)
class PaymentQuestionService:
    """Takes the answer "not yet". Recording a payment is the other answer."""

    uow: UnitOfWorkFactory

    async def answer_unpaid(self, tenant_id: TenantId, order_id: OrderId) -> None:
        """Remind the customer, and restart the time to pay. Idempotent. Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(order_id)
            order = await uow.orders.get(order_id)
            asked_at = order.payment_question_at
            if asked_at is None or not order.awaits_payment:
                return
            at = await uow.now()
            order.close_payment_question(at=at)
            await uow.activity.note(AnsweredUnpaid(order_id=order.id))
            if order.holds_stock and order.expires_at is not None:
                last_message_at = conversation.last_message_at if conversation else None
                has_chatted = last_message_at is not None and last_message_at > asked_at
                await _restart_time_to_pay(uow, order, may_know_deadline=has_chatted, at=at)
            await uow.tx.enqueue(expiry_task(order))  # which also asks for a rest
            await uow.commit()


async def _restart_time_to_pay(
    uow: UnitOfWork, order: Order, *, may_know_deadline: bool, at: datetime
) -> None:
    """Set the deadline as for a new order, but never before one that the customer was given.

    If the chat has gone on since the question, she may have been told of the extra day, which
    therefore stays.
    """
    assert order.expires_at is not None
    tenant = await uow.tenants.get(order.tenant_id)
    deadline = order.reservation_start(at) + reservation_time(tenant, order, at)
    payments = await uow.payments.of_order(order.id)
    has_later_link = any(each.status.is_open and each.closes_at > deadline for each in payments)
    if may_know_deadline or has_later_link:
        deadline = max(deadline, order.expires_at)
    order.hold_until(deadline, at=at)
    if tenant.selling.remind_before and not order.is_paid_at_hand_over:
        reminder = notification_task(NotificationKind.REMINDER, order.id)
        # Under its own key, so that a customer who was reminded before learns the new deadline.
        await uow.tx.enqueue(replace(reminder, key=f"{reminder.key} {order.version}"))
