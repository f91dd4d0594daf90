"""The end of a hold: unpaid goods go back on sale, but not while somebody may be paying."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.services.orders.order_service import (
    CUSTOMER,
    cancel_order,
    open_payment,
)
from commerce_agent.application.services.payments.escalations import escalate_to_staff
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks.orders import expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.payment_rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from shared.messaging.port import Claim

_AGAIN: Final = timedelta(minutes=5)
_LONGEST: Final = timedelta(hours=2)
"""So long after its page has ended, or it was called off, an order waits for a provider that says
nothing."""


@dataclass(frozen=True, slots=True)
class ReservationExpiry:
    """Handles ``order.expire``."""

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    async def handle(self, claim: Claim) -> None:
        """Free the stock of an order that nobody paid in time, or that was called off.

        With an open payment its provider is told to end it, and asked, first. One that does not
        answer, or does not confirm a settlement that it reported, keeps the goods for up to two
        hours, and staff are told.

        Raises:
            ClaimLost: somebody else did.
        """
        unsure = await self._end(claim, is_answered=None)
        if unsure is not None:
            is_answered = await self.checks.is_answered(claim.tenant_id, unsure)
            await self._end(claim, is_answered=is_answered)

    async def _end(self, claim: Claim, *, is_answered: bool | None) -> PaymentId | None:
        """End the hold if it is over. Returns the payment to ask about first, and then has done
        nothing; ``None``: nobody has asked yet."""
        async with self.uow(claim.tenant_id) as uow:
            order = await uow.orders.find(OrderId(UUID(claim.key)))
            at = await uow.now()
            if order is not None and order.is_overdue(at):
                payment, wish = await open_payment(uow, order), order.called_off
                if payment is not None and is_answered is None:
                    return payment.id
                if wish is not None and is_answered:
                    payment = None  # a page that nobody has begun to pay on stops no cancellation
                if payment is not None:
                    silent = payment.unconfirmed is None
                    trouble = PaymentIssue.PROVIDER_SILENT if silent else PaymentIssue.UNCONFIRMED
                    await escalate_to_staff(uow, order, payment, trouble)
                since = wish.at if wish else payment.closes_at if payment else at
                if payment is not None and at < since + _LONGEST:
                    order.hold_until(at + _AGAIN, at=at)
                elif wish is not None:
                    await cancel_order(uow, order, wish, at=at)
                    if wish.actor == CUSTOMER:  # who was told that it would take a while
                        await uow.tx.enqueue(
                            notification_task(NotificationKind.CANCELLED, order.id)
                        )
                else:
                    order.expire(at=at)
                    await uow.stock.release(order)
            if order is not None and order.status.holds_stock:
                await uow.tx.enqueue(expiry_task(order))
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        return None
