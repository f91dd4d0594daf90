"""Ending an unpaid order that is cancelled or comes back, in the caller's transaction."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.application.services.payments.applications import (
    close_outdated_links,
    complete_sale,
    release_receipts,
)
from commerce_agent.application.services.payments.escalations import (
    escalate_unapplied,
    resolve_overdue,
)
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.tickets.returns import sync_ticket
from commerce_agent.application.tasks import notification_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import SaleCancelled
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import ReturnAmounts
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.orders.guards import require_returns_received
from commerce_agent.domain.services.orders.return_credits import (
    book_credit,
    credit_lost_units,
    credit_other_arrivals,
    drop_credits,
)
from commerce_agent.domain.services.returns import credit_of, is_all_back
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest


async def follow_debt(uow: UnitOfWork, order: Order, before: Order, *, at: datetime) -> bool:
    """Stop asking for the old amount if a return has changed the debt, and say whether it has."""
    if order.is_paid_by_customer and order.runs_unpaid:
        return False
    if not before.runs_unpaid or (order.runs_unpaid and order.amount_due == before.amount_due):
        return False
    await close_outdated_links(uow, order, at=at)
    if not order.amount_due.amount:
        await resolve_overdue(uow, order, at=at)
    await process_rest(uow, order, at=at)
    return True


async def has_come_back(uow: UnitOfWork, order: Order) -> bool:
    """Check whether returns have brought back all the goods of an unpaid order."""
    is_out = order.runs_unpaid and order.fulfilment_status.is_dispatched
    return is_out and is_all_back(order, await uow.returns.of_order(order.id))


async def end_if_settled(
    uow: UnitOfWork, order: Order, *, actor: str, at: datetime, by_credit: bool = True
) -> None:
    """Pay an order on which nothing is due, or cancel it if it has neither goods nor money."""
    if order.status is not OrderStatus.CONFIRMED or order.outstanding.amount:
        return
    if not order.paid and await has_come_back(uow, order):
        await take_back_order(uow, order, CancellationRequest(actor=actor, reason="", at=at))
    else:
        await complete_sale(uow, order, at=at, by_credit=by_credit)
    await uow.flush()  # its events come before those of a refund that follows


async def note_cancellation(uow: UnitOfWork, order: Order) -> None:
    """Note how a placed order stands before it is cancelled."""
    if order.number is None or order.called_off is not None or not uow.activity.is_noting:
        return
    receipts = await uow.payments.receipts_of(order.id)
    returns = await uow.returns.of_order(order.id)
    step = SaleCancelled(
        order_id=order.id,
        amount=order.total,
        before=order.standing,
        receipts={
            receipt.id: receipt.gross_applied[order.id]
            for receipt in receipts
            if order.id in receipt.gross_applied
        },
        refund_count=len(order.refunds.done),
        ended_return_ids=tuple(each.id for each in returns if each.status.is_open),
    )
    await uow.activity.note(step)


async def take_back_order(
    uow: UnitOfWork, order: Order, request: CancellationRequest, *, restock: bool = True
) -> None:
    """Cancel an unpaid order that has left the shop, and complete its received returns.

    Only the units that no return has brought back are restocked. Without ``restock`` they are lost.

    Raises `IllegalOrderTransition`, `AdvanceUnpaid`, `ReturnUnderWay`, `BadText`.
    """
    returns = await uow.returns.of_order(order.id)
    at = request.at
    order.take_back(at=at)
    require_returns_received(returns)
    drop_credits(order, returns)
    for each in (each for each in returns if each.status.is_open):
        book_credit(order, each, at=at, whole=True)
        value = credit.amount if (credit := credit_of(order, each)) else 0
        each.complete(ReturnAmounts(credit=value, deducted=value), None, actor=request.actor, at=at)
        await uow.stock.release_wanted(order, each)
        await sync_ticket(uow, each, actor=request.actor)
    credit_other_arrivals(order, returns, at=at)
    if restock:
        await uow.stock.put_back(order)
        await cancel_order(uow, order, request, at=at)
        return
    credit_lost_units(order, at=at)
    await cancel_order(uow, order, replace(request, notify=False), at=at)
    if request.notify:  # the usual message says that the parcel came back
        await uow.tx.enqueue(notification_task(NotificationKind.CANCELLED_BY_SHOP, order.id))


async def cancel_order(
    uow: UnitOfWork, order: Order, wish: CancellationRequest, *, at: datetime
) -> None:
    """Cancel the order as requested and release its stock, and its money unless that is kept.

    No payment may be open, unless its provider was just checked. Money that arrives later has to be
    refunded. Raises `IllegalOrderTransition`, `BadText`.
    """
    was_reserved = order.holds_stock
    order.cancel(actor=wish.actor, reason=wish.reason, at=at)
    if was_reserved:
        await uow.stock.release(order)
    await resolve_overdue(uow, order, at=at)
    if order.paid and not wish.keep_deposit:
        for receipt in await release_receipts(uow, order, actor=wish.actor, at=at):
            await escalate_unapplied(uow, order, receipt)  # she is promised a refund
    if wish.notify:
        await notify_cancelled(uow, order)


async def notify_cancelled(uow: UnitOfWork, order: Order) -> None:
    """Tell the customer that staff ended their order. A basket has no number and ends untold."""
    is_returned = order.fulfilment_status is FulfilmentStatus.RETURNED
    kind = NotificationKind.RETURNED if is_returned else NotificationKind.CANCELLED_BY_SHOP
    if order.number:
        await uow.tx.enqueue(notification_task(kind, order.id))
