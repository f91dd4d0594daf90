"""The regular and sale prices that variants had before their last changes."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.value_objects.catalogue.prices import PricesAt
from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.ids import TenantId
from shared.persistence.metadata import EXACT

_KEPT_FOR: Final = timedelta(days=45)
_RECORD: Final = text(
    """
    WITH forgotten AS (
        DELETE FROM earlier_prices
        WHERE tenant_id = :tenant AND variant_id = ANY(CAST(:ids AS uuid[]))
          AND ended_at < platform_now() - CAST(:kept_for AS interval)
    )
    INSERT INTO earlier_prices (tenant_id, variant_id, price, sale_price, sale_last_day)
    SELECT :tenant, v.id, ended.price, v.sale_price, v.sale_last_day
    FROM unnest(CAST(:ids AS uuid[]), CAST(:prices AS numeric[])) AS ended (id, price)
    JOIN variants v ON v.tenant_id = :tenant AND v.id = ended.id
    ON CONFLICT DO NOTHING
    """
)
_READ: Final = text(
    """
    SELECT v.id, held.price, CASE WHEN held.sale_last_day >= CAST(
               CAST(:at AS timestamptz) AT TIME ZONE t.timezone AS date
           ) THEN held.sale_price END AS sale_price
    FROM variants v JOIN tenants t ON t.id = v.tenant_id
    CROSS JOIN LATERAL (
        SELECT ended_at, price, sale_price, sale_last_day FROM earlier_prices e
        WHERE e.tenant_id = :tenant AND e.variant_id = v.id AND e.ended_at >= :at
        UNION ALL
        SELECT 'infinity', v.price, v.sale_price, v.sale_last_day
        ORDER BY ended_at LIMIT 1
    ) held
    WHERE v.tenant_id = :tenant AND v.id = ANY(CAST(:ids AS uuid[]))
    """
).columns(price=EXACT, sale_price=EXACT)
_REPLACE: Final = text(
    """
    WITH later AS (
        SELECT ended_at, price FROM earlier_prices
        WHERE tenant_id = :tenant AND variant_id = :id AND ended_at > :since
    )
    UPDATE earlier_prices e SET price = :price
    WHERE tenant_id = :tenant AND variant_id = :id AND ended_at > :since AND price = :wrong
      AND NOT EXISTS (
          SELECT FROM later WHERE ended_at < e.ended_at AND price NOT IN (:wrong, :price))
    """
)


async def replace_earlier_price(
    connection: AsyncConnection,
    tenant_id: TenantId,
    variant_id: VariantId,
    wrong: Decimal,
    price: Decimal,
    since: datetime,
) -> None:
    """Do as `ProductRepository.replace_earlier_price`."""
    values = {"id": variant_id, "wrong": wrong, "price": price, "since": since}
    await connection.execute(_REPLACE, values | {"tenant": tenant_id})


async def record_earlier_prices(
    connection: AsyncConnection, tenant_id: TenantId, changed: Iterable[tuple[Variant, Variant]]
) -> None:
    """Store the prices that end now, and forget the oldest. A price of 0 was a placeholder.

    It reads the stored sale, so it must run before `write_sales`: an entity drops an ended one.
    """
    repriced = (old for old, new in changed if (old.price, old.sale) != (new.price, new.sale))
    if ended := {old.id: old.price.amount for old in repriced if old.price.amount}:
        values = {"ids": list(ended), "prices": list(ended.values()), "kept_for": _KEPT_FOR}
        await connection.execute(_RECORD, values | {"tenant": tenant_id})


async def read_earlier_prices(
    connection: AsyncConnection, tenant_id: TenantId, ids: Collection[VariantId], at: datetime
) -> dict[VariantId, PricesAt]:
    """Return the prices that variants had at a moment."""
    rows = await connection.execute(_READ, {"tenant": tenant_id, "ids": list(ids), "at": at})
    return {row.id: PricesAt(regular=row.price, on_sale=row.sale_price) for row in rows}
