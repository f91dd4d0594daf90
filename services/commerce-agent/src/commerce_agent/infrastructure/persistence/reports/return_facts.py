"""The refunded and returned parts of a sale, and the figures of returns.

A refund, an exchange and a credit are entries in ``orders.refunds``. Only a refund pays money out.
The other two lower the bill: a replacement has a bill of its own, and a credit was never paid.

A fragment that reads ``o`` expects a row of ``sales`` in `order_facts`.
"""

from typing import Final

from commerce_agent.domain.value_objects.ids import CUSTOM_PRODUCT
from commerce_agent.infrastructure.persistence.orders.tables import LINE_AMOUNT


def steps_suffix(variant_id: str) -> str:
    """Return SQL for the end of a key whose values count steps, such as ``/20``, or else empty.

    Variants with different steps thus have separate totals, which a read turns into whole units.
    """
    return f"""coalesce((
        SELECT '/' || steps_per_unit FROM variants
        WHERE tenant_id = :tenant AND id = CAST({variant_id} AS uuid) AND steps_per_unit > 1), '')
    """  # noqa: S608 - constants


_LINE_COLUMNS: Final = (
    f"position, product_id, variant_id, quantity, {LINE_AMOUNT} AS amount, cost, net"
)
LINES: Final = f"""
    SELECT {_LINE_COLUMNS} FROM order_lines
    WHERE tenant_id = :tenant AND order_id = o.id AND o.lines IS NULL
    UNION ALL
    SELECT {_LINE_COLUMNS} FROM jsonb_to_recordset(o.lines) l (
        position int, product_id uuid, variant_id uuid, quantity numeric, unit_price numeric,
        cost numeric, net int8, amount int8)
    OFFSET 0
"""  # noqa: S608 - constants
"""The lines of the sale ``o``."""

SOLD_LINES: Final = f"""
    SELECT position, product_id, variant_id, quantity,
           CASE WHEN discount.amount = 0 OR o.paid_at < o.net_sales_since THEN lines.amount
                ELSE round((o.subtotal + discount.amount) * weight
                           / greatest(sum(weight) OVER (), 1))::int8 END AS sales
    FROM ({LINES}) lines, LATERAL (SELECT coalesce(net, lines.amount)) line (weight), (
        SELECT coalesce(sum(amount), 0)
        FROM jsonb_to_recordset(o.charges) c (kind text, amount int8) WHERE kind = 'discount'
    ) discount (amount)
"""  # noqa: S608 - constants
"""The lines of the sale ``o``, with their prices after discounts. A line's ``net`` says which part
of them it bears, but also lacks the tax that its price includes."""

SHARES: Final = """
    SELECT r.at, CASE WHEN r.is_exchange THEN 'exchange' WHEN r.is_credit THEN 'credit'
                      ELSE 'refund' END AS kind, r.is_outside_returns, s.*
    FROM jsonb_to_recordset(o.refunds -> 'done') r (at timestamptz, shares jsonb,
            is_exchange boolean, is_credit boolean, is_outside_returns boolean),
        jsonb_to_recordset(r.shares) s (item text, quantity numeric, net int8, service int8,
                                        tax int8, discount int8, restocked numeric)
"""
"""The shares of all entries of ``o``. Those of an entry that reverses a refund are negative."""

TAKEN: Final = f"""
    SELECT greatest(at, o.paid_at) AS at, kind, item, quantity, net, service, tax, discount,
           restocked, is_outside_returns
    FROM ({SHARES}) shares
    WHERE (at >= o.refunds_from OR kind <> 'refund') AND at <= coalesce(o.reversed_at, 'infinity')
    UNION ALL
    SELECT o.refunded_at, 'rest', NULL, 0, 0, 0, 0, 0, 0, false WHERE o.refunded_at IS NOT NULL
"""  # noqa: S608 - constants
"""The shares that the sale ``o`` counts, none before it was paid. When it is refunded in full, a
row of the kind ``rest`` stands for whatever they have left of it."""

ARRIVED: Final = """
    SELECT r.received_at AS at, l.*, CASE WHEN l.wanted IS NULL THEN r.received_at
               WHEN r.replacement_id IS NULL THEN r.ended_at END AS unsold_at
    FROM (
        SELECT received_at, ended_at, replacement_id, lines FROM returns
        WHERE tenant_id = :tenant AND order_id = o.id AND received_at IS NOT NULL OFFSET 0
    ) r, jsonb_to_recordset(r.lines)
        l (variant_id uuid, quantity numeric, restocked numeric, wanted jsonb)
"""
"""The units that arrived in returns of ``o``. Those of an exchange are unsold only once it has
ended without a replacement."""

OFF_BILLS: Final = f"""
    SELECT o.id, greatest(o.at, x.at), f.metric, f.key, -o.sign * f.value
    FROM bills o, LATERAL ({TAKEN}) x, LATERAL (
        SELECT '', 0 WHERE o.included_charges = '[]'
        UNION ALL SELECT 'included ', x.service + x.tax WHERE o.included_charges <> '[]'
    ) included (prefix, amount), LATERAL (
        VALUES ('order_totals', o.currency, x.net + x.service + x.tax),
               ('charges', CASE x.item WHEN 'shipping' THEN 'shipping'
                                       WHEN 'fees' THEN 'payment_fee' ELSE 'subtotal' END,
                x.net + x.discount + included.amount),
               ('charges', CASE x.item WHEN 'shipping' THEN 'shipping_discount' ELSE 'discount' END,
                -x.discount),
               ('charges', included.prefix || 'service', x.service),
               ('charges', included.prefix || 'tax', x.tax)
    ) f (metric, key, value) WHERE x.kind IN ('exchange', 'credit')
    UNION ALL
    SELECT o.id, greatest(o.at, x.at), 'refunded_tax', '', o.sign * x.tax
    FROM bills o, LATERAL ({TAKEN}) x WHERE x.kind = 'refund'
"""  # noqa: S608 - constants
"""The exchanged and credited parts of bills, and the tax in refunds. A refund returns tax only
while the bill counts, so that of a deposit returns none."""

GOODS_BACK: Final = f"""
    SELECT b.at, v.variant_id::text, f.* FROM (
        SELECT product_id, variant_id, sum(quantity) AS units, sum(sales) AS sales,
               min(sales::numeric / quantity) AS unit_price
        FROM ({SOLD_LINES}) lines WHERE variant_id IS NOT NULL GROUP BY 1, 2
    ) v, LATERAL (
        SELECT at, least(sum(units) OVER w, v.units) AS units,
               least(sum(sales) OVER w, v.sales) AS sales,
               least(sum(arrived) OVER w, v.units) AS arrived,
               sum(CASE WHEN at < o.books_since THEN units ELSE 0 END) OVER w AS earlier
        FROM (
            SELECT t.at, t.kind, t.quantity, t.quantity * l.sales::numeric / l.quantity,
                   CASE WHEN t.is_outside_returns THEN t.quantity ELSE 0 END
            FROM ({TAKEN}) t JOIN ({SOLD_LINES}) l ON t.item = (l.position + 1)::text
            WHERE l.variant_id = v.variant_id AND (t.at >= o.books_since OR t.kind = 'exchange')
            UNION ALL
            SELECT o.refunded_at, 'rest', v.units, v.sales, 0 WHERE o.refunded_at IS NOT NULL
            UNION ALL
            SELECT greatest(at, o.paid_at), 'return', 0, 0, quantity FROM ({ARRIVED}) arrived
            WHERE variant_id = v.variant_id AND greatest(at, o.paid_at) >= o.books_since
              AND at <= coalesce(o.reversed_at, 'infinity')
        ) steps (at, kind, units, sales, arrived) WINDOW w AS (ORDER BY at)
    ) b, LATERAL (
        SELECT greatest(b.units, b.arrived),
               round(b.sales + greatest(b.arrived - b.units, 0) * v.unit_price)
    ) back (units, sales), LATERAL (
        VALUES ('product_units', v.product_id || {steps_suffix("v.variant_id")}, -back.units),
               ('product_sales', v.product_id::text, -back.sales),
               ('variant_units', v.variant_id::text, -back.units),
               ('variant_sales', v.variant_id::text, -back.sales),
               ('units_back', v.product_id || {steps_suffix("v.variant_id")},
                greatest(back.units - b.earlier, 0))
    ) f (metric, key, total)
"""  # noqa: S608 - constants
"""Running totals of the units of ``o`` that are no longer sold: those in entries or those that
arrived, whichever are more, so that a return and its refund count once. A refund that
``is_outside_returns`` is among both, so it adds to the returns."""

RETURN_FIGURES: Final = f"""
    return_figures AS (
        SELECT o.id, r.received_at AS at, f.metric, f.key || {steps_suffix("l.variant_id")} AS key,
               l.quantity AS value
        FROM sold o, LATERAL (
            SELECT received_at, lines FROM returns
            WHERE tenant_id = :tenant AND order_id = o.id AND received_at IS NOT NULL OFFSET 0
        ) r, jsonb_to_recordset(r.lines)
            l (product_id text, variant_id text, reason text, quantity numeric),
        LATERAL (VALUES ('returned_products', l.product_id),
                        ('returned_variants', concat_ws(' ', l.product_id, l.variant_id, l.reason)),
                        ('return_reasons', l.reason)) f (metric, key)
        WHERE l.product_id <> '{CUSTOM_PRODUCT}' OR f.metric = 'return_reasons'
        UNION ALL
        SELECT o.id, o.at, 'units_back', l.product_id || {steps_suffix("l.variant_id")},
               -o.sign * l.quantity
        FROM bills o JOIN sold USING (id), LATERAL (
            SELECT lines FROM returns WHERE tenant_id = :tenant AND replacement_id = o.id
              AND NOT sold.is_sale AND o.confirmed_at >= o.books_since OFFSET 0
        ) r, jsonb_to_recordset(r.lines)
            l (product_id text, variant_id text, quantity numeric, wanted jsonb)
        WHERE l.wanted ->> 'product_id' = l.product_id
    )
"""  # noqa: S608 - constants
"""The figures of the ``sold`` orders' returns, on the day of each parcel's arrival. A replacement
of the same product takes its units out of ``units_back``, so that they are not sold twice."""
