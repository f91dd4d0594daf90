"""SQL conditions on `orders` that lists and counts share."""

from datetime import date, timedelta
from typing import Any, Final

from sqlalchemy import ColumnElement, Date, DateTime, and_, cast, func, select

from commerce_agent.domain.value_objects.order_status import (
    OPEN_STATUSES,
    PAID_STATUSES,
    FulfilmentStatus,
    OrderStatus,
)
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants

IS_PLACED: Final = orders.c.confirmed_at.is_not(None)
IS_CONFIRMED: Final = orders.c.status == OrderStatus.CONFIRMED
HAS_LEFT: Final = orders.c.fulfilment_status.in_([e for e in FulfilmentStatus if e.is_dispatched])
RUNS_UNPAID: Final = orders.c.awaits_cash | orders.c.is_on_credit
TO_SEND: Final = and_(
    IS_PLACED,
    orders.c.status.in_(OPEN_STATUSES),
    ~IS_CONFIRMED | RUNS_UNPAID,
    ~orders.c.awaits_deposit,
    ~HAS_LEFT,
)
"""An order to make or send, whenever it is due."""
SENT: Final = HAS_LEFT & (IS_CONFIRMED | orders.c.status.in_(PAID_STATUSES))
IS_LATER: Final = (orders.c.due_from > select(func.platform_now()).scalar_subquery()).is_(True)
"""An order that is due on a later day."""


def is_due_on(tenant_id: TenantId | ColumnElement[Any], day: date) -> ColumnElement[bool]:
    """Match a day in the shop's time zone. Today includes what is left to send from before."""
    start, end, is_today = day_bounds(tenant_id, day)
    is_left = and_(is_today, TO_SEND, ~IS_LATER)
    return and_(orders.c.due_date >= start, orders.c.due_date < end) | is_left


def day_bounds(
    tenant_id: TenantId | ColumnElement[Any], day: date
) -> tuple[ColumnElement[Any], ColumnElement[Any], ColumnElement[bool]]:
    """Return a day's start and end in the shop's time zone, and whether it is today."""
    zone = select(tenants.c.timezone).where(tenants.c.id == tenant_id).scalar_subquery()
    midnight = cast(cast(day, Date), DateTime)
    start = select(func.timezone(zone, midnight)).scalar_subquery()
    end = select(func.timezone(zone, midnight + timedelta(days=1))).scalar_subquery()
    is_today = select(cast(func.timezone(zone, func.platform_now()), Date) == day)
    return start, end, is_today.scalar_subquery()
