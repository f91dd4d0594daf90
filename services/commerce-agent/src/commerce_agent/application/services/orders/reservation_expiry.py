"""Expiry of stock reservations: releases unpaid stock unless a payment may be in progress."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.services.deadlines.outages import (
    NUMBER_RECHECK_DELAY,
    is_waiting,
    unheard_since,
)
from commerce_agent.application.services.deadlines.payment_questions import wait_for_staff
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.transitions import open_payment
from commerce_agent.application.services.payments.cod.collections import follow_collection
from commerce_agent.application.services.payments.endings import cancel_order
from commerce_agent.application.services.payments.escalations import (
    escalate_failed_expiry,
    escalate_to_staff,
    escalate_unheard_expiry,
    resolve_failed_expiry,
)
from commerce_agent.application.services.payments.proof_filing import (
    report_unfiled,
    reserve_for_unmatched,
)
from commerce_agent.application.services.payments.proof_placement import watch_proof
from commerce_agent.application.services.payments.rest import is_met_by_held, process_rest
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks import RESTORE_REVIEW_DELAY, expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.payments.deposits import rest_request_time
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_RECHECK_DELAY: Final = timedelta(minutes=5)
_MAX_PROVIDER_WAIT: Final = timedelta(hours=2)
"""The maximum time to wait for an unresponsive provider after its payment page closed or its
cancellation was requested.
"""


@dataclass(frozen=True, slots=True)
class ReservationExpiry:
    """Ends the stock reservation of an unpaid order, or follows its rest (``order.expire``)."""

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    async def handle(self, claim: Claim) -> None:
        """Release the stock of an order that is overdue or whose cancellation was requested.

        An open payment is first ended and checked at its provider. If the provider does not
        respond, or does not confirm a settlement that it reported, the stock stays reserved for up
        to two hours and staff get a ticket.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: the order waits for the review of a restore.
        """
        open_payment_id = await self._expire(claim, is_answered=None)
        if open_payment_id is not None:
            is_answered = await self.checks.is_answered(claim.tenant_id, open_payment_id)
            await self._expire(claim, is_answered=is_answered)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Tell staff that the order's stock stays reserved; the caller commits."""
        try:
            order = await uow.orders.find(OrderId(UUID(claim.key)))
        except ValueError, TypeError, KeyError:
            return  # an unreadable order must still get its dead letter
        if order is not None and order.holds_stock:
            await escalate_failed_expiry(uow, order)

    async def _expire(self, claim: Claim, *, is_answered: bool | None) -> PaymentId | None:
        """End the reservation if it is overdue.

        ``is_answered`` is ``None`` if the provider has not been asked yet. An open payment's id is
        then returned and nothing is changed.
        """
        async with self.uow(claim.tenant_id) as uow:
            order = await uow.orders.find(OrderId(UUID(claim.key)))
            at = await uow.now()
            if order is not None:
                await follow_collection(uow, order)  # a migration queues this task to have it done
                await _wait_for_restore_review(uow, order)
                waits_for_number = is_waiting(await unheard_since(uow, order), at)
                await reserve_for_unmatched(uow, order, at=at)

                if order.is_overdue(at) and not waits_for_number:
                    payment = await open_payment(uow, order)
                    if payment is not None and is_answered is None:
                        return payment.id
                    await _end_or_extend(uow, order, payment, is_answered=bool(is_answered), at=at)

                await _schedule_next_step(uow, order, waits_for_number=waits_for_number, at=at)

            await uow.commit_task(claim)
        return None


async def _wait_for_restore_review(uow: UnitOfWork, order: Order) -> None:
    """Raise `Postpone` for a running order until the restore that it predates is reviewed."""
    tenant = await uow.tenants.get(order.tenant_id)
    is_running = order.status is OrderStatus.CONFIRMED and order.called_off is None
    if is_running and tenant.awaits_review(order.confirmed_at):
        raise Postpone(RESTORE_REVIEW_DELAY)


async def _end_or_extend(
    uow: UnitOfWork, order: Order, payment: Payment | None, *, is_answered: bool, at: datetime
) -> None:
    """Cancel or expire an overdue order, or keep it longer for its open payment or for staff."""
    cancellation = order.called_off
    if cancellation is not None and is_answered:
        payment = None  # an unused payment page does not block a cancellation

    waits_for_provider = False
    if payment is not None:
        is_silent = payment.unconfirmed is None
        issue = PaymentIssue.PROVIDER_SILENT if is_silent else PaymentIssue.UNCONFIRMED
        await escalate_to_staff(uow, order, payment, issue)
        since = cancellation.at if cancellation else payment.closes_at
        waits_for_provider = at < since + _MAX_PROVIDER_WAIT

    if waits_for_provider:
        order.hold_until(at + _RECHECK_DELAY, at=at)
    elif cancellation is not None:
        await cancel_order(uow, order, cancellation, at=at)
        if cancellation.actor == CUSTOMER:  # they were told that it would take a while
            await uow.tx.enqueue(notification_task(NotificationKind.CANCELLED, order.id))
    elif until := await wait_for_staff(uow, order, at=at):
        if order.is_overdue(at):  # a proof or a correction has moved it during the wait
            order.hold_until(until, at=at)
    else:
        if await unheard_since(uow, order):
            await escalate_unheard_expiry(uow, order)
        order.expire(at=at)
        await uow.stock.release(order)
        await report_unfiled(uow, order)

    if not order.holds_stock:
        await resolve_failed_expiry(uow, order, at=at)


async def _schedule_next_step(
    uow: UnitOfWork, order: Order, *, waits_for_number: bool, at: datetime
) -> None:
    """Watch the order's proof of payment, and then its next expiry or else its balance."""
    await watch_proof(uow, order, at=at)
    if waits_for_number:
        await uow.tx.enqueue(replace(expiry_task(order), available_at=at + NUMBER_RECHECK_DELAY))
    elif order.holds_stock and order.expires_at is not None:
        await uow.tx.enqueue(expiry_task(order))
    elif until := await _rest_waits_until(uow, order, at=at):
        await uow.tx.enqueue(replace(expiry_task(order), available_at=until))
    else:
        await process_rest(uow, order, at=at)


async def _rest_waits_until(uow: UnitOfWork, order: Order, *, at: datetime) -> datetime | None:
    """Return until when a request for the rest that is due now waits for staff, if it does."""
    if not order.owes_rest or order.proof_at is not None:
        return None
    ask_at = rest_request_time(await uow.tenants.get(order.tenant_id), order, at)
    is_due = ask_at is not None and ask_at <= at
    if not is_due or await is_met_by_held(uow, order):
        return None
    return await wait_for_staff(uow, order, at=at)
