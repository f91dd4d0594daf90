"""The figures of returns, and those that they take back from their orders.

A replacement adds its own bill and goods, so the exchanged units leave those of the original.
"""

from typing import Final

EXCHANGES: Final = """
    exchanges AS MATERIALIZED (
        SELECT o.id, r.at, s.* FROM sold o,
            jsonb_to_recordset(o.refunds -> 'done') r (at timestamptz, shares jsonb,
                                                       is_exchange boolean),
            jsonb_to_recordset(r.shares) s (item text, quantity int, net int8, service int8,
                                            tax int8, discount int8)
        WHERE r.is_exchange
    )
"""

TAKEN_BACK: Final = """
    SELECT o.id, greatest(o.at, x.at), f.metric, f.key, -o.sign * f.value
    FROM bills o JOIN exchanges x ON x.id = o.id AND x.at <= coalesce(o.reversed_at, 'infinity'),
    LATERAL (
        SELECT '', 0 WHERE o.included_charges = '[]'
        UNION ALL SELECT 'included ', x.service + x.tax WHERE o.included_charges <> '[]'
    ) included (prefix, amount), LATERAL (
        VALUES ('order_totals', o.currency, x.net + x.service + x.tax),
               ('charges', 'subtotal', x.net + x.discount + included.amount),
               ('charges', 'discount', -x.discount),
               ('charges', included.prefix || 'service', x.service),
               ('charges', included.prefix || 'tax', x.tax)
    ) f (metric, key, value)
    UNION ALL
    SELECT o.id, greatest(o.at, x.at), f.metric, f.key::text, -o.sign * f.value
    FROM goods o JOIN exchanges x ON x.id = o.id AND x.at <= coalesce(o.ended_at, 'infinity'),
    LATERAL (
        SELECT product_id, variant_id, unit_price FROM order_lines
        WHERE tenant_id = :tenant AND order_id = o.id AND (position + 1)::text = x.item OFFSET 0
    ) l, LATERAL (
        VALUES ('product_units', l.product_id, x.quantity),
               ('product_sales', l.product_id, x.quantity * l.unit_price),
               ('variant_units', l.variant_id, x.quantity),
               ('variant_sales', l.variant_id, x.quantity * l.unit_price)
    ) f (metric, key, value)
    UNION ALL
    SELECT o.id, greatest(o.at, r.received_at), 'profit', 'cost', -o.sign * back.restocked * l.cost
    FROM bills o, LATERAL (
        SELECT received_at, lines FROM returns WHERE tenant_id = :tenant AND order_id = o.id
          AND received_at <= coalesce(o.reversed_at, 'infinity') OFFSET 0
    ) r, jsonb_to_recordset(r.lines) back (variant_id uuid, restocked int), LATERAL (
        SELECT cost FROM order_lines WHERE tenant_id = :tenant AND order_id = o.id
          AND variant_id = back.variant_id AND cost IS NOT NULL LIMIT 1
    ) l
"""
"""The exchanged parts of bills and goods, and the cost of the units that a return restocked."""

RETURN_FIGURES: Final = """
    return_figures AS (
        SELECT changed.id, r.received_at AS at, f.metric, f.key, l.quantity AS value
        FROM changed, LATERAL (
            SELECT received_at, lines FROM returns
            WHERE tenant_id = :tenant AND order_id = changed.id AND received_at IS NOT NULL
              AND NOT (SELECT is_test FROM orders WHERE tenant_id = :tenant AND id = changed.id)
            OFFSET 0
        ) r, jsonb_to_recordset(r.lines)
            l (product_id text, variant_id text, reason text, quantity int8),
        LATERAL (VALUES ('returned_products', l.product_id),
                        ('returned_variants', concat_ws(' ', l.product_id, l.variant_id, l.reason)),
                        ('return_reasons', l.reason)) f (metric, key)
    )
"""
"""The report figures of the ``changed`` orders' returns, on the day of each parcel's arrival."""
