"""Audit rules for returns and exchanges."""

from ai_platform.audit.rules import Rule

_LINES = """jsonb_to_recordset(r.lines)
    AS l (variant_id uuid, quantity numeric, restocked numeric, wanted jsonb)"""

RULES = (
    Rule(
        name="return-stock-wrong",
        invariant="A return reserves its wanted units from approval until it ends, and restocks"
        " only what arrived.",
        query=f"""
            WITH moved AS (
                SELECT tenant_id, return_id, variant_id, sum(reserved) AS held,
                       sum(on_hand) AS added
                FROM stock_movements m
                WHERE tenant_id = ANY(:tenants) AND return_id IS NOT NULL GROUP BY 1, 2, 3
            )
            SELECT m.tenant_id, ARRAY['return:' || return_id, 'variant:' || m.variant_id] AS ids,
                   'holds ' || held || ' and restocked ' || added || ' instead of ' || due.wanted
                   || ' and ' || due.restocked AS detail
            FROM moved m JOIN variants v ON v.tenant_id = m.tenant_id AND v.id = m.variant_id,
            LATERAL (
                SELECT coalesce(sum(l.quantity * coalesce(pack.count, 1)) FILTER (
                           WHERE r.status IN ('approved', 'received')
                             AND coalesce(pack.sku = v.sku, l.wanted ->> 'variant_id' = v.id::text)
                       ), 0) AS wanted,
                       coalesce(sum(l.restocked * coalesce(sold.count, 1)) FILTER (
                           WHERE coalesce(sold.sku = v.sku, l.variant_id = v.id)), 0) AS restocked
                FROM returns r, {_LINES},
                     jsonb_to_record(nullif(l.wanted -> 'pack', 'null'))
                         AS pack (sku text, count numeric),
                LATERAL (
                    SELECT max(pack_sku) AS sku, max(pack_count) AS count FROM order_lines line
                    WHERE tenant_id = r.tenant_id AND order_id = r.order_id
                      AND variant_id = l.variant_id) sold
                WHERE r.tenant_id = m.tenant_id AND r.id = m.return_id
            ) due
            -- a variant that was made to order at one of the two steps did not move in it
            WHERE held NOT IN (0, due.wanted) OR added NOT IN (0, due.restocked)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="return-units-exceeded",
        invariant="No more units of an order come back than it had.",
        query=f"""
            WITH returned AS (
                SELECT r.tenant_id, r.order_id, l.variant_id, sum(l.quantity) AS units
                FROM returns r, {_LINES}
                WHERE r.tenant_id = ANY(:tenants)
                  AND (r.status NOT IN ('refused', 'cancelled') OR r.received_at IS NOT NULL)
                GROUP BY 1, 2, 3
            )
            SELECT tenant_id, ARRAY['order:' || order_id, 'variant:' || variant_id] AS ids,
                   units || ' returned of ' || coalesce(sum(quantity), 0) AS detail
            FROM returned LEFT JOIN (
                SELECT tenant_id, order_id, coalesce(variant_id, custom_id) AS variant_id, quantity
                FROM order_lines line) ordered USING (tenant_id, order_id, variant_id)
            GROUP BY tenant_id, order_id, variant_id, units
            HAVING units > coalesce(sum(quantity), 0)
            """,  # noqa: S608 - constants
    ),
)
