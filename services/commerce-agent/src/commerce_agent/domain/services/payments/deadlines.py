"""Keeps payment deadlines out of the night and out of the hours in which the shop is closed."""

from datetime import UTC, datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.domain.value_objects.payments import PaymentMethod

_TIME_AFTER_OPENING: Final = timedelta(hours=2)
"""The longest time to pay that a moved deadline leaves after the shop opens."""
_WEEK: Final = timedelta(days=7)


def next_daytime(tenant: Tenant, at: datetime) -> datetime:
    """Return the first time from ``at`` at which the shop is open and outside its quiet hours.

    A shop that opens only within its quiet hours goes by its opening hours.
    """
    hours = tenant.business_hours
    first = moment = hours.next_opening(at)
    while moment - first <= _WEEK:
        daytime = after_quiet_hours(tenant, moment).astimezone(UTC)
        moment = hours.next_opening(daytime)
        if moment == daytime:
            return moment
    return first


def payment_deadline(tenant: Tenant, start: datetime, reserve_for: timedelta) -> datetime:
    """Return the reservation's end, or a time after the next opening if that is outside daytime."""
    due = start + reserve_for
    opens = next_daytime(tenant, due)
    if opens == due:
        return due
    moved = tenant.business_hours.after(opens, min(reserve_for, _TIME_AFTER_OPENING))
    last_minute = moved - timedelta(minutes=1)  # closing time itself is a good deadline
    return moved if next_daytime(tenant, last_minute) == last_minute else opens


def reservation_time(
    tenant: Tenant, order: Order, at: datetime, scheduled_for: datetime | None = None
) -> timedelta:
    """Return the reservation time that makes an unpaid order end at its payment deadline.

    ``scheduled_for`` is an agreed time that the order does not have yet.
    """
    start = order.reservation_start(at, scheduled_for)
    return payment_deadline(tenant, start, tenant.hold(order.payment_method)) - start


def time_until_pick_up(
    tenant: Tenant, order: Order, at: datetime, scheduled_for: datetime | None
) -> timedelta:
    """Return the time until an agreed pick-up within a day, if the customer could pay cash then.

    The shop would keep the goods that long for cash, so another way to pay must not lose them.
    """
    pick_up_at = scheduled_for or (order.delivery.scheduled_for if order.delivery else None)
    takes_cash = PaymentMethod.CASH in tenant.payment_settings.methods
    if pick_up_at is None or not (order.is_pick_up and takes_cash) or order.deposit:
        return timedelta(0)
    wait = pick_up_at - order.reservation_start(at, scheduled_for)
    return wait if wait <= timedelta(days=1) else timedelta(0)
