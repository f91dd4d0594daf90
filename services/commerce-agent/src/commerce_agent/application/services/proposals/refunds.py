"""Books a proposed refund and ends its order, in the caller's transaction."""

from dataclasses import replace
from uuid import UUID

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.orders.transitions import open_payment
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.endings import cancel_order, note_cancellation
from commerce_agent.application.services.payments.refunds import (
    RefundRequest,
    orders_concerned,
    refund_order,
    refund_receipt,
)
from commerce_agent.application.services.tickets.called_off import report_called_off
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposedRefund
from commerce_agent.domain.entities.proposals.proposal import NothingToRefund
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest


async def lock_refundable(uow: UnitOfWork, books: InBooks, customer_id: CustomerId) -> None:
    """Lock the orders from whose receipts a refund may come."""
    named = [books.order.id] if books.order else []
    held = await uow.payments.orders_with_held(customer_id)
    await lock_orders(uow, await orders_concerned(uow, [*named, *held]))


async def book_proposed_refund(
    uow: UnitOfWork,
    proposed: ProposedRefund,
    books: InBooks,
    customer_id: CustomerId,
    *,
    amount: int,
    paid_from: str | None,
    actor: str,
) -> UUID:
    """Book it, and return the refund's id. Raises `NothingToRefund`, and as `refund_order` does."""
    request = RefundRequest(
        actor=actor,
        amount=amount,
        by_hand=True,
        method=proposed.method,
        paid_from=paid_from,
        paid_at=min(proposed.at, await uow.now()),
    )
    order = books.order and await uow.orders.get(books.order.id)
    cancels = books.is_cancelled_by(proposed)
    if order and order.gross_paid and (cancels or amount > books.unapplied):
        receipts = await refund_order(uow, order, request)
    else:
        receipts = await _refund_held(uow, customer_id, request, amount)
    if order and cancels:
        await uow.flush()
        await _end(uow, order, actor=actor)
    return receipts[0].payouts[-1].id


async def _refund_held(
    uow: UnitOfWork, customer_id: CustomerId, request: RefundRequest, amount: int
) -> list[Payment]:
    receipts = []
    for receipt in reversed(await uow.payments.held_for(customer_id)):
        if part := min(receipt.balance.unapplied, amount):
            receipts += await refund_receipt(uow, receipt, replace(request, amount=part))
            amount -= part
    if amount:
        raise NothingToRefund
    return receipts


async def _end(uow: UnitOfWork, order: Order, *, actor: str) -> None:
    """Cancel an order, whose other money the shop keeps. Staff are told of one that has to stay."""
    if order.status not in IN_PROGRESS_STATUSES:
        return
    if order.status.is_paid or await open_payment(uow, order):
        await report_called_off(uow, order)
        return
    at = await uow.now()
    await note_cancellation(uow, order)
    request = CancellationRequest(actor=actor, reason="", at=at, keep_deposit=True)
    await cancel_order(uow, order, request, at=at)
