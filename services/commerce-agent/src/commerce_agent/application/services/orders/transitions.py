"""Status changes of an order with their effects on stock, vouchers and tasks.

Each runs in the caller's transaction.
"""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from commerce_agent.application.services.deadlines.timers import schedule_expiry
from commerce_agent.application.services.orders.shortages import require_not_sold_out
from commerce_agent.application.services.payments.applications import (
    complete_sale,
)
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.methods import require_current_payment_terms
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.vouchers import take_voucher_use
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import SaleEntered
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.orders.approvals import needs_approval
from commerce_agent.domain.services.payments.deadlines import reservation_time, time_until_pick_up
from commerce_agent.domain.value_objects.deposits import DUE_TIME
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.pricing import StaffCredit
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
    basket_id: OrderId | None = None,
    placed_at: datetime | None = None,
    corrects_stock: bool = False,
) -> None:
    """Number the order, reserve its stock, and schedule its reminder and expiry.

    ``basket_id`` is the basket that a staff order replaces. ``placed_at`` is the time of a sale
    that is recorded afterwards. With ``corrects_stock``, staff hold the goods, so neither a count
    nor "sold out today" stops the order.

    A yes from the chat that `needs_approval` leaves a basket that waits for staff.
    Raises as `OrderService.confirm` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    await _require_confirmable(uow, tenant, order, in_chat=in_chat)
    if not corrects_stock:
        await require_not_sold_out(uow, order)
    if in_chat and needs_approval(order, tenant.payment_settings.deposits):
        order.request_approval(agreed, at=at, note=note, scheduled_for=scheduled_for)
        return
    reserve_for = reservation_time(tenant, order, at, scheduled_for)
    if in_chat:
        reserve_for = max(reserve_for, time_until_pick_up(tenant, order, at, scheduled_for))
    number = await allocate_number(uow, tenant, order, at=placed_at or at)

    order.confirm(
        agreed,
        number=number,
        hold=reserve_for,
        at=at,
        in_chat=in_chat,
        note=note,
        scheduled_for=scheduled_for,
        placed_at=placed_at,
    )
    await uow.activity.note(SaleEntered(order_id=order.id, amount=order.total))
    sold_at = placed_at if placed_at and placed_at < at else None
    await uow.stock.reserve(order, corrects_stock=corrects_stock, sold_at=sold_at)
    await take_voucher_use(uow, order, at=placed_at or at)

    if order.status.is_paid or order.at_counter:
        return
    await take_waiting_proofs(uow, order, basket_id=basket_id or order.id, at=at)
    await _await_payment(uow, tenant, order, reserve_for=reserve_for, at=at)


async def allocate_number(uow: UnitOfWork, tenant: Tenant, order: Order, *, at: datetime) -> str:
    """Allocate the order's number. Test orders have a sequence of their own."""
    if order.is_test:
        # No real order is of this month, so the number is unique whatever the shop's prefix.
        return f"TEST-0000-{await uow.orders.next_number('0000'):04d}"
    return tenant.order_number(await uow.orders.next_number(tenant.month(at)), at=at)


async def _require_confirmable(
    uow: UnitOfWork, tenant: Tenant, order: Order, *, in_chat: bool
) -> None:
    """Check the rules that need more than the order itself."""
    if not (in_chat or order.takes_charges):  # in the chat, a recorded sale has the chat's terms
        return
    max_unpaid = tenant.selling.most_holds
    if await uow.orders.count_holds(order.customer_id) >= max_unpaid:
        raise TooManyUnpaidOrders(most=max_unpaid)
    await require_current_payment_terms(uow, order)


async def _await_payment(
    uow: UnitOfWork, tenant: Tenant, order: Order, *, reserve_for: timedelta, at: datetime
) -> None:
    """Start the wait for a confirmed order's money, or complete the sale if it costs nothing."""
    # Free items in a shop that offers only links stay confirmed, as they always have.
    if not order.total.amount and (order.charges or order.payment_method):
        await complete_sale(uow, order, at=at)
        return
    if (credit := order.adjustments.credit) and not (order.collect_later or order.exceeds_credit):
        grant_credit(tenant, order, credit, at=at)
    if order.is_on_credit:
        await process_rest(uow, order, at=at)
    elif order.kind.rules.expires:
        await schedule_expiry(uow, tenant, order, deadline=at + reserve_for)


def grant_credit(tenant: Tenant, order: Order, credit: StaffCredit, *, at: datetime) -> None:
    """Let a placed order be paid on the agreed day. An agreed deposit must come first."""
    due_at = datetime.combine(credit.pay_on, DUE_TIME, ZoneInfo(tenant.timezone))
    order.grant_agreed_credit(due_at, at=at)


async def ship_order(
    uow: UnitOfWork, order: Order, *, tracking: str = "", at: datetime, has_left: bool = False
) -> None:
    """Mark the order shipped, and deduct its stock unless its payment or a count already has.

    Raises as `Order.ship` does.
    """
    await uow.stock.give_counted(order)
    was_reserved = order.holds_stock
    order.ship(tracking=tracking, at=at, has_left=has_left)
    if was_reserved:
        await uow.stock.consume(order)


async def open_payment(uow: UnitOfWork, order: Order) -> Payment | None:
    """Return the order's open payment attempt, if any."""
    attempts = await uow.payments.of_order(order.id)
    return next((each for each in attempts if each.status.is_open), None)


async def deliver_order(
    uow: UnitOfWork, order: Order, *, at: datetime, notify: bool = True
) -> None:
    """Mark an order delivered. A customer who has paid the courier is no longer overdue.

    Without ``notify``, she is asked neither for a rating nor for the rest.
    """
    was_not_due = order.owes_on_delivery
    order.deliver(at=at, notify=notify)
    if order.awaits_remittance:
        await resolve_overdue(uow, order, at=at)
    elif was_not_due:  # its timer may have ended while it waited
        await process_rest(uow, order, at=at, notify=notify)
