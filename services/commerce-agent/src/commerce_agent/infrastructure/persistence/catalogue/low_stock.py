"""Finds the variants whose stock is low."""

from collections.abc import Mapping

from sqlalchemy import BigInteger, bindparam, func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.events.product_events import StockLow
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.catalogue.sellable import SELLABLE
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.persistence.metadata import NOW
from shared.persistence.tables import tenants

LOW_STOCK_LIMIT = func.coalesce(
    variants.c.low_stock_at,
    select(tenants.c.selling["low_stock_at"].astext.cast(BigInteger))
    .where(tenants.c.id == bindparam("tenant"))
    .scalar_subquery()
    * variants.c.steps_per_unit,
)
"""In steps: a variant's own limit, or else that of the shop ``:tenant``. Null without either."""
_PACKS = variants.alias("packs").c
_HAS_PACK_ON_SALE = variants.c.sku.in_(
    select(_PACKS.pack_sku).where(
        _PACKS.tenant_id == bindparam("tenant"), _PACKS.pack_sku.is_not(None), _PACKS.active
    )
)
IS_LOW = (
    products.c.active
    & (variants.c.active | _HAS_PACK_ON_SALE)
    & variants.c.track_stock
    & variants.c.pack_sku.is_(None)
    & (SELLABLE <= LOW_STOCK_LIMIT)
)
_LOW = (
    select(variants.c.id, variants.c.product_id, SELLABLE, LOW_STOCK_LIMIT, NOW)
    .join_from(variants, products)
    .where(
        variants.c.tenant_id == bindparam("tenant"),
        variants.c.id == func.any(bindparam("variants")),
        IS_LOW,
    )
)


async def low_stock_events(
    connection: AsyncConnection, tenant_id: TenantId, added: Mapping[VariantId, Exact]
) -> list[DomainEvent]:
    """Return an event for each variant that these changes, already written, took to its limit."""
    lowered = [variant_id for variant_id, units in added.items() if units < 0]
    if not lowered:
        return []
    rows = await connection.execute(_LOW, {"tenant": tenant_id, "variants": lowered})
    return [
        StockLow(
            tenant_id=tenant_id,
            occurred_at=at,
            product_id=product_id,
            variant_id=variant_id,
            available=available,
            limit=limit,
        )
        for variant_id, product_id, available, limit, at in rows
        if available - added[variant_id] > limit
    ]
