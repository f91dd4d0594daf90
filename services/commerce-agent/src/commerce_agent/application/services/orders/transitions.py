"""Status changes of an order with their effects on stock, vouchers and tasks.

Each runs in the caller's transaction.
"""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from commerce_agent.application.services.deadlines.timers import schedule_expiry
from commerce_agent.application.services.orders.changes import PLATFORM, find_replaced
from commerce_agent.application.services.orders.shortages import require_not_sold_out
from commerce_agent.application.services.payments.applications import (
    carry_receipts,
    complete_sale,
    release_receipts,
)
from commerce_agent.application.services.payments.endings import cancel_order, note_cancellation
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.methods import require_current_payment_terms
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.vouchers import take_voucher_use
from commerce_agent.application.tasks import notification_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import SaleEntered
from commerce_agent.domain.entities.order import CancellationRequest, Order, RecapOutdated
from commerce_agent.domain.entities.orders.decisions import Hold
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.events.order_events import OrderCancelled
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.orders.approvals import needs_approval
from commerce_agent.domain.services.payments.deadlines import reservation_time, time_until_pick_up
from commerce_agent.domain.value_objects.deposits import DUE_TIME
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.ready_day import not_before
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
    notify: bool = True,
    basket_id: OrderId | None = None,
    placed_at: datetime | None = None,
    corrects_stock: bool = False,
) -> None:
    """Number the order, reserve its stock, and schedule its reminder and expiry.

    An order that it replaces is cancelled first. With ``notify``, the customer is told of a change
    that they did not confirm in the chat. ``basket_id`` is the basket that a staff order replaces.
    ``placed_at`` is the time of a sale that is recorded afterwards. With ``corrects_stock``, staff
    hold the goods, so neither a count nor "sold out today" stops the order.

    A yes from the chat that `needs_approval` leaves a basket that waits for staff.
    Raises as `OrderService.confirm` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    replaced = await find_replaced(uow, order)
    await _require_confirmable(uow, tenant, order, replaced, in_chat=in_chat)
    if not corrects_stock:
        await require_not_sold_out(uow, order, had=replaced)
    if in_chat and needs_approval(order, tenant.payment_settings.deposits, replaced):
        order.request_approval(agreed, at=at, note=note, scheduled_for=scheduled_for)
        return
    reserve_for = reservation_time(tenant, order, at, scheduled_for)
    if in_chat:
        reserve_for = max(reserve_for, time_until_pick_up(tenant, order, at, scheduled_for))
    number = await allocate_number(uow, tenant, order, at=placed_at or at)

    carried: list[tuple[Payment, int]] = []
    if replaced is not None:
        carried = await _cancel_replaced(uow, replaced, order, number=number, at=at)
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
    await uow.stock.reserve(order, had=replaced, corrects_stock=corrects_stock, sold_at=sold_at)
    await take_voucher_use(uow, order, at=placed_at or at)

    if replaced is not None:
        await _carry_proof(uow, replaced, order, reserve_for=reserve_for, at=at)
    if order.replaces and notify and not (in_chat or order.is_quiet_change):
        await uow.tx.enqueue(notification_task(NotificationKind.CHANGED, order.id))
    if replaced is not None:
        _carry_credit(replaced, order, in_chat=in_chat, at=at)
    if any(amount for _, amount in carried):
        await carry_receipts(uow, carried, order, actor=PLATFORM, at=at)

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
    uow: UnitOfWork, tenant: Tenant, order: Order, replaced: Order | None, *, in_chat: bool
) -> None:
    """Check the rules that need more than the order itself."""
    if replaced is not None and not in_chat:
        replaced.require_not_blocked(Hold.CHANGE)
    # A customer who changes a recorded sale in the chat does so on the chat's terms.
    takes_charges = in_chat or order.takes_charges
    adds_reservation = takes_charges and replaced is None
    max_unpaid = tenant.selling.most_holds
    if adds_reservation and await uow.orders.count_holds(order.customer_id) >= max_unpaid:
        raise TooManyUnpaidOrders(most=max_unpaid)
    if order.is_open and order.adjustments.carried > (replaced.paid if replaced else 0):
        raise RecapOutdated  # it names money that the original no longer has
    if takes_charges:
        await require_current_payment_terms(uow, order)


async def _cancel_replaced(
    uow: UnitOfWork, replaced: Order, order: Order, *, number: str, at: datetime
) -> list[tuple[Payment, int]]:
    """Cancel the order that ``order`` replaces, and return what each receipt had paid of it."""
    await uow.stock.lock(replaced, order)
    await note_cancellation(uow, replaced)
    receipts = await uow.payments.receipts_of(replaced.id)
    carried = [(receipt, receipt.applied.get(replaced.id, 0)) for receipt in receipts]
    await release_receipts(uow, replaced, actor=PLATFORM, at=at)

    reason = OrderCancelled.REPLACED_BY + number
    request = CancellationRequest(actor=PLATFORM, reason=reason, at=at)
    await cancel_order(uow, replaced, request, at=at)
    await uow.flush()  # what it held, such as a voucher use, is free for the replacement
    return carried


async def _carry_proof(
    uow: UnitOfWork, replaced: Order, order: Order, *, reserve_for: timedelta, at: datetime
) -> None:
    """Move a payment proof that waits for staff to the replacement."""
    if replaced.proof_at is None:
        return
    await uow.payment_proofs.move(replaced.id, order.id)
    replaced.close_proof(reserve_for=reserve_for, at=at)
    order.receive_proof(at=at)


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


def _carry_credit(replaced: Order, order: Order, *, in_chat: bool, at: datetime) -> None:
    """Keep the due date unless the agreed time has changed. Only staff extend their credit."""
    times = {each.delivery and each.delivery.scheduled_for for each in (replaced, order)}
    due_at = replaced.due_at
    if due_at is not None and order.ready != replaced.ready:
        due_at = not_before(order.ready, due_at)
    if replaced.collect_later and not in_chat:
        order.allow_collect_later(at=at, due_at=due_at, actor=PLATFORM)
    elif len(times) == 1 and order.adjustments.carried:
        order.keep_payment_deadline(due_at)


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
