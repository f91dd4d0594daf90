"""Copies costs to the lines of a placed order. `Order` has no cost, so it cannot leak one."""

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.refund_shares import paid_shares

_RECORD = text(
    """
    UPDATE order_lines l SET net = (CAST(:nets AS bigint[]))[l.position + 1],
        cost = (SELECT cost FROM variants WHERE tenant_id = :tenant AND id = l.variant_id)
    WHERE l.tenant_id = :tenant AND l.order_id = :order
    """
)


async def record_costs(connection: AsyncConnection, order: Order) -> None:
    """Store each line's present unit cost and what it sells for, net of discounts and tax."""
    nets = [share.net for share in paid_shares(order)[: len(order.lines)]]
    await connection.execute(_RECORD, {"tenant": order.tenant_id, "order": order.id, "nets": nets})
