"""Reads from an order's events when its goods were delivered."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.events.order_events import OrderDelivered, OrderShipped
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId
from shared.persistence.tables import domain_events


async def read_delivery_times(
    connection: AsyncConnection, tenant_id: TenantId, order_id: OrderId
) -> Sequence[datetime]:
    """Do as `OrderRepository.delivery_times`."""
    query = select(domain_events.c.occurred_at).where(
        domain_events.c.tenant_id == tenant_id,
        domain_events.c.order_key == str(order_id),
        domain_events.c.name.in_([OrderShipped.name, OrderDelivered.name]),
    )
    return (await connection.scalars(query.order_by(domain_events.c.occurred_at))).all()
