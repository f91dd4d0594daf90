"""The steps after staff place or change an order, in the caller's transaction."""

import random
from contextlib import AbstractAsyncContextManager, nullcontext
from datetime import datetime

from commerce_agent.application.services.orders.counter_sales import (
    deliver_in_person,
    pay_at_counter,
)
from commerce_agent.application.services.orders.new_order import Checkout, NewOrder
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.payments.applications import complete_sale
from commerce_agent.application.services.payments.held_money import use_held_money
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import (
    GoodsDelivered,
    PaydaySet,
    StandingChanged,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId


async def check_out(
    uow: UnitOfWork,
    order: Order,
    new: NewOrder,
    basket_id: OrderId | None,
    *,
    actor: str,
    at: datetime,
    rng: random.Random,
    notify: bool = True,
) -> None:
    """Take a confirmed order's money or set its time to pay, and hand over what leaves now."""
    match new.checkout:
        case Checkout.COUNTER:
            if new.uses_held:
                await use_held_money(uow, order.customer_id, actor=actor, sale=order)
            if order.needs_proof and (basket_id or new.recorded):  # its payment approves them
                await take_waiting_proofs(uow, order, basket_id=basket_id or order.id, at=at)
            await pay_at_counter(uow, order, paid_into=new.paid_into, actor=actor, at=at, rng=rng)
        case Checkout.TAB if not (order.total.amount or order.status.is_paid):
            await complete_sale(uow, order, at=at)
        case _:
            async with _step(uow, order, new, PaydaySet):
                await _set_time_to_pay(uow, order, new, actor=actor, at=at)
            if new.uses_held:  # after the day to pay is set, which its money would start
                await use_held_money(uow, order.customer_id, actor=actor, sale=order)

    if new.leaves_now:
        async with _step(uow, order, new, GoodsDelivered):
            await deliver_in_person(uow, order, notify=notify)


def _step(
    uow: UnitOfWork, order: Order, new: NewOrder, kind: type[StandingChanged]
) -> AbstractAsyncContextManager[None]:
    """Note a step of a change for its undo. A new order is undone as a whole."""
    return noting(uow, order, kind) if order.id == new.replaces else nullcontext()


async def _set_time_to_pay(
    uow: UnitOfWork, order: Order, new: NewOrder, *, actor: str, at: datetime
) -> None:
    if order.status.is_paid:
        return
    if new.on_credit or new.is_handed_over:
        term = (await uow.tenants.get(order.tenant_id)).payment_settings.deposits.term
        order.allow_collect_later(at=at, due_at=new.pay_by, term=term, actor=actor)
    elif new.pay_by is not None:
        order.set_agreed_payday(new.pay_by)
    else:
        return
    await uow.tx.enqueue(expiry_task(order))  # it follows the due date
