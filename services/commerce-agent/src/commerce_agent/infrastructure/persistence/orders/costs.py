"""Keeps what the reports need of a placed order. `Order` has no cost, so it cannot leak one."""

from collections.abc import Collection, Mapping
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, func, literal, select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.catalogue.stock_use import content_of
from commerce_agent.domain.services.refund_shares import paid_shares
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.orders.tables import order_lines, orders
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.exact import Exact, exact
from shared.kernel.ids import TenantId
from shared.persistence.metadata import EXACT

STOCK_SKU = func.coalesce(order_lines.c.pack_sku, order_lines.c.sku)
STOCK_STEPS = func.coalesce(order_lines.c.pack_count, 1)
"""A line's `content_of`. Within an order, all steps from one stock have the same cost."""

_RECORD = text(
    """
    UPDATE order_lines l SET net = (CAST(:nets AS bigint[]))[l.position + 1],
        cost = trim_scale(costed.cost)
    FROM (
        SELECT position, coalesce(l.pack_count, 1) * coalesce(
            (CAST(:costs AS numeric[]))[l.position + 1], (
                SELECT coalesce(v.cost, v.pack_count * (
                    SELECT cost FROM variants base
                    WHERE tenant_id = :tenant AND sku = v.pack_sku))
                FROM variants v
                WHERE v.tenant_id = :tenant  -- coalesce would not use the index
                  AND v.sku = CASE WHEN l.pack_sku IS NULL THEN l.sku ELSE l.pack_sku END)) AS cost
        FROM order_lines l WHERE l.tenant_id = :tenant AND l.order_id = :order OFFSET 0
    ) costed
    WHERE l.tenant_id = :tenant AND l.order_id = :order AND l.position = costed.position
    """
)
_NOTE_CHANGE = text(
    "INSERT INTO report_changes (tenant_id, subject_id, since) VALUES (:tenant, :order, 'epoch')"
)
_CLOSE_BILL = text(
    """
    WITH lines AS (
        SELECT position, product_id, variant_id, quantity, unit_price, cost, net, amount
        FROM order_lines WHERE tenant_id = :tenant AND order_id = :order
    ), sale AS (
        SELECT max(at) AS at FROM sale_entries
        WHERE tenant_id = :tenant AND order_id = :order AND kind = 'completed'
    ), kept AS (
        UPDATE orders o SET earlier_bills = earlier_bills || jsonb_build_object(
            'sold_at', sale.at, 'total', total, 'subtotal', subtotal, 'charges', charges,
            'included_charges', included_charges, 'refunds', refunds,
            'lines', (SELECT jsonb_agg(lines) FROM lines))
        FROM sale WHERE o.tenant_id = :tenant AND o.id = :order
          AND sale.at > coalesce(CAST(earlier_bills -> -1 ->> 'sold_at' AS timestamptz), 'epoch')
    ), sold_again AS (
        INSERT INTO sale_entries (tenant_id, order_id, kind, at)
        SELECT :tenant, :order, kind,
               greatest(sale.at, coalesce(:at, platform_now())) + step * interval '1 microsecond'
        FROM sale, (VALUES ('reversed', 1), ('completed', 2)) entries (kind, step)
        -- An order that became paid in this transaction gets its entry at the commit.
        WHERE :stays_sold AND sale.at = (
            SELECT max(at) FROM sale_entries WHERE tenant_id = :tenant AND order_id = :order)
    ), noted AS (
        INSERT INTO report_changes (tenant_id, subject_id, since) VALUES (:tenant, :order, 'epoch')
    )
    SELECT coalesce(pack_sku, sku) AS sku, cost / coalesce(pack_count, 1) AS cost
    FROM order_lines l WHERE tenant_id = :tenant AND order_id = :order
    """
)


async def record_costs(
    connection: AsyncConnection, order: Order, known: Mapping[str, Exact | None] | None = None
) -> None:
    """Store what each line sells for, net of discounts and tax, and its variant's unit cost.

    That is the ``known`` cost of the stock that it uses, or else the present one.
    """
    nets = [share.net for share in paid_shares(order)[: len(order.lines)]]
    costs = [(known or {}).get(content_of(line).sku) for line in order.lines]
    values = {"tenant": order.tenant_id, "order": order.id, "nets": nets, "costs": costs}
    await connection.execute(_RECORD, values)


async def replace_cost(
    connection: AsyncConnection, order: Order, variant_id: UUID, cost: Exact
) -> None:
    """Give an order's units from a variant's stock another cost. An earlier sale keeps its own."""
    await close_bill(connection, order, stays_sold=False)
    lines = update(order_lines).filter_by(tenant_id=order.tenant_id, order_id=order.id)
    sku = select(variants.c.sku).filter_by(tenant_id=order.tenant_id, id=variant_id)
    lines = lines.where(sku.scalar_subquery() == STOCK_SKU)
    await connection.execute(lines.values(cost=_line_cost(cost)))


async def read_costs(
    connection: AsyncConnection, tenant_id: TenantId, order_ids: Collection[OrderId], sku: str
) -> dict[OrderId, Exact | None]:
    """Return what a step of one stock costs in each of these orders that has some."""
    cost = func.max(order_lines.c.cost / STOCK_STEPS, type_=EXACT).label("cost")
    query = select(order_lines.c.order_id, cost).where(
        order_lines.c.tenant_id == tenant_id,
        order_lines.c.order_id == func.any(list(order_ids)),
        literal(sku) == STOCK_SKU,
    )
    rows = await connection.execute(query.group_by(order_lines.c.order_id))
    return {row.order_id: row.cost for row in rows}


async def correct_cost(
    connection: AsyncConnection,
    tenant_id: TenantId,
    order_id: OrderId,
    sku: str,
    cost: Exact | None,
    *,
    is_new: bool,
) -> None:
    """Correct the cost of an order's units from one stock. A sale's difference counts today."""
    key = {"tenant": tenant_id, "order": order_id}
    status = select(orders.c.status).filter_by(tenant_id=tenant_id, id=order_id)
    if not is_new and OrderStatus((await connection.execute(status)).scalar_one()).is_paid:
        # Read again under the lock, which only a sale needs.
        locked = await connection.execute(status.with_for_update(key_share=True))
        stays_sold = OrderStatus(locked.scalar_one()).is_paid
        await connection.execute(_CLOSE_BILL, key | {"at": None, "stays_sold": stays_sold})
    else:
        await note_report_change(connection, tenant_id, order_id)

    lines = update(order_lines).filter_by(tenant_id=tenant_id, order_id=order_id)
    await connection.execute(lines.where(literal(sku) == STOCK_SKU).values(cost=_line_cost(cost)))


def _line_cost(step_cost: Exact | None) -> ColumnElement[Exact]:
    return func.trim_scale(literal(step_cost, EXACT) * STOCK_STEPS)


async def note_report_change(
    connection: AsyncConnection, tenant_id: TenantId, order_id: OrderId
) -> None:
    await connection.execute(_NOTE_CHANGE, {"tenant": tenant_id, "order": order_id})


async def close_bill(
    connection: AsyncConnection, order: Order, *, stays_sold: bool, at: datetime | None = None
) -> dict[str, Exact | None]:
    """Keep a sold order's bill before it is overwritten, and return its costs by `STOCK_SKU`.

    An order that ``stays_sold`` has its sale taken back and entered again, so that the difference
    counts ``at`` the time of the correction, or else now.
    """
    key = {"tenant": order.tenant_id, "order": order.id}
    rows = await connection.execute(_CLOSE_BILL, key | {"at": at, "stays_sold": stays_sold})
    return {row.sku: row.cost and exact(row.cost) for row in rows}
