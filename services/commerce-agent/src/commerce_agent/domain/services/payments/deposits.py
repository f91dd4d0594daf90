"""Computes what an order has due, and the times at which its rest is requested and overdue."""

from collections.abc import Sequence
from datetime import datetime, time, timedelta
from typing import Final, NamedTuple
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.money import Money

_REQUEST_TIME: Final = time(9)
"""The time on the due date at which the rest is asked for, unless it is due earlier."""


class Dues(NamedTuple):
    """An unpaid order's money in minor units. A negative ``rest`` was paid too much."""

    paid: int
    now: int
    rest: int


def dues_of(order: Order) -> Dues:
    return Dues(order.gross_paid, order.due_now.amount, order.outstanding.amount)


def deposit_shares(orders: Sequence[Order], amount: int) -> dict[OrderId, Money] | None:
    """Divide an amount that covers the orders' deposits but not their totals; else return ``None``.

    Each order gets what it asks for now, and what is left goes to the first ones.
    """
    left = amount - sum(each.due_now.amount for each in orders)
    if left < 0 or amount >= sum(each.outstanding.amount for each in orders):
        return None
    shares = {}
    for order in orders:
        more = min(left, order.outstanding.amount - order.due_now.amount)
        shares[order.id] = Money(order.due_now.amount + more, order.currency)
        left -= more
    return shares


def rest_request_time(tenant: Tenant, order: Order, at: datetime) -> datetime | None:
    """Return when to ask for the rest of an order on credit; ``None`` if nobody is to ask.

    It is asked for once: when the order is ready for pick-up, or else on its due date. The rest of
    a cash or COD order is paid on delivery.
    """
    if order.rest_asked_at is not None or order.due_at is None or not order.notifies():
        return None
    if (order.is_paid_at_hand_over or order.pays_rest_on_delivery) and not order.collect_later:
        return None
    is_ready = order.is_pick_up and order.fulfilment_status is FulfilmentStatus.SHIPPED
    if is_ready and not order.collect_later:
        return payment_deadlines.next_daytime(tenant, at)
    due = order.due_at.astimezone(ZoneInfo(tenant.timezone))
    morning = datetime.combine(due.date(), _REQUEST_TIME, due.tzinfo)
    return payment_deadlines.next_daytime(tenant, max(at, min(due, morning)))


def start_of_day(moment: datetime, timezone: str, *, days_later: int = 0) -> datetime:
    zone = ZoneInfo(timezone)
    return datetime.combine(moment.astimezone(zone).date() + timedelta(days_later), time.min, zone)


def is_rest_overdue(order: Order, timezone: str, at: datetime) -> bool:
    """Check whether the day on which the rest was due is over. Customers are told only the day."""
    if not order.owes_rest or order.due_at is None or order.owes_on_delivery:
        return False
    return order.due_at < start_of_day(at, timezone)
