"""Reversing a refund that staff recorded by mistake, with new entries of today."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.bank_lines.links.entries import release_entry
from commerce_agent.application.services.notifications.undone import drop_undone_messages
from commerce_agent.application.services.payments.applications import (
    book_applied,
    end_payment_requests,
    lock_orders,
    repay_advance,
)
from commerce_agent.application.services.payments.escalations import (
    leave_unapplied,
    resolve_unapplied,
)
from commerce_agent.application.services.payments.refunds import orders_concerned
from commerce_agent.application.services.payments.returns import reopen_return
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.returns import RefundPaid
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.entities.payments.payout import (
    CannotReverseRefund,
    Payout,
    RefundNotFound,
)
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, RefundId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.domain.value_objects.pricing import Refunds, Share
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, Tally


def find_payout(payment: Payment, refund_id: RefundId) -> Payout:
    """Raises `RefundNotFound`."""
    for each in payment.payouts:
        if each.id == refund_id:
            return each
    raise RefundNotFound


async def orders_to_lock(
    uow: UnitOfWork, payment_id: PaymentId, refund_id: RefundId
) -> set[OrderId]:
    """Return the orders that it can change. Raises `PaymentNotFound`, `RefundNotFound`."""
    payment = await uow.payments.get(payment_id)
    refunded = (each.order_id for each in find_payout(payment, refund_id).parts)
    return await orders_concerned(uow, [payment.order_id, *refunded])


async def reverse_refund(
    uow: UnitOfWork, payment: Payment, refund_id: RefundId, *, reason: str, actor: str
) -> None:
    """Undo a refund on every receipt that paid a part of it, and on its orders and its return.

    Raises `CannotReverseRefund`, `RefundInProgress`.
    """
    asked = find_payout(payment, refund_id)
    at = await uow.now()
    order_ids = [part.order_id for part in asked.parts] or [payment.order_id]
    await _require_reversible(uow, asked, order_ids)
    payouts = await _payouts_by_receipt(uow, refund_id, order_ids)

    parts = [part for payout in payouts.values() for part in payout.parts]
    amounts = Counter[OrderId]()
    for part in parts:
        if part.amount > 0:
            amounts[part.order_id] += part.amount
    status_before = {part.order_id: part.status for part in parts}
    orders = await lock_orders(uow, amounts)
    repaid = {
        order_id: order
        for order_id, order in orders.items()
        if _takes_back(order, status_before[order_id], amounts[order_id])
    }

    for receipt, payout in payouts.items():
        receipt.reverse_payout(payout, repaid, actor=actor, reason=reason, at=at)
    with _refusing_if_out_of_stock():
        for order in repaid.values():
            if status_before[order.id].is_paid:
                await _undo_sale_refund(uow, order, refund_id, amounts[order.id], actor, at)
            else:
                await _undo_unpaid_refund(uow, order, amounts[order.id], at)
        if asked.return_id is not None:
            found = await uow.returns.get(asked.return_id)
            if not found.status.is_open:
                await reopen_return(uow, orders[found.order_id], found, actor=actor, at=at)

    await _settle_receipts(uow, payouts, repaid, actor, at)
    await release_entry(uow, refund_id)
    await uow.activity.note_undone(RefundPaid.of(list(payouts), refund_id))
    await drop_undone_messages(uow)


async def _require_reversible(
    uow: UnitOfWork, payout: Payout, order_ids: Sequence[OrderId]
) -> None:
    """Check that the refund can still be reversed. Raises `CannotReverseRefund`."""
    if payout.reversed_at is not None:
        raise CannotReverseRefund
    if payout.is_with_provider:
        raise CannotReverseRefund("A provider paid a part of this refund, so it stands.")
    for order_id in order_ids:
        order = await uow.orders.get(order_id)
        customer = await uow.customers.get(order.customer_id)
        if customer.is_erased:
            raise CannotReverseRefund("This refund's customer has been erased, so it stands.")


async def _payouts_by_receipt(
    uow: UnitOfWork, refund_id: RefundId, order_ids: Sequence[OrderId]
) -> dict[Payment, Payout]:
    """Return each receipt's part of a refund. Raises `CannotReverseRefund`, `RefundInProgress`."""
    receipts: set[Payment] = set()
    for order_id in order_ids:
        receipts.update(await uow.payments.receipts_of(order_id))
    if any(receipt.refund_due for receipt in receipts):
        raise RefundInProgress

    payouts = {
        receipt: payout
        for receipt in receipts
        for payout in receipt.payouts
        if payout.id == refund_id
    }
    for receipt in payouts:
        if receipt.status in (PaymentStatus.DISPUTED, PaymentStatus.REVERSED):
            raise CannotReverseRefund("The payment of this refund is disputed or reversed.")
    return payouts


@contextmanager
def _refusing_if_out_of_stock() -> Iterator[None]:
    """Turn `OutOfStock` into `CannotReverseRefund`."""
    try:
        yield
    except OutOfStock as error:
        text = Detail(
            "Too few units of %(sku)s are in stock to undo this refund.", sku=error.data["sku"]
        )
        raise CannotReverseRefund(text, **error.data) from error


async def _undo_unpaid_refund(uow: UnitOfWork, order: Order, amount: int, at: datetime) -> None:
    """Give an order that was not paid in full its money again."""
    if order.status is OrderStatus.CANCELLED:
        order.restore(amount)
        return
    await book_applied(uow, order, amount, at=at, is_carried=True)
    await end_payment_requests(uow, order, at)


async def _settle_receipts(
    uow: UnitOfWork,
    payouts: Mapping[Payment, Payout],
    repaid: Mapping[OrderId, Order],
    actor: str,
    at: datetime,
) -> None:
    """Stop bearing the fees of the ``repaid`` orders, and report money that no order took back."""
    for receipt, payout in payouts.items():
        orders = [repaid[part.order_id] for part in payout.parts if part.order_id in repaid]
        for order in orders:
            keep_fee_again(receipt, order, actor, at)

        taken_from_orders = sum(part.amount for part in payout.parts)
        if len(orders) < len(payout.parts) or payout.amount > taken_from_orders:
            own_order = await uow.orders.get(receipt.order_id)
            await leave_unapplied(uow, own_order, receipt)


def _takes_back(order: Order, before: OrderStatus, amount: int) -> bool:
    """Check that the order still has a place for the money. Raises `CannotReverseRefund`."""
    if not before.is_paid:
        is_due = order.called_off is None and amount <= order.amount_due.amount
        return is_due or before is OrderStatus.CANCELLED
    if order.is_reversed or not (order.can_reopen or order.status is OrderStatus.REFUNDED):
        raise CannotReverseRefund("The order has ended since this refund.")
    return True


async def _undo_sale_refund(
    uow: UnitOfWork, order: Order, refund_id: RefundId, amount: int, actor: str, at: datetime
) -> None:
    """Give a paid order its money and its units again, and its status if the refund ended it."""
    has_ended = order.status is OrderStatus.REFUNDED
    if has_ended and order.refunds.done[-1].id != refund_id:
        raise CannotReverseRefund("A later refund ended this order. Reverse that one first.")
    undone = order.undo_refund(refund_id, at=at)
    order.restore(amount)
    await _take_units(uow, order, [share for each in undone for share in each.shares])
    if not has_ended:
        await repay_advance(uow, order, at=at)
        return
    # The shipping and fees of an order that had nothing left to send became unapplied.
    for receipt in await uow.payments.receipts_of(order.id):
        if part := min(receipt.balance.unapplied, order.outstanding.amount):
            receipt.apply(order.id, part, actor=actor, at=at)
            order.restore(part)
            await resolve_unapplied(uow, receipt, at=at)
    if order.outstanding.amount:
        raise CannotReverseRefund("The rest of this order's money has been refunded or used since.")
    await uow.flush()  # the database resumes only an order that has money
    order.resume(at=at)


async def _take_units(uow: UnitOfWork, order: Order, shares: Sequence[Share]) -> None:
    """Take a refund's units for the order again. Raises `OutOfStock`."""

    def part(units: Mapping[str, Exact]) -> Order:
        lines = (replace(order.lines[int(key) - 1], quantity=n) for key, n in units.items() if n)
        return replace(order, lines=tuple(lines), refunds=Refunds())

    refunded = Tally[str]()
    restocked = Tally[str]()
    for each in shares:
        refunded[each.item] += each.units
        restocked[each.item] += each.restocked
    await uow.stock.reserve_again(part(restocked))
    if order.holds_stock:  # it waits for payment again, so its units are only reserved
        await uow.stock.put_back(part(refunded - restocked))
        await uow.stock.reserve_again(part(refunded - restocked))
    else:
        await uow.stock.consume(part(restocked))


def keep_fee_again(receipt: Payment, order: Order, actor: str, at: datetime) -> None:
    """Stop bearing a fee once the order has some of the receipt's own money again."""
    fee = receipt.borne_fees.get(order.id, 0)
    if 0 < fee < receipt.applied.get(order.id, 0):
        receipt.move_fee(order.id, -fee, order.id, actor=actor)
        order.bear_fee(-fee, at=at)
