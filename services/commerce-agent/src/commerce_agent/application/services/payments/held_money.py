"""Paying a customer's debts with the money that the shop holds for her.

Her balance counts that money already, so it moves only as a part of staff's own step. Each
function runs in the caller's transaction.
"""

from collections.abc import Collection, Sequence

from commerce_agent.application.services.payments.applications import (
    book_applied,
    end_payment_requests,
    lock_orders,
)
from commerce_agent.application.services.payments.escalations import resolve_unapplied
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.payments import MoneyApplied
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.services.payments.held_money import HeldMoney, HeldShares
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId


async def read_held(uow: UnitOfWork, customer_ids: Collection[CustomerId]) -> HeldMoney:
    """Read what these customers' held money covers. Several have no common credit."""
    covered: dict[OrderId, int] = {}
    held = 0
    for customer_id in customer_ids:
        if payments := await uow.payments.held_for(customer_id):
            held += sum(payment.balance.unapplied for payment in payments)
            covered |= await uow.payments.covered_debts(customer_id)
    return HeldMoney(covered, held - sum(covered.values()) if len(customer_ids) == 1 else 0)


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
    uow: UnitOfWork, orders: Sequence[Order], shares: HeldShares, *, actor: str
) -> None:
    """Book the shares beside a receipt for these orders, and their customers' other covered debts.

    Raises `VersionConflict` if the money that staff saw is no longer held.
    """
    customer_ids = {order.customer_id for order in orders}
    for customer_id in sorted(customer_ids):
        await _lock(uow, customer_id, shares)
    covered = (await read_held(uow, customer_ids)).covered
    own = {order.id for order in orders}
    others = {order_id: amount for order_id, amount in covered.items() if order_id not in own}
    for order_id, amount in {**others, **shares}.items():
        order = await uow.orders.get(order_id)
        if not order.is_payable or await _pay(uow, order, actor=actor, limit=amount) != amount:
            raise VersionConflict


async def settle_covered(uow: UnitOfWork, orders: Sequence[Order], *, actor: str) -> None:
    """Use the held money if it covers all that a receipt has left due on one of its orders."""
    for order in orders:
        if not (order.is_part_paid and order.outstanding.amount):
            continue
        await uow.flush()
        covered = await uow.payments.covered_debts(order.customer_id)
        if covered.get(order.id) == order.outstanding.amount:
            await use_held_money(uow, order.customer_id, actor=actor)


async def _lock(uow: UnitOfWork, customer_id: CustomerId, others: Collection[OrderId] = ()) -> bool:
    """Lock the orders of the held money and the debts that it covers. False if none is held."""
    sources = await uow.payments.orders_with_held(customer_id)
    covered = await uow.payments.covered_debts(customer_id) if sources else {}
    await lock_orders(uow, [*sources, *covered, *others])
    return bool(sources)


async def _pay(uow: UnitOfWork, order: Order, *, actor: str, limit: int | None = None) -> int:
    """Apply held money, the oldest first, and return how much. A proof is of other money."""
    due = min(order.outstanding.amount, limit or order.outstanding.amount)
    at = await uow.now()
    applied = 0
    for payment in await uow.payments.held_for(order.customer_id):
        if part := min(payment.balance.unapplied, due - applied):
            payment.apply(order.id, part, actor=actor, at=at)
            await uow.activity.note(MoneyApplied.of(payment, order, part, already_applied=applied))
            await resolve_unapplied(uow, payment, at=at)
            applied += part
    if applied:
        await book_applied(uow, order, applied, at=at, is_carried=True, keeps_proof=True)
        await end_payment_requests(uow, order, at)
        await uow.flush()
    return applied
