"""Stores an order's derived columns again after a write that did not maintain them.

Releases up to 0.4.0 write such rows during an upgrade or after a rollback.
"""

from typing import Final

import structlog
from sqlalchemy import select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.orders.derived import derived_values
from commerce_agent.infrastructure.persistence.orders.due_dates import (
    due_date_row,
    refresh_due_date,
)
from commerce_agent.infrastructure.persistence.orders.repository import read_orders
from commerce_agent.infrastructure.persistence.orders.tables import IS_STALE, orders
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

log = structlog.get_logger()

_KEY: Final = (orders.c.tenant_id, orders.c.id)
# The planner takes most orders for stale. Unsorted, it would scan them all, not ix_orders_stale.
STALE_ORDERS: Final = select(*_KEY).where(text(IS_STALE)).order_by(*_KEY)


async def derive_again(connection: AsyncConnection, tenant_id: TenantId, order_id: OrderId) -> None:
    """Write the derived columns alone. The version stays, so no open form becomes outdated."""
    own = (orders.c.tenant_id == tenant_id, orders.c.id == order_id)
    query = select(orders).where(*own).with_for_update(skip_locked=True)
    changed_at = select(orders.c.updated_at).where(*own).scalar_subquery()
    found = []
    try:
        for order in await read_orders(connection, tenant_id, query):
            await refresh_due_date(connection, order, changed_at=changed_at)
            found.append(derived_values(order) | due_date_row(order.due_date))
    except Invalid, ValueError, TypeError, KeyError:  # the audit reports it from now on
        log.error("order_unreadable", tenant_id=str(tenant_id), order_id=str(order_id))
        found = [{"derived_paid": orders.c.paid}]
    for values in found:
        values |= {"derived_version": orders.c.version, "due_date_version": orders.c.version}
        await connection.execute(update(orders).where(*own).values(**values))
