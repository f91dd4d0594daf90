"""Paying a customer's debts with the money that the shop holds for her.

Her balance counts that money already, so it moves only as a part of staff's own step. Each
function runs in the caller's transaction.
"""

from collections.abc import Sequence

from commerce_agent.application.services.payments.applications import (
    book_applied,
    end_payment_requests,
    lock_orders,
)
from commerce_agent.application.services.payments.escalations import resolve_unapplied
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.payments import MoneyApplied
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId


async def use_held_money(
    uow: UnitOfWork, customer_id: CustomerId, *, actor: str, sale: Order | None = None
) -> None:
    """Pay a customer's debts, the oldest first, and then a new ``sale`` that is no debt yet."""
    await uow.flush()
    if not await _lock(uow, customer_id):
        return
    covered = await uow.payments.covered_debts(customer_id)
    for order_id in covered:
        await _pay(uow, await uow.orders.get(order_id), actor=actor)
    if sale is not None and sale.id not in covered and sale.is_payable and not sale.is_test:
        await _pay(uow, sale, actor=actor)


async def use_held_before(
    uow: UnitOfWork,
    customer_id: CustomerId,
    order_ids: Sequence[OrderId],
    *,
    actor: str,
    expected_receipts: int | None,
) -> None:
    """Use the held money before a receipt for these orders. Raises `VersionConflict`."""
    await _lock(uow, customer_id, order_ids)
    expect_version(len(await uow.payments.receipts_of(order_ids[0])), expected_receipts)
    await use_held_money(uow, customer_id, actor=actor)


async def settle_covered(uow: UnitOfWork, orders: Sequence[Order], *, actor: str) -> None:
    """Use the held money if it covers all that a receipt has left due on one of its orders."""
    for order in orders:
        if not (order.is_part_paid and order.outstanding.amount):
            continue
        await uow.flush()
        covered = await uow.payments.covered_debts(order.customer_id)
        if covered.get(order.id) == order.outstanding.amount:
            await use_held_money(uow, order.customer_id, actor=actor)


async def _lock(uow: UnitOfWork, customer_id: CustomerId, others: Sequence[OrderId] = ()) -> bool:
    """Lock the orders of the held money and the debts that it covers. False if none is held."""
    sources = await uow.payments.orders_with_held(customer_id)
    covered = await uow.payments.covered_debts(customer_id) if sources else {}
    await lock_orders(uow, [*sources, *covered, *others])
    return bool(sources)


async def _pay(uow: UnitOfWork, order: Order, *, actor: str) -> None:
    """Apply held money to an order, the oldest first. A waiting proof is of other money."""
    at = await uow.now()
    applied = 0
    for payment in await uow.payments.held_for(order.customer_id):
        if part := min(payment.balance.unapplied, order.outstanding.amount - applied):
            payment.apply(order.id, part, actor=actor, at=at)
            await uow.activity.note(MoneyApplied.of(payment, order.id, part))
            await resolve_unapplied(uow, payment, at=at)
            applied += part
    if applied:
        await book_applied(uow, order, applied, at=at, is_carried=True, keeps_proof=True)
        await end_payment_requests(uow, order, at)
        await uow.flush()
