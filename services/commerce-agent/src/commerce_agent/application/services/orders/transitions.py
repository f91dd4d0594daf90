"""Status changes of an order with their effects on stock, vouchers and tasks.

Each runs in the caller's transaction.
"""

from dataclasses import replace
from datetime import datetime

from commerce_agent.application.services.orders.changes import (
    PLATFORM,
    find_replaced,
)
from commerce_agent.application.services.payments.methods import require_current_payment_terms
from commerce_agent.application.services.payments.outcomes import complete_sale
from commerce_agent.application.services.vouchers import take_voucher_use
from commerce_agent.application.tasks import expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import CancellationRequest, Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payment_proof import ProofStatus
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.selling import Recap
from shared.kernel.errors import Conflict


class TooManyUnpaidOrders(Conflict):
    """Raised on confirmation. ``data['most']`` holds the limit."""

    code = "too_many_holds"
    message = "The customer has reached the shop's limit of unpaid orders."


async def confirm_order(
    uow: UnitOfWork,
    order: Order,
    agreed: Recap,
    *,
    at: datetime,
    in_chat: bool = False,
    note: str = "",
    scheduled_for: datetime | None = None,
) -> None:
    """Number the order, reserve its stock, and schedule its reminder and expiry.

    An order that it replaces is cancelled first.

    Raises as `OrderService.confirm` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    replaced = await find_replaced(uow, order)
    if (
        not replaced
        and await uow.orders.count_holds(order.customer_id) >= tenant.selling.most_holds
    ):
        raise TooManyUnpaidOrders(most=tenant.selling.most_holds)
    await require_current_payment_terms(uow, order)
    hold = tenant.hold(order.payment_method)
    number = tenant.order_number(await uow.orders.next_number(tenant.month(at)), at=at)
    if replaced is not None:
        await uow.stock.lock(replaced, order)
        request = CancellationRequest(actor=PLATFORM, reason=f"Replaced by {number}", at=at)
        await cancel_order(uow, replaced, request, at=at)
        await uow.flush()  # what it held, such as a voucher use, is free for the replacement
    order.confirm(
        agreed,
        number=number,
        hold=hold,
        at=at,
        in_chat=in_chat,
        note=note,
        scheduled_for=scheduled_for,
    )
    await uow.stock.reserve(order)
    await take_voucher_use(uow, order, at=at)
    # Free items in a shop that offers only links stay confirmed, as they always have.
    if not order.total.amount and (order.charges or order.payment_method):
        await uow.flush()  # the database follows the statuses one at a time
        await complete_sale(uow, order, at=at)
        return
    await uow.tx.enqueue(expiry_task(order))
    remind_at = replace(tenant.selling, hold=hold).reminder_at(at + hold)
    if remind_at is not None and not order.is_paid_at_hand_over:
        await uow.tx.enqueue(notification_task(NotificationKind.REMINDER, order.id, at=remind_at))


async def ship_order(uow: UnitOfWork, order: Order, *, tracking: str = "", at: datetime) -> None:
    """Mark the order shipped, and deduct its stock unless its payment already has.

    Raises `IllegalOrderTransition`, `BadText`.
    """
    held = order.holds_stock
    order.ship(tracking=tracking, at=at)
    if held:
        await uow.stock.consume(order)


async def open_payment(uow: UnitOfWork, order: Order) -> Payment | None:
    """Return the order's open payment attempt, if any."""
    attempts = await uow.payments.of_order(order.id)
    return next((each for each in attempts if each.status.is_open), None)


async def cancel_order(
    uow: UnitOfWork, order: Order, wish: CancellationRequest, *, at: datetime
) -> None:
    """Cancel the order as requested and release its stock.

    No payment may be open, unless its provider was just checked. Money that arrives later has to be
    refunded. Raises `IllegalOrderTransition`, `BadText`.
    """
    held = order.holds_stock
    if order.proof_at is not None:
        await uow.payment_proofs.decide(order.id, ProofStatus.CLOSED, at=at, actor=wish.actor)
    order.cancel(actor=wish.actor, reason=wish.reason, at=at)
    if held:
        await uow.stock.release(order)
