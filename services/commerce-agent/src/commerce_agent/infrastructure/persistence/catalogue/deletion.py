"""Deletion of products and variants that nothing uses."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.ids import TenantId

_LOCK = (
    text(
        "SELECT FROM products WHERE tenant_id = :tenant AND id = ANY(:ids) ORDER BY id FOR UPDATE"
    ),
    text("""
        SELECT FROM variants WHERE tenant_id = :tenant AND product_id = ANY(:ids)
        ORDER BY sku FOR UPDATE
    """),
)
"""These wait for a transaction that adds an order line, so that `_ORDERED` sees the line."""
_ORDERED = text("""
    SELECT v.id, v.product_id FROM variants v
    WHERE v.tenant_id = :tenant AND v.product_id = ANY(:ids)
      AND (EXISTS (SELECT FROM order_lines l WHERE l.tenant_id = :tenant AND l.variant_id = v.id)
           OR EXISTS (SELECT FROM order_lines l WHERE l.tenant_id = :tenant AND l.pack_sku = v.sku)
           OR v.sku IN (SELECT unnest(ARRAY[line #>> '{wanted,sku}', line #>> '{wanted,pack,sku}'])
                        FROM returns, jsonb_array_elements(lines) line WHERE tenant_id = :tenant
                          AND status IN ('requested', 'approved', 'received')))
""")
_NAMED = text("""
    SELECT CAST(jsonb_array_elements_text(discount->'product_ids') AS uuid)
    FROM vouchers WHERE tenant_id = :tenant
    UNION SELECT CAST(jsonb_array_elements_text(audience->'product_ids') AS uuid)
    FROM broadcasts WHERE tenant_id = :tenant
    UNION SELECT photo_product_id FROM broadcasts WHERE tenant_id = :tenant
""")
_DELETE = (
    text("DELETE FROM variants WHERE tenant_id = :tenant AND product_id = ANY(:ids)"),
    text("DELETE FROM products WHERE tenant_id = :tenant AND id = ANY(:ids)"),
)


async def lock_ordered(
    connection: AsyncConnection, tenant_id: TenantId, ids: Sequence[UUID]
) -> dict[VariantId, UUID]:
    """Lock products, and return the product of each variant that an order or a basket holds."""
    values = {"tenant": tenant_id, "ids": list(ids)}
    for statement in _LOCK:
        await connection.execute(statement, values)
    return {row.id: row.product_id for row in await connection.execute(_ORDERED, values)}


async def delete_unused(
    connection: AsyncConnection, tenant_id: TenantId, ids: Sequence[UUID]
) -> set[UUID]:
    """Delete the products that no order, basket, voucher or broadcast names, and return their ids.

    A voucher or an audience that lost its last product would apply to everything.
    """
    ordered = await lock_ordered(connection, tenant_id, ids)
    named = await connection.scalars(_NAMED, {"tenant": tenant_id})
    unused = set(ids).difference(ordered.values(), named)
    for statement in _DELETE:
        await connection.execute(statement, {"tenant": tenant_id, "ids": list(unused)})
    return unused
