"""The figures that returns take back from their orders, as parts of ``ORDER_FIGURES``.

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

RETURN_FIGURES: Final = """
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
