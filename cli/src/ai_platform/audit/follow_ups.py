"""Audit rules for follow-ups: on time, once, and only while nothing prevents them."""

from ai_platform.audit.rules import Rule

RULES = (
    Rule(
        name="follow-up-send-mismatch",
        invariant="A follow-up has a send exactly if it was queued.",
        query="""
            SELECT f.tenant_id, ARRAY['follow_up:' || f.id] AS ids,
                   f.state || ' with ' || count(s.id) || ' sends' AS detail
            FROM follow_ups f
            LEFT JOIN sends s ON s.tenant_id = f.tenant_id AND s.reply_id = f.id
            WHERE f.tenant_id = ANY(:tenants)
            GROUP BY f.tenant_id, f.id HAVING (f.state = 'queued') <> (count(s.id) > 0)
            """,
    ),
    Rule(
        name="follow-up-twice",
        invariant="A basket gets at most one reminder, and an order one rating question.",
        query="""
            SELECT tenant_id, array_agg('follow_up:' || id ORDER BY id) AS ids,
                   count(*) || ' of kind ' || kind AS detail
            FROM follow_ups WHERE tenant_id = ANY(:tenants) AND order_id IS NOT NULL
            GROUP BY tenant_id, order_id, kind HAVING count(*) > 1
            """,
    ),
    Rule(
        name="follow-up-overdue",
        invariant="A due follow-up is queued, postponed or skipped.",
        query="""
            SELECT f.tenant_id, ARRAY['follow_up:' || f.id] AS ids,
                   'due without a queue task' AS detail
            FROM follow_ups f
            WHERE f.tenant_id = ANY(:tenants) AND f.state IN ('waiting', 'scheduled')
              AND greatest(f.due_at, :since) + :late < platform_now()
              AND NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = f.tenant_id
                              AND q.kind = 'follow_up.due' AND q.key = f.id::text)
            """,
    ),
    Rule(
        name="follow-up-after-obstacle",
        invariant="No follow-up is claimed after a reply, a purchase, a takeover or an opt-out.",
        # Staff can place an order or record an opt-out without the conversation's lock, so these
        # may commit a moment after a claim that is dated later.
        query="""
            SELECT f.tenant_id, ARRAY['follow_up:' || f.id, 'event:' || e.id] AS ids,
                   'claimed after ' || e.name AS detail
            FROM follow_ups f
            JOIN sends s ON s.tenant_id = f.tenant_id AND s.reply_id = f.id
            JOIN conversations c ON c.tenant_id = f.tenant_id AND c.id = f.conversation_id
            JOIN domain_events e ON e.tenant_id = f.tenant_id
                 AND e.body->>'customer_id' = c.customer_id::text
                 AND e.occurred_at BETWEEN f.planned_at AND s.claimed_at - interval '5 seconds'
            WHERE f.tenant_id = ANY(:tenants) AND CASE e.name
                WHEN 'order.confirmed' THEN NOT f.is_unconditional AND f.product_id IS NULL
                WHEN 'customer.opted_out' THEN NOT EXISTS (
                    SELECT FROM domain_events i WHERE i.tenant_id = e.tenant_id
                    AND i.name = 'customer.opted_in' AND i.occurred_at >= e.occurred_at
                    AND i.body->>'customer_id' = e.body->>'customer_id') END
            UNION ALL
            SELECT f.tenant_id, ARRAY['follow_up:' || f.id, 'event:' || e.id],
                   'claimed after ' || e.name
            FROM follow_ups f
            JOIN sends s ON s.tenant_id = f.tenant_id AND s.reply_id = f.id
            JOIN domain_events e ON e.tenant_id = f.tenant_id
                 AND e.conversation_key = f.conversation_id::text
                 AND e.occurred_at > f.planned_at AND e.occurred_at < s.claimed_at
            LEFT JOIN messages m ON m.tenant_id = e.tenant_id AND m.direction = 'in'
                 AND m.id::text = e.body->>'message_id'
            WHERE f.tenant_id = ANY(:tenants) AND NOT f.is_unconditional
              AND (e.name = 'conversation.message_received' AND m.received_at
                       > CASE f.kind WHEN 'abandoned_basket' THEN f.queued_at ELSE f.planned_at END
                   OR e.name IN ('conversation.taken_over', 'conversation.paused',
                                 'conversation.handed_over')
                      AND coalesce(e.body->>'actor' <> f.author, true))
            """,
    ),
)
