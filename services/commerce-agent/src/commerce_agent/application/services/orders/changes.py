"""Drafting the change of a placed, unpaid order: a correction, or its replacement."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import Effect, EffectKey, journal_step_for
from commerce_agent.application.services.orders.items import OrderItem, add_to
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks import check_task, deal_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import Hold
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.services.orders.changes import (
    has_lapsed,
    is_abandoned,
    is_void,
    money_received,
    require_changeable,
    start_change,
)
from commerce_agent.domain.services.orders.guards import require_settled
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId

PLATFORM: Final = "platform"
"""The actor of a cancellation that follows from a change."""
CUSTOMER: Final = "customer"
"""The actor of a cancellation or a correction that was requested in the chat."""


class PaymentStillOpen(Conflict):
    code = "payment_still_open"
    message = "The order's payment link could not be closed yet. Try again in a few minutes."

    def __init__(self, order_id: OrderId) -> None:
        super().__init__()
        self.order_id = order_id


@dataclass(frozen=True, slots=True)
class OrderChanges:
    """Starts changes. The original keeps its stock until the change is confirmed."""

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    async def start(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        effect: Effect[Order] | None = None,
        notify: bool = True,
        fence: EffectKey | None = None,
    ) -> Order:
        """Close the order's payment link and return a draft that replaces the order.

        The draft becomes the customer's basket, and takes over what was in it. A repeated call
        returns the same draft. Without ``notify``, the customer is not told when staff confirm it.

        Raises:
            OrderNotFound: there is no such order.
            OrderNotChangeable: also if closing the link shows that it was paid.
            CorrectionWaiting: staff have yet to decide the customer's request to cancel.
            PaymentStillOpen: the provider has not confirmed that the link is closed.
        """
        fence = effect.key if effect else fence
        customer_id = await self.close_payment(tenant_id, order_id, fence=fence)
        async with self.uow(tenant_id, effect or fence) as uow:
            basket = await find_basket(uow, customer_id)
            original = await uow.orders.get(order_id)
            await require_replaceable(uow, original)
            if basket is None or basket.replaces != order_id:
                basket = await _replace_basket(uow, basket, original)
            basket.become_replacement(at=await uow.now())
            basket.choose_change_notice(notify=notify)
            await uow.commit(journal_step_for(effect, basket))
        return basket

    async def start_correction(
        self,
        order: Order,
        *,
        effect: Effect[Order] | None = None,
        fence: EffectKey | None = None,
    ) -> Order:
        """Return a basket that corrects the order in place. The order and its link stay valid.

        It takes over what was in the customer's basket. A change that has begun goes on. A tool
        that goes on to change the basket passes a ``fence`` instead of an ``effect``.

        Raises `OrderNotChangeable`.
        """
        async with self.uow(order.tenant_id, effect or fence) as uow:
            basket = await find_basket(uow, order.customer_id)
            original = await uow.orders.get(order.id)
            if basket is None or basket.replaces != order.id:
                await require_unpaid(uow, original)
                basket = await _replace_basket(uow, basket, original)
                basket.become_correction()
            await uow.commit(journal_step_for(effect, basket))
        return basket

    async def close_payment(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        fence: EffectKey | None = None,
        is_recorded: bool = False,
    ) -> CustomerId:
        """End the order's open payment at its provider, and return whose order it is.

        Money that the provider reports pays the order as usual. If the provider does not respond,
        the queued check closes the link later. An attempt that has no link or code yet cannot be
        paid, so it ends without the provider. With ``is_recorded``, the change is a recorded sale,
        whose original may have expired. Raises `OrderNotFound`, `OrderNotChangeable`.
        """
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            if is_recorded and is_abandoned(order):
                return order.customer_id
            require_changeable(order)
            if fence is None:  # the customer's own change, in a turn, withdraws the request
                order.require_not_blocked(Hold.CHANGE)
            payments = [each for each in await _unpaid_attempts(uow, order) if each.status.is_open]
            for payment in payments:
                payment.close(at=await uow.now())
                await uow.tx.enqueue(check_task(payment.id, payment.check_at))
            await uow.commit()
        for payment in payments:
            if not await self.checks.is_answered(tenant_id, payment.id, effect=fence):
                await self._abandon_unissued(payment, fence)
        return order.customer_id

    async def _abandon_unissued(self, attempt: Payment, fence: EffectKey | None) -> None:
        async with self.uow(attempt.tenant_id, fence) as uow:
            await uow.orders.get(attempt.order_id)  # its lock guards the payment
            payment = await uow.payments.get(attempt.id)
            if payment.status is PaymentStatus.STARTING and payment.unconfirmed is None:
                payment.end(PaymentStatus.CANCELLED, at=await uow.now())
                await uow.commit()


async def find_basket(uow: UnitOfWork, customer_id: CustomerId) -> Order | None:
    """Lock and return the customer's draft. A change that has become void is discarded."""
    draft = await uow.orders.find_draft(customer_id)
    if draft is None or draft.replaces is None:
        return draft
    if not is_void(draft, await uow.orders.get(draft.replaces)):
        return draft
    draft.discard_as_void(actor=PLATFORM, at=await uow.now())
    if draft.recap_due_since is not None:
        await uow.tx.enqueue(deal_task(draft.id))
    await uow.flush()
    return None


async def review_waiting_correction(uow: UnitOfWork, events: Sequence[OrderEvent]) -> None:
    """Leave it to a task whether a change that waits for staff is void: its lock comes first."""
    for customer_id, order_id in {(each.customer_id, each.order_id) for each in events}:
        if await uow.orders.has_waiting_correction(CustomerId(customer_id)):
            await uow.tx.enqueue(deal_task(order_id))


async def find_replaced(uow: UnitOfWork, draft: Order) -> Order | None:
    """Lock and return the order that confirming the draft has to cancel, if any.

    Raises `OrderNotChangeable`, `PaymentStillOpen`.
    """
    if draft.replaces is None or not draft.is_open:
        return None
    original = await uow.orders.get(draft.replaces)
    if has_lapsed(original):
        return None
    await require_replaceable(uow, original)
    return original


async def require_replaceable(uow: UnitOfWork, order: Order) -> None:
    """Check that nobody can be paying it. Raises `OrderNotChangeable`, `PaymentStillOpen`."""
    require_changeable(order)
    if any(each.status.is_open or each.unconfirmed for each in await _unpaid_attempts(uow, order)):
        raise PaymentStillOpen(order.id)


async def require_unpaid(uow: UnitOfWork, order: Order) -> None:
    """Raise `OrderNotChangeable` if the order has money or work, so that only staff correct it."""
    require_changeable(order)
    if order.paid or any(each.unconfirmed for each in await _unpaid_attempts(uow, order)):
        raise money_received()


async def _unpaid_attempts(uow: UnitOfWork, order: Order) -> list[Payment]:
    """Return the order's payments. Raises `OrderNotChangeable` if some money is unsettled."""
    payments = list(await uow.payments.of_order(order.id))
    require_settled(order, (*payments, *await uow.payments.receipts_of(order.id)))
    return payments


async def _replace_basket(uow: UnitOfWork, basket: Order | None, original: Order) -> Order:
    at = await uow.now()
    if basket is not None:
        basket.cancel(actor=PLATFORM, reason="", at=at)
        await uow.flush()  # a customer has one draft at a time
    draft = start_change(original, at=at)
    for line in basket.lines if basket and basket.replaces is None else ():
        await add_to(uow, draft, OrderItem.of(line))
    uow.orders.add(draft)
    return draft
