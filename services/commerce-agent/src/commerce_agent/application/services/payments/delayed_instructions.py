"""Sends a customer a link or code outside a reply: after an outage, a change, or for a rest."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationSource,
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.notifications.customer_notification import (
    CustomerNotification,
    queue_notification,
)
from commerce_agent.application.services.notifications.message_parts import text_parts, with_images
from commerce_agent.application.services.notifications.send import how_to_pay
from commerce_agent.application.services.payments.escalations import (
    escalate_no_way_to_pay,
    resolve_missing_account,
)
from commerce_agent.application.services.payments.payment_service import (
    NoPaymentAccount,
    NothingToPay,
    PaymentService,
    PaymentTooLate,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders.changes import is_changeable
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from shared.channels.attention import Attention
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_RETRY_DELAY: Final = timedelta(seconds=15)
_MIN_TIME_LEFT: Final = timedelta(minutes=10)
"""Enough for a new link."""
_EXTENSION: Final = timedelta(minutes=30)
_MAX_WAIT: Final = timedelta(hours=2)
"""After the time at which the promised link would have closed."""


@dataclass(frozen=True, slots=True)
class DelayedInstructions:
    """Handles ``payment.instructions``, one task per order."""

    uow: UnitOfWorkFactory
    payments: PaymentService
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Send how to pay, or open a ticket if the provider is back and gives nothing to send.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: the outage goes on.
        """
        order_id = OrderId(UUID(claim.key))
        is_wanted = await self._is_wanted(claim.tenant_id, order_id)
        try:
            if is_wanted:
                await self.payments.start(claim.tenant_id, order_id)
        except ProviderUnavailable as error:
            raise Postpone(_RETRY_DELAY) from error
        except NothingToPay, PaymentTooLate:
            is_wanted = False
        except ProviderRefused, AccountRefused, NoPaymentAccount:
            pass  # `_send` finds no open payment
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(order_id) if is_wanted else None
            if conversation is not None:
                await _send(uow, conversation, await uow.orders.get(order_id))
            await uow.commit_task(claim)
        if conversation is not None:
            await self.announcements.conversation_changed(claim.tenant_id, conversation.id)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Call staff, because the customer was told that the details follow. The caller commits."""
        order_id = OrderId(UUID(claim.key))
        conversation = await uow.conversations.find_by_order(order_id)
        if conversation is not None and _awaits_payment(order := await uow.orders.get(order_id)):
            await escalate_no_way_to_pay(uow, order, conversation)

    async def _is_wanted(self, tenant_id: TenantId, order_id: OrderId) -> bool:
        """Check that the order awaits payment. Raises `Postpone`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.find(order_id)
            if order is None or not _awaits_payment(order):
                return False
            attempts = await uow.payments.of_order(order_id)
            for attempt in attempts:
                if attempt.status is PaymentStatus.STARTING:
                    _keep_payable(order, attempt, at=await uow.now())
                    await uow.commit()
                    raise Postpone(_RETRY_DELAY)  # its own check repeats the request
        return True


def _keep_payable(order: Order, attempt: Payment, *, at: datetime) -> None:
    """Extend the reservation, so that the promised link can still be made after the outage."""
    is_ending = order.can_expire and order.is_overdue(at + _MIN_TIME_LEFT)
    if is_ending and at + _EXTENSION < attempt.closes_at + _MAX_WAIT:
        order.hold_until(at + _EXTENSION, at=at)


def _awaits_payment(order: Order) -> bool:
    is_rest_open = order.owes_rest and order.called_off is None
    is_unpaid = is_changeable(order) and order.needs_link  # a correction can end that need
    return order.proof_at is None and (is_unpaid or is_rest_open)


async def _send(uow: UnitOfWork, conversation: Conversation, order: Order) -> None:
    if not _awaits_payment(order):
        return
    payment = await _open_payment(uow, order)
    if payment is None:
        await escalate_no_way_to_pay(uow, order, conversation)
        return

    notification = await _write(uow, conversation, order, payment)
    await queue_notification(uow, conversation, notification)
    conversation.drop_attention(Attention.CANNOT_PAY)
    await resolve_missing_account(uow, order, at=await uow.now())


async def rewrite_payment_link(
    uow: UnitOfWork, conversation: Conversation, waiting: WaitingNotification
) -> CustomerNotification | None:
    """Write the notice of the link or code that works now, if the order still has one."""
    order = await uow.orders.get(waiting.record.source.order_ids[0])
    payment = await _open_payment(uow, order) if _awaits_payment(order) else None
    if payment is None or payment.closes_at <= await uow.now():
        return None
    return await _write(uow, conversation, order, payment)


async def _open_payment(uow: UnitOfWork, order: Order) -> Payment | None:
    attempts = await uow.payments.of_order(order.id)
    return next((attempt for attempt in attempts if attempt.status is PaymentStatus.OPEN), None)


async def _write(
    uow: UnitOfWork, conversation: Conversation, order: Order, payment: Payment
) -> CustomerNotification:
    tenant = await uow.tenants.get(order.tenant_id)
    now = await uow.now()
    language = await language_for(uow, conversation)
    instructions = how_to_pay(order, payment, language, timezone=tenant.timezone, now=now)

    images = [instructions.image] if instructions.image else []
    parts = with_images(text_parts(instructions.text), images)
    source = NotificationSource(NotificationSubject.PAYMENT_LINK, (order.id,))
    return CustomerNotification(source, parts, has_instructions=True)
