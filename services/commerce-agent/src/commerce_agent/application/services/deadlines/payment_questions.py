"""The question to staff whether an order was paid, which comes before its customer is chased.

Staff who write in a chat may have taken the money there without recording it. Code does not read
their words: any message raises the question. An order also waits for staff to approve its change,
to record a proposal about it, or to check an unread proof of its customer.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.tasks import expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import AnsweredUnpaid
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import Hold
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.payments.deadlines import hold_for
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId

MAX_WAIT: Final = timedelta(days=1)
_MAX_CARD_WAIT: Final = timedelta(days=7)
_LAST_NOTICE: Final = timedelta(hours=1)
"""The time to pay after a reminder that waited for an approval or a card."""


async def wait_for_staff(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Return until when a due reminder, expiry or request for the rest waits, if it does.

    The caller holds the order's lock and commits.
    """
    for wait in (_wait_for_answer, _wait_for_approval, _wait_for_card, _wait_for_proof):
        if until := await wait(uow, order, at=at):
            return until
    return None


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
    deadline = order.reservation_start(start) + hold_for(tenant, order, start)
    is_extended = order.can_expire and order.is_overdue(deadline) and deadline > at
    if is_extended:
        order.hold_until(deadline, at=at)
        await uow.tx.enqueue(expiry_task(order))
    if any(proof.decided_at is None for proof in proofs):
        # A reminder looks again early enough to leave her time to pay.
        return at + tenant.hold(order.payment_method) / 2
    return at if is_extended else None


async def _wait_for_card(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait, a day at a time, while staff have yet to record what they agreed about an order."""
    since = await uow.proposals.open_since(order.id)
    if since is None or since + _MAX_CARD_WAIT <= at:
        return None
    until = min(at + MAX_WAIT, since + _MAX_CARD_WAIT)
    if order.holds_stock and order.expires_at and order.expires_at < until + _LAST_NOTICE:
        order.hold_until(until + _LAST_NOTICE, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return until


async def _wait_for_approval(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Keep an order for a day from the yes to a change that staff have yet to approve."""
    if not order.holds_stock or order.expires_at is None:
        return None
    requested_at = await uow.orders.change_awaits_approval_since(order)
    if requested_at is None:
        return None
    deadline = requested_at + MAX_WAIT
    remind_at = deadline - _LAST_NOTICE
    if remind_at <= at:
        return None
    if order.expires_at < deadline:
        order.hold_until(deadline, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return remind_at


async def _wait_for_answer(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Wait for staff who have written to say whether the order was paid.

    The first wait opens the question and extends the reservation. An unanswered question stays
    open, so that nothing waits a second day. A waiting deal has its own day before that.
    """
    if order.held_by(Hold.EXPIRY):
        deal = order.waiting_deal
        asked_at = (deal.proposed_at if deal else None, order.payment_question_at)
        until = max(each for each in asked_at if each) + MAX_WAIT
        if until > at:
            return until
        if order.payment_question_at:
            return None
    since = order.payment_known_at or order.confirmed_at
    is_chased = order.awaits_payment and order.notifies()
    if not is_chased or not await has_staff_written(uow, order, since=since):
        return None
    order.open_payment_question(at=at)
    if order.holds_stock and order.expires_at is not None:
        order.hold_until(max(order.expires_at, at) + MAX_WAIT, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return at + MAX_WAIT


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
    deadline = order.reservation_start(at) + hold_for(tenant, order, at)
    payments = await uow.payments.of_order(order.id)
    has_later_link = any(each.status.is_open and each.closes_at > deadline for each in payments)
    if may_know_deadline or has_later_link:
        deadline = max(deadline, order.expires_at)
    order.hold_until(deadline, at=at)
    if tenant.selling.remind_before and not order.is_paid_at_hand_over:
        reminder = notification_task(NotificationKind.REMINDER, order.id)
        # Under its own key, so that a customer who was reminded before learns the new deadline.
        await uow.tx.enqueue(replace(reminder, key=f"{reminder.key} {order.version}"))
