"""Proposing and confirming that the goods of recorded sales are with their customers."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.orders.counter_sales import deliver_in_person
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import deliver_order
from commerce_agent.application.services.payments.applications import complete_sale
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import GoodsDelivered, GoodsKept
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.events.order_events import OrderPrepared
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId


async def propose_delivery(
    uow: UnitOfWork, order_id: OrderId, *, message_id: UUID, at: datetime
) -> None:
    """Put a recorded sale on the list of deliveries to confirm, with the message that shows it.

    ``at`` is the time of that message. Nothing happens unless the order `awaits_delivery`, or if
    `is_delivery_proposed` already.
    """
    if order := await uow.orders.find(order_id):
        order.propose_delivery(message_id, at=at)


async def give_counted_when_packed(uow: UnitOfWork, event: OrderPrepared) -> None:
    """Keep a count that missed a sale's goods, which had left or were put aside."""
    await uow.stock.give_counted(await uow.orders.get(event.order_id))


@dataclass(slots=True)
class ConfirmedDeliveries:
    """The result of `DeliveryConfirmations.confirm`."""

    closed: list[Order] = field(default_factory=list)
    counted: list[Order] = field(default_factory=list)
    """Those of them whose goods a stock count had taken off."""
    refused: list[Order] = field(default_factory=list)
    """Those that need something else first, such as a decision on the customer's request."""


@dataclass(frozen=True, slots=True)
class DeliveryConfirmations:
    """Each sale has its own transaction. One that no longer `awaits_delivery` is left alone."""

    uow: UnitOfWorkFactory

    async def confirm(
        self, tenant_id: TenantId, order_ids: Iterable[OrderId], *, actor: str
    ) -> ConfirmedDeliveries:
        """Mark sales as delivered, without a message. What is unpaid becomes a debt."""
        result = ConfirmedDeliveries()
        for order_id in order_ids:
            async with self.uow(tenant_id) as uow:
                order = await uow.orders.find(order_id)
                if order is None or not order.awaits_delivery:
                    continue
                try:
                    async with noting(uow, order, GoodsDelivered):
                        was_counted = await _deliver(uow, order, actor=actor)
                except Conflict:
                    result.refused.append(order)
                    continue
                await uow.commit()

            result.closed.append(order)
            if was_counted:
                result.counted.append(order)
        return result

    async def decline(self, tenant_id: TenantId, order_ids: Iterable[OrderId]) -> None:
        """Note that staff still have the goods of these sales."""
        for order_id in order_ids:
            async with self.uow(tenant_id) as uow:
                order = await uow.orders.find(order_id)
                if order is not None and order.awaits_delivery:
                    async with noting(uow, order, GoodsKept):
                        order.decline_delivery(at=await uow.now())
                    await uow.stock.withdraw_counted(order)
                    await uow.commit()


async def _deliver(uow: UnitOfWork, order: Order, *, actor: str) -> bool:
    """Deliver a sale, and return whether a stock count had taken its goods off."""
    at = await uow.now()
    order.note_goods_left(by=at)
    was_counted = await uow.stock.give_counted(order)

    if order.is_in_shop and not await _has_courier(uow, order):
        order.note_no_courier()
    if order.delivery_gives_credit:
        await _give_credit(uow, order, actor=actor, at=at)
    elif not (order.status.is_paid or order.total.amount):
        await complete_sale(uow, order, at=at)
    if order.fulfilment_status.is_dispatched:
        await deliver_order(uow, order, at=at, notify=False)
    else:
        await deliver_in_person(uow, order, notify=False)
    await uow.flush()  # the handlers of its events can change what is owed

    await process_rest(uow, order, at=at)
    return was_counted


async def _has_courier(uow: UnitOfWork, order: Order) -> bool:
    """Check for a booking, which has only a tracking number if staff made it elsewhere."""
    return bool(order.tracking) or await uow.shipments.find_live(order.id) is not None


async def _give_credit(uow: UnitOfWork, order: Order, *, actor: str, at: datetime) -> None:
    if order.is_due_on_delivery:
        await resolve_overdue(uow, order, at=at)
    term = (await uow.tenants.get(order.tenant_id)).payment_settings.deposits.term
    order.give_credit_on_delivery(at=at, term=term, actor=actor)
