"""The steps that only a sale at the counter has. Each runs in the caller's transaction."""

import random
from datetime import datetime

from commerce_agent.application.services.orders.transitions import ship_order
from commerce_agent.application.services.payments.applications import complete_sale
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import WALK_IN_NAMES, Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BadOrder
from commerce_agent.domain.value_objects.ids import WALK_IN
from commerce_agent.domain.value_objects.payments import PaymentMethod


async def add_walk_in_customer(uow: UnitOfWork) -> None:
    """Store the walk-in customer if it is missing, and lock its basket, where a sale begins."""
    await uow.orders.find_draft(WALK_IN)
    if await uow.customers.find(WALK_IN) is None:
        tenant = await uow.tenants.get(uow.tx.tenant_id)
        name = WALK_IN_NAMES[tenant.language]
        uow.customers.add(Customer(id=WALK_IN, tenant_id=tenant.id, name=name))
        await uow.flush()


async def tab_method(uow: UnitOfWork) -> PaymentMethod | None:
    """Return how a tab can be paid from home, so that a request names it and a proof finds it."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    return next((method for method in tenant.payment_settings.methods if method.needs_proof), None)


async def pay_at_counter(
    uow: UnitOfWork,
    order: Order,
    *,
    paid_into: str | None,
    actor: str,
    at: datetime,
    rng: random.Random,
) -> None:
    """Book a confirmed order's unpaid amount by its own method.

    Raises `BadOrder` if staff cannot record that method, and `BadReceipt` for an unknown account.
    """
    method = order.payment_method.manual_method if order.payment_method else None
    if method is None:
        raise BadOrder("Choose how the customer pays.")

    if order.outstanding.amount:
        options = ReceiptOptions(paid_into=paid_into)
        if order.confirmed_at != at:
            options["paid_at"] = order.confirmed_at
        await book_receipts(uow, [(order, None)], method, order.outstanding, actor, options, rng)
    elif not order.status.is_paid:
        await complete_sale(uow, order, at=at)


async def deliver_in_person(uow: UnitOfWork, order: Order, *, notify: bool = True) -> None:
    """Mark the goods of an order that is paid, or collected later, as delivered."""
    at = await uow.now()  # read again, so that the history has the payment first
    await ship_order(uow, order, at=at)
    order.deliver(at=at, notify=notify)
