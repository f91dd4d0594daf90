"""Applying receipts to orders, and taking them off again.

Each function runs in the caller's transaction, which holds the locks of all orders concerned.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from commerce_agent.application.services.payments.escalations import (
    leave_unapplied,
    resolve_missing_account,
    resolve_overdue,
    resolve_sold_out_proof,
)
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.tasks import check_task, expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.services.orders.return_credits import renew_credits
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.payments.near_amounts import undo_rounding
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus


async def lock_orders(uow: UnitOfWork, order_ids: Iterable[OrderId]) -> dict[OrderId, Order]:
    """Lock orders in the order of their ids, so that two callers cannot deadlock."""
    return {each: await uow.orders.get(each) for each in sorted(set(order_ids))}


async def book_applied(
    uow: UnitOfWork,
    order: Order,
    amount: int,
    *,
    at: datetime,
    is_carried: bool = False,
    keeps_proof: bool = False,
    is_remittance: bool = False,
) -> None:
    """Count money that a receipt applied, and complete the sale if nothing is outstanding.

    An expired order must have its stock reserved again. Raises as `Order.receive` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    term = tenant.payment_settings.deposits.term
    order.receive(amount, at=at, term=term, is_carried=is_carried, is_remittance=is_remittance)
    await repay_advance(uow, order, at=at)
    if order.outstanding.amount:
        await process_rest(uow, order, at=at)
        return

    await complete_sale(uow, order, at=at, keeps_proof=keeps_proof)
    if not order.gross_paid and order.refunds.done[-1].is_paid_out:
        order.refund(at=at)  # all of its money went back before it came


async def repay_advance(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Repay what the shop has advanced for an order, as far as its receipts hold money."""
    if not order.advanced:
        return
    await uow.flush()  # the ledger tells which receipts pay the order
    for receipt in await paying_receipts(uow, order):
        part = min(order.advanced, receipt.gross_applied[order.id])
        if part and receipt.refund_due is None:
            bear_fee(receipt, order, part, actor=receipt.recorded_by, at=at)
            receipt.move_advance(order.id, -part, actor=receipt.recorded_by)
            order.advance(-part)


async def undo_repayments(uow: UnitOfWork, payment: Payment, *, actor: str) -> None:
    """Leave the advances that a receipt repaid open again, before it is reversed."""
    for order_id, amount in payment.withdraw_advances(actor=actor).items():
        order = await uow.orders.get(order_id)
        order.advance(amount)
        if order.status is OrderStatus.REFUNDED and not order.is_reversed:
            await uow.flush()  # the database resumes only an order that has money
            order.resume(at=await uow.now())


async def complete_sale(
    uow: UnitOfWork,
    order: Order,
    *,
    at: datetime,
    keeps_proof: bool = False,
    by_credit: bool = False,
) -> None:
    """Mark the order paid, deduct its stock, and queue checks that close its open payment pages."""
    had_proof = order.proof_at is not None
    order.pay(at=at, keeps_proof=keeps_proof, by_credit=by_credit)
    if had_proof and order.proof_at is None:
        await uow.payment_proofs.decide(order.id, ProofStatus.CLOSED, at=at)
        await resolve_sold_out_proof(uow, order, at=at)
    await resolve_overdue(uow, order, at=at)
    if not order.fulfilment_status.is_dispatched:  # a COD order's stock left with the parcel
        await uow.stock.consume(order)
    for other in await uow.payments.of_order(order.id):
        if other.status.is_open:
            await uow.tx.enqueue(check_task(other.id))


async def close_outdated_links(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Close an order's open payment pages, which ask for an amount that is no longer due."""
    for link in await uow.payments.of_order(order.id):
        if link.status.is_open:
            link.close(at=at)
            await uow.tx.enqueue(check_task(link.id))


async def end_payment_requests(uow: UnitOfWork, order: Order, at: datetime) -> None:
    """End the links and the ticket that ask for the amount which was due before."""
    await resolve_missing_account(uow, order, at=at)
    if order.is_part_paid:
        await close_outdated_links(uow, order, at=at)


async def paying_receipts(uow: UnitOfWork, order: Order) -> list[Payment]:
    """Return the receipts that hold what the customer has paid for an order."""
    receipts = await uow.payments.receipts_of(order.id)
    return [each for each in receipts if each.status.has_money and order.id in each.gross_applied]


def bear_fee(receipt: Payment, order: Order, leaving: int, *, actor: str, at: datetime) -> None:
    """Let the shop stand in for a kept fee, if ``leaving`` takes all of the receipt's money."""
    order.bear_fee(receipt.bear_fee(order.id, leaving, actor=actor), at=at)


async def release_receipts(
    uow: UnitOfWork, order: Order, *, actor: str, at: datetime
) -> list[Payment]:
    """Make all of an order's money unapplied, and return the receipts that held it."""
    parts = await take_off(uow, order, order.gross_paid, actor=actor, at=at)
    return [receipt for receipt, _ in parts]


async def take_off(
    uow: UnitOfWork, order: Order, amount: int, *, actor: str, at: datetime
) -> list[tuple[Payment, int]]:
    """Make some of an order's money unapplied, the newest first, and return each receipt's part."""
    parts = []
    receipts = await paying_receipts(uow, order)
    for receipt in sorted(receipts, key=lambda each: each.created_at, reverse=True):
        if part := min(amount, receipt.gross_applied[order.id]):
            bear_fee(receipt, order, part, actor=actor, at=at)
            receipt.unapply(order.id, part, actor=actor, at=at)
            order.withdraw(part)
            parts.append((receipt, part))
            amount -= part
    return parts


async def carry_receipts(
    uow: UnitOfWork,
    shares: Sequence[tuple[Payment, int]],
    order: Order,
    *,
    actor: str,
    at: datetime,
) -> None:
    """Pay an order with these unapplied amounts, as no new payment. A surplus stays hers."""
    carried = 0
    for receipt, amount in shares:
        if part := min(amount, order.outstanding.amount - carried):
            receipt.apply(order.id, part, actor=actor, at=at)
            carried += part
        if part < amount:
            await leave_unapplied(uow, order, receipt)
    if carried:
        await book_applied(uow, order, carried, at=at, is_carried=True)


async def withdraw_from_orders(
    uow: UnitOfWork, payment: Payment, before: Mapping[OrderId, int]
) -> list[tuple[Order, int]]:
    """Tell each order what it lost since `Payment.applied` was ``before``; return the losses."""
    losses = {key: amount - payment.applied.get(key, 0) for key, amount in before.items()}
    orders = await lock_orders(uow, (key for key, lost in losses.items() if lost))
    for order in orders.values():
        order.withdraw(losses[order.id])
    return [(order, losses[order.id]) for order in orders.values()]


async def reopen_order(uow: UnitOfWork, order: Order, uncollected: int, *, at: datetime) -> None:
    """Make an order that lost money wait for it again. One that has ended stays as it is.

    ``uncollected`` is the part of that money which did not come from a courier.
    """
    if not order.can_reopen:
        return
    await repay_advance(uow, order, at=at)
    await uow.flush()  # the database reopens an order only after its money has left
    was_paid = order.status.is_paid
    tenant = await uow.tenants.get(order.tenant_id)
    order.reopen(hold=reservation_time(tenant, order, at), at=at, uncollected=uncollected)
    undo_rounding(order)
    if order.fulfilment_status.is_dispatched:
        renew_credits(order, await uow.returns.of_order(order.id), at=at)
    if was_paid and order.holds_stock:
        await uow.stock.put_back(order)
        await uow.stock.reserve_again(order)
    await uow.tx.enqueue(expiry_task(order))
