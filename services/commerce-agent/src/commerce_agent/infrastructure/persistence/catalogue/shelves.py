"""SQL query for the units that are in the shop, with those that orders hold."""

from collections.abc import Collection

from sqlalchemy import func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.catalogue.stock import Shelf
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.order_status import TO_FULFIL_STATUSES
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    orders,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.exact import Tally, exact
from shared.kernel.ids import TenantId


async def read_shelves(
    connection: AsyncConnection, tenant_id: TenantId, product_ids: Collection[ProductId]
) -> dict[VariantId, Shelf]:
    """Do as `SqlStockQueries.shelves`, in one statement, so that a payment is counted once."""
    moves = MOVEMENT
    # The ledger, unlike the order's lines, knows of restocked and made-to-order units.
    paid = (
        select(moves.variant_id, (-func.sum(moves.on_hand)).label("units"))
        .join_from(orders, stock_movements)
        .where(orders.c.tenant_id == tenant_id, orders.c.status.in_(TO_FULFIL_STATUSES))
        .group_by(moves.variant_id)
        .subquery()
    )
    query = (
        select(
            *variants.c["id", "sku", "on_hand", "reserved", "pack_sku", "pack_count"], paid.c.units
        )
        .outerjoin_from(variants, paid, paid.c.variant_id == variants.c.id)
        .where(variants.c.tenant_id == tenant_id, variants.c.product_id.in_(product_ids))
    )
    rows = (await connection.execute(query)).all()

    # Orders from before a variant became a pack hold goods that are now counted with its base.
    reserved = Tally({row.sku: row.reserved for row in rows})
    unshipped = Tally({row.sku: row.units or 0 for row in rows})
    for row in rows:
        if row.pack_sku:
            reserved[row.pack_sku] += reserved[row.sku] * row.pack_count
            unshipped[row.pack_sku] += unshipped[row.sku] * row.pack_count
    return {
        row.id: Shelf(
            available=exact(row.on_hand - row.reserved),
            reserved=reserved[row.sku],
            paid=unshipped[row.sku],
        )
        for row in rows
    }
