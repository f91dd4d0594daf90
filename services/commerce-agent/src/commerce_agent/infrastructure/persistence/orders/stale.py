"""Stores an order's derived columns again, after a migration or an erasure has changed it."""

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
    try:
        if not (found := await read_orders(connection, tenant_id, query)):
            return
        await refresh_due_date(connection, found[0], changed_at=changed_at)
        values = derived_values(found[0]) | due_date_row(found[0].due_date)
    except Invalid, ValueError, TypeError, KeyError:  # the audit reports it from now on
        log.error("order_unreadable", tenant_id=str(tenant_id), order_id=str(order_id))
        values = {}
    change = update(orders).where(*own).values(derived_version=orders.c.version, **values)
    await connection.execute(change)
