"""SQL expressions that several kinds of open work share."""

from typing import Any, Final

from sqlalchemy import ColumnElement, DateTime, Grouping, cast, func, select, text

from commerce_agent.domain.events.ticket_events import TicketMoved
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED, TicketStatus
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tickets.tables import ticket_events, tickets


def sql(condition: str) -> ColumnElement[bool]:
    """Wrap SQL text, so that PostgreSQL can match it with a partial index's condition."""
    return Grouping(text(condition))


def json_time(value: ColumnElement[Any]) -> ColumnElement[Any]:
    return cast(value.astext, DateTime(timezone=True))


def of_order(table: Any, column: ColumnElement[Any]) -> ColumnElement[Any]:
    """Look up a column of the order that a row belongs to."""
    is_own = (orders.c.tenant_id == table.c.tenant_id) & (orders.c.id == table.c.order_id)
    return select(column).where(is_own).correlate(table).scalar_subquery()


IS_UNSOLVED: Final = tickets.c.status.in_(UNSOLVED)
_REOPENED_AT: Final = (
    select(func.max(ticket_events.c.occurred_at))
    .filter_by(tenant_id=tickets.c.tenant_id, ticket_id=tickets.c.id, name=TicketMoved.name)
    .where(ticket_events.c.body["before"].astext == TicketStatus.RESOLVED.value)
    .correlate(tickets)
    .scalar_subquery()
)
TICKET_OPENED_AT: Final = func.coalesce(_REOPENED_AT, tickets.c.created_at)
