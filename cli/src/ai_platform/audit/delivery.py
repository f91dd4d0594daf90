"""Audit rules for shipping quotes and agreed times."""

from ai_platform.audit.rules import Rule

RULES = (
    Rule(
        name="shipping-quote-misused",
        invariant="An order that has a shipping quote goes to the quote's address, for its fee or"
        " for free.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   CASE WHEN q.address IS DISTINCT FROM o.delivery ->> 'address'
                        THEN 'has a quote for another address'
                        ELSE 'charges ' || c.fee || ' for a quote of ' || q.fee END AS detail
            FROM orders o
            CROSS JOIN jsonb_to_record(nullif(o.delivery -> 'quote', 'null'))
                AS q (address text, fee bigint)
            CROSS JOIN LATERAL (
                SELECT coalesce(sum(amount), 0) AS fee
                FROM jsonb_to_recordset(o.charges) AS charge (kind text, amount bigint)
                WHERE kind = 'shipping') AS c
            WHERE o.tenant_id = ANY(:tenants) AND o.number IS NOT NULL AND q.fee IS NOT NULL
              AND (q.address IS DISTINCT FROM o.delivery ->> 'address' OR c.fee NOT IN (0, q.fee))
            """,
    ),
    Rule(
        name="order-time-past",
        invariant="An order's pick-up or delivery time had not passed when it was placed.",
        query="""
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'was placed after its time, ' || (delivery ->> 'scheduled_for') AS detail
            FROM orders
            WHERE tenant_id = ANY(:tenants) AND NOT is_recorded
              AND (delivery ->> 'scheduled_for')::timestamptz + :late < confirmed_at
            """,
    ),
)
