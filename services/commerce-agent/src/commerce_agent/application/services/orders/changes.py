"""Drafting the change of a placed, unpaid order, in a basket that corrects it in place."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import Effect, EffectKey, journal_step_for
from commerce_agent.application.services.orders.items import OrderItem, add_to
from commerce_agent.application.tasks import deal_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.services.orders.changes import (
    is_void,
    money_received,
    require_changeable,
    require_unpaid,
    start_change,
)
from commerce_agent.domain.services.orders.guards import require_settled
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from shared.kernel.ids import TenantId

PLATFORM: Final = "platform"
"""The actor of a cancellation that follows from a change."""
CUSTOMER: Final = "customer"
"""The actor of a cancellation or a correction that was requested in the chat."""


@dataclass(frozen=True, slots=True)
class OrderChanges:
    """Starts changes. The order and its payment link stay valid until the change is confirmed.

    The change becomes the customer's basket, and takes over what was in it. One that has begun
    goes on.
    """

    uow: UnitOfWorkFactory

    async def start(self, tenant_id: TenantId, order_id: OrderId, *, notify: bool = True) -> Order:
        """Return the basket in which staff or a program change an order, also a part-paid one.

        Without ``notify``, the customer is not told when they confirm it.

        Raises:
            OrderNotFound, OrderNotChangeable: there is no order to change.
            CorrectionWaiting: staff have yet to decide the customer's request to cancel.
        """
        async with self.uow(tenant_id) as uow:  # a basket is locked before its order
            customer_id = (await uow.orders.get(order_id)).customer_id
        async with self.uow(tenant_id) as uow:
            basket = await find_basket(uow, customer_id)
            original = await uow.orders.get(order_id)
            await require_open_to_change(uow, original)
            original.require_not_blocked(BlockableStep.CHANGE)
            if basket is None or basket.replaces != order_id:
                basket = await _replace_basket(uow, basket, original)
            basket.become_staff_change(notify=notify)
            await uow.commit()
        return basket

    async def start_correction(
        self,
        order: Order,
        *,
        effect: Effect[Order] | None = None,
        fence: EffectKey | None = None,
    ) -> Order:
        """Return the basket in which the customer changes her order.

        A tool that goes on to change the basket passes a ``fence`` instead of an ``effect``.
        Raises `OrderNotChangeable`.
        """
        async with self.uow(order.tenant_id, effect or fence) as uow:
            basket = await find_basket(uow, order.customer_id)
            original = await uow.orders.get(order.id)
            if basket is None or basket.replaces != order.id:
                await require_open_to_change(uow, original)
                require_unpaid(original)
                basket = await _replace_basket(uow, basket, original)
            await uow.commit(journal_step_for(effect, basket))
        return basket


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


async def require_open_to_change(uow: UnitOfWork, order: Order) -> None:
    """Raise `OrderNotChangeable` if the order is paid or begun, or some money is unsettled."""
    require_changeable(order)
    attempts = await uow.payments.of_order(order.id)
    require_settled(order, (*attempts, *await uow.payments.receipts_of(order.id)))
    if any(attempt.unconfirmed for attempt in attempts):
        raise money_received()


async def _replace_basket(uow: UnitOfWork, basket: Order | None, original: Order) -> Order:
    at = await uow.now()
    if basket is not None:
        basket.cancel(actor=PLATFORM, reason="", at=at)
        await uow.flush()  # a customer has one draft at a time
    draft = start_change(original, at=at)
    draft.become_correction()
    for line in basket.lines if basket and basket.replaces is None else ():
        await add_to(uow, draft, OrderItem.of(line))
    uow.orders.add(draft)
    return draft
