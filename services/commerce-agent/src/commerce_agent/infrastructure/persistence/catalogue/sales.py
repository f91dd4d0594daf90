"""Reads and writes variants' sales."""

from collections.abc import Iterable, Mapping
from typing import Any, Final

from sqlalchemy import Select, bindparam, select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice
from commerce_agent.infrastructure.persistence.catalogue.sellable import SELLABLE
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.ids import TenantId
from shared.kernel.money import Price

SALE_LASTS: Final = """sale_last_day >= (
    SELECT CAST(platform_now() AT TIME ZONE t.timezone AS date) FROM tenants t WHERE t.id = :tenant
)"""
"""True until a variant's sale ends. Every read asks this, so no job has to end a sale."""


def select_variants(tenant_id: TenantId) -> Select[Any]:
    """Select a shop's variants, with ``sellable`` and the column that `to_sale` needs."""
    lasts = text(f"{SALE_LASTS} AS sale_lasts").bindparams(tenant=tenant_id)
    return select(*variants.c, SELLABLE.label("sellable"), lasts).where(
        variants.c.tenant_id == tenant_id
    )


def to_sale(variant: Mapping[Any, Any]) -> SalePrice | None:
    """Read a variant's sale, unless it has ended."""
    if not variant["sale_lasts"]:
        return None
    price = Price.of(variant["sale_price"], variant["currency"])
    return SalePrice(price=price, last_day=variant["sale_last_day"])


def sale_columns(sale: SalePrice | None) -> dict[str, Any]:
    return {"sale_price": sale and sale.price.amount, "sale_last_day": sale and sale.last_day}


async def write_sales(
    connection: AsyncConnection, tenant_id: TenantId, changed: Iterable[tuple[Variant, Variant]]
) -> None:
    """Write the sales that differ. Clearing one that has ended would be audited as a change."""
    sales = {new.id: new.sale for old, new in changed if old.sale != new.sale}
    if rows := [{"key": key} | sale_columns(sale) for key, sale in sales.items()]:
        where = variants.c.tenant_id == tenant_id, variants.c.id == bindparam("key")
        await connection.execute(update(variants).where(*where), rows)
