"""The rule that gives an order its due date."""

from datetime import datetime, timedelta

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RestUnpaid
from commerce_agent.domain.services.orders.progress import stage_of
from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.due_date import DueDate
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay, not_before
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours


def due_date_of(
    order: Order, hours: BusinessHours, *, at: datetime, preparation_time: timedelta | None = None
) -> DueDate | None:
    """Return the due date of an order that was changed ``at``.

    It is the agreed time, or else the ready day, or else when the order could first be sent. An
    agreed time is overdue once it has passed, an order that `leaves_at_once` after the shop's
    ``preparation_time``, and any other after one working day. An order keeps its due date when it
    leaves the shop, and loses it if it ends before that.
    """
    if order.fulfilment_status.is_dispatched:
        return order.due_date
    if order.confirmed_at is None or order.status.is_final or order.has_expired:
        return None
    goes_ahead = stage_of(order).goes_ahead
    if agreed := order.delivery and order.delivery.scheduled_for:
        overdue_at = agreed if goes_ahead else None
        return DueDate(
            at=agreed, starts_at=start_of_day(agreed, hours.zone.key), overdue_at=overdue_at
        )
    if not (goes_ahead or order.ready):
        return None
    if goes_ahead and _may_be_sent(order):
        running = order.due_date if order.due_date and order.due_date.overdue_at else None
        due = not_before(order.ready, min(running.at, at) if running else at)
        if running and running.at == due:
            return running
        if preparation_time and leaves_at_once(order, serves_at_once=True):
            # Food that is ordered just before closing time is still made that day.
            overdue_at = hours.next_opening(due) + preparation_time
        else:
            overdue_at = _one_working_day_after(due, hours)
    else:
        due = not_before(order.ready, order.confirmed_at)
        overdue_at = None
    starts_at = start_of_day(due, hours.zone.key) if order.ready else due
    return DueDate(at=due, starts_at=starts_at, overdue_at=overdue_at)


def leaves_at_once(order: Order, serves_at_once: bool) -> bool:
    """Check for an order that is neither a courier's parcel nor has a product's ready day."""
    has_courier = bool(order.delivery and order.delivery.quote)
    return serves_at_once and not has_courier and order.ready is None


def needs_label(order: Order, serves_at_once: bool) -> bool:
    """Check for an order that is sent as a parcel."""
    is_sent = order.delivery is not None and not order.is_pick_up
    return is_sent and not leaves_at_once(order, serves_at_once)


def _may_be_sent(order: Order) -> bool:
    try:
        order.require_paid_for(FulfilmentStatus.SHIPPED)
    except RestUnpaid:
        return False
    return True


def _one_working_day_after(moment: datetime, hours: BusinessHours) -> datetime:
    """Return the same time on the next day on which the shop opens, counted from its opening."""
    start = hours.next_opening(moment).astimezone(hours.zone)
    next_day = ReadyDay.first_from(start.date() + timedelta(days=1), hours).day
    return hours.next_opening(datetime.combine(next_day, start.time(), hours.zone))
