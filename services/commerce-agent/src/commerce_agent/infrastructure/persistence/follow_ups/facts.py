"""The report metrics of follow-ups, as part of the statement in ``reports/facts.py``."""

from typing import Final

_SENT = """
    SELECT f.*, s.claimed_at AS sent_at FROM follow_ups f, LATERAL (
        SELECT claimed_at FROM sends
        WHERE tenant_id = f.tenant_id AND reply_id = f.id AND state = 'sent' ORDER BY seq LIMIT 1) s
    WHERE f.tenant_id = :tenant AND f.conversation_id = c.id OFFSET 0
"""

FOLLOW_UP_FIGURES: Final = f"""
    follow_up_figures AS (
        SELECT c.id, f.sent_at AS at, m.* FROM chats c, LATERAL ({_SENT}) f, LATERAL (VALUES
            ('follow_ups', f.kind, 1::bigint),
            ('ratings', f.rating::text, (f.rating IS NOT NULL)::int)) m (metric, key, value)
        WHERE f.sent_at >= c.since
        UNION ALL
        SELECT o.id, o.paid_at, m.* FROM sold o,
            LATERAL (VALUES ('recovered_orders', '', 1), ('recovered_sales', o.currency, o.total)) m
        WHERE o.paid_at IS NOT NULL AND o.status <> 'refunded' AND EXISTS (
            SELECT FROM (SELECT id FROM conversations WHERE customer_id = (
                             SELECT customer_id FROM orders WHERE tenant_id = :tenant AND id = o.id)
                         OFFSET 0) c, LATERAL ({_SENT}) f
            WHERE o.confirmed_at BETWEEN f.sent_at AND f.sent_at + interval '3 days'
              AND (f.kind = 'abandoned_basket' AND f.order_id = o.id
                   OR f.kind = 'back_in_stock' AND EXISTS (
                       SELECT FROM order_lines l WHERE l.tenant_id = :tenant
                       AND l.order_id = o.id AND l.product_id = f.product_id)))
    )
"""  # noqa: S608 - constants
"""Reads ``chats`` and ``sold``. A rating counts on the day of its question, and an order once."""
