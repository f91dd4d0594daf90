"""Audit rules for broadcasts: consent, one message per recipient, and none left unsettled."""

from ai_platform.audit.rules import Rule

RULES = (
    Rule(
        name="broadcast-without-consent",
        invariant="No broadcast message is claimed for a customer who never agreed or has"
        " opted out.",
        # staff opt a customer out without the conversation's lock, hence the margin
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id, 'customer:' || k.id] AS ids,
                   'claimed without marketing consent' AS detail
            FROM sends s
            JOIN conversations c ON c.tenant_id = s.tenant_id AND c.id = s.conversation_id
            JOIN customers k ON k.tenant_id = c.tenant_id AND k.id = c.customer_id
            WHERE s.tenant_id = ANY(:tenants) AND s.kind = 'broadcast' AND s.claimed_at IS NOT NULL
              AND (k.marketing_consent_at IS NULL AND k.marketing_withdrawn_at IS NULL
                   AND NOT k.opted_out
                   OR s.id IN (
                       SELECT b.id FROM domain_events e
                       JOIN broadcast_recipients r ON r.tenant_id = e.tenant_id
                            AND r.customer_id::text = e.body->>'customer_id'
                       JOIN sends b ON b.tenant_id = r.tenant_id AND b.id = r.send_id
                       WHERE e.tenant_id = ANY(:tenants) AND e.name = 'customer.opted_out'
                         AND e.occurred_at > b.created_at
                         AND e.occurred_at < b.claimed_at - interval '2 seconds'))
            """,
    ),
    Rule(
        name="broadcast-sent-twice",
        invariant="Every broadcast message that was not withdrawn is the only one of"
        " its recipient.",
        # a merge keeps one of two recipients, and the messages of both
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'no recipient has this message' AS detail
            FROM sends s
            LEFT JOIN broadcast_recipients r ON r.tenant_id = s.tenant_id AND r.send_id = s.id
            WHERE s.tenant_id = ANY(:tenants) AND s.kind = 'broadcast' AND s.state <> 'cancelled'
              AND r.send_id IS NULL
              AND NOT EXISTS (
                  SELECT FROM domain_events d WHERE d.tenant_id = s.tenant_id
                  AND d.name = 'conversation.merged' AND d.occurred_at >= s.created_at
                  AND d.body->>'conversation_id' = s.conversation_id::text)
            """,
    ),
    Rule(
        name="broadcast-recipient-left",
        invariant="A finished or cancelled broadcast has no recipient who still waits.",
        query="""
            SELECT b.tenant_id, ARRAY['broadcast:' || b.id] AS ids,
                   count(*) || ' recipients wait' AS detail
            FROM broadcasts b
            JOIN broadcast_recipients r ON r.tenant_id = b.tenant_id AND r.broadcast_id = b.id
            WHERE b.tenant_id = ANY(:tenants) AND b.ended_at IS NOT NULL
              AND r.send_id IS NULL AND r.skip_reason IS NULL
            GROUP BY b.tenant_id, b.id
            """,
    ),
    Rule(
        name="broadcast-stalled",
        invariant="Every scheduled or running broadcast has a task.",
        query="""
            SELECT b.tenant_id, ARRAY['broadcast:' || b.id] AS ids,
                   b.status || ' without a queue task' AS detail
            FROM broadcasts b
            WHERE b.tenant_id = ANY(:tenants) AND b.next_at IS NOT NULL
              AND greatest(b.next_at, :since) + :late < platform_now()
              AND NOT EXISTS (
                  SELECT FROM queue_messages q WHERE q.tenant_id = b.tenant_id
                  AND q.kind = 'broadcast.advance' AND q.key = b.id::text)
            """,
    ),
)
