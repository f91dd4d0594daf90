"""The regular prices that variants had before their last changes."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import select, text
from sqlalchemy.dialects.postgresql import distinct_on
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.tables import earlier_prices
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId

_KEPT_FOR: Final = timedelta(days=45)
_RECORD: Final = text(
    """
    WITH forgotten AS (
        DELETE FROM earlier_prices
        WHERE tenant_id = :tenant AND variant_id = ANY(CAST(:ids AS uuid[]))
          AND ended_at < platform_now() - CAST(:kept_for AS interval)
    )
    INSERT INTO earlier_prices (tenant_id, variant_id, price)
    SELECT :tenant, * FROM unnest(CAST(:ids AS uuid[]), CAST(:prices AS numeric[]))
    ON CONFLICT DO NOTHING
    """
)


async def record_earlier_prices(
    connection: AsyncConnection, tenant_id: TenantId, changed: Iterable[tuple[Variant, Variant]]
) -> None:
    """Store the prices that end now, and forget the oldest. A price of 0 was a placeholder."""
    repriced = (old for old, new in changed if old.price != new.price)
    if ended := {old.id: old.price.amount for old in repriced if old.price.amount}:
        values = {"ids": list(ended), "prices": list(ended.values()), "kept_for": _KEPT_FOR}
        await connection.execute(_RECORD, values | {"tenant": tenant_id})


async def read_earlier_prices(
    connection: AsyncConnection, tenant_id: TenantId, ids: Collection[VariantId], at: datetime
) -> dict[VariantId, Exact]:
    """Return the prices at a moment of the variants whose price has changed since."""
    columns = earlier_prices.c
    query = (
        select(columns.variant_id, columns.price)
        .filter_by(tenant_id=tenant_id)
        .where(columns.variant_id.in_(ids), columns.ended_at >= at)
        .ext(distinct_on(columns.variant_id))
        .order_by(columns.variant_id, columns.ended_at)
    )
    return {row.variant_id: row.price for row in await connection.execute(query)}
