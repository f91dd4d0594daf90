"""SQL conditions that say whether the day of a recorded sale has come or passed."""

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import (
    ColumnElement,
    DateTime,
    Text,
    Time,
    and_,
    case,
    cast,
    exists,
    func,
    or_,
    select,
    text,
)

from commerce_agent.domain.entities.ticket import CALLED_OFF_TICKET
from commerce_agent.domain.value_objects.delivery import END_OF_DAY
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED
from commerce_agent.infrastructure.persistence.orders.conditions import IS_CONFIRMED
from commerce_agent.infrastructure.persistence.orders.sale_kinds import IS_PACKED, of_kind
from commerce_agent.infrastructure.persistence.orders.tables import IS_UNDELIVERED, orders
from commerce_agent.infrastructure.persistence.proposals.tables import CANCELS_ORDER, proposals
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from shared.channels.waiting_sql import HAS_WAITING_REQUEST
from shared.persistence.tables import tenants

_EVENING: Final = timedelta(hours=17)
"""From then, a day counts as passed, so that an owner closes today's sales on today's visit."""

_ZONE: Final = (
    select(tenants.c.timezone)
    .where(tenants.c.id == orders.c.tenant_id)
    .correlate(orders)
    .scalar_subquery()
)
_NOW: Final = select(func.platform_now()).scalar_subquery()
_SCHEDULED_FOR: Final = cast(orders.c.delivery["scheduled_for"].astext, DateTime(timezone=True))
SALE_TIME: Final = func.coalesce(_SCHEDULED_FOR, orders.c.ready_at, orders.c.confirmed_at)
"""As `Order.sale_time`."""
_DAY_START: Final = func.date_trunc("day", SALE_TIME, _ZONE, type_=DateTime(timezone=True))


def passed_at(
    sale_time: ColumnElement[datetime],
    scheduled_for: ColumnElement[datetime],
    agreed_at: ColumnElement[datetime],
    zone: ColumnElement[str],
) -> ColumnElement[datetime]:
    """Return when a sale is listed: on the evening of its day, but not before an agreed hour."""
    day_start = func.date_trunc("day", sale_time, zone, type_=DateTime(timezone=True))
    has_hour = cast(func.timezone(zone, scheduled_for), Time) != END_OF_DAY
    return case(
        (has_hour, func.greatest(scheduled_for, day_start + _EVENING)),
        # What is agreed in the evening often leaves on the next day.
        (agreed_at > day_start + _EVENING, day_start + timedelta(days=1)),
        else_=day_start + _EVENING,
    )


_PASSED_AT: Final = passed_at(SALE_TIME, _SCHEDULED_FOR, orders.c.confirmed_at, _ZONE)

_AWAITS_DELIVERY: Final = and_(
    of_kind(lambda kind: kind is SaleKind.RECORDED),
    text(IS_UNDELIVERED),
    ~IS_CONFIRMED | orders.c.called_off.is_(None),
    text(f"({HAS_WAITING_REQUEST}) is not true"),  # staff decide that first
)
IS_PROPOSED: Final = orders.c.hand_over_proposed_at.is_not(None)
_HAS_REFUND_CARD: Final = (
    exists()
    .where(
        proposals.c.tenant_id == orders.c.tenant_id,
        CANCELS_ORDER,
        proposals.c.content["order_id"].astext == cast(orders.c.id, Text),
    )
    .correlate(orders)
)
"""An order whose refund's card will cancel it."""
IS_CALLED_OFF_IN_CHAT: Final = _HAS_REFUND_CARD | (
    exists()
    .where(
        tickets.c.tenant_id == orders.c.tenant_id,
        tickets.c.source_key == CALLED_OFF_TICKET + cast(orders.c.id, Text),
        tickets.c.status.in_(UNSOLVED),
    )
    .correlate(orders)
)
"""An order that its chat has called off, until staff decide."""
_IS_LISTED_BY_READING: Final = IS_PROPOSED | IS_CALLED_OFF_IN_CHAT
IS_LISTED: Final = and_(
    _AWAITS_DELIVERY,
    ~_HAS_REFUND_CARD,
    or_(_IS_LISTED_BY_READING, ~IS_PACKED & (_PASSED_AT <= _NOW)),
)
"""A sale that a reading has proposed or called off, or whose day has passed without packing."""
IS_FOR_TODAY: Final = and_(
    _AWAITS_DELIVERY, ~_IS_LISTED_BY_READING, ~IS_PACKED, _DAY_START <= _NOW, _PASSED_AT > _NOW
)
"""A sale whose day has begun, until it `IS_LISTED`."""
