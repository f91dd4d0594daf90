"""Audit rules for the inbox, the queue and domain events: no duplicates, nothing stuck."""

from ai_platform.audit.rules import OWNER_EVENTS, Rule

RULES = (
    Rule(
        name="inbox-event-twice",
        invariant="The same body at the same endpoint is stored once.",
        query="""
            SELECT tenant_id, array_agg('inbox:' || id ORDER BY sequence) AS ids,
                   'one delivery was stored ' || count(*) || ' times' AS detail
            FROM inbox_events WHERE tenant_id = ANY(:tenants)
            GROUP BY tenant_id, source, endpoint_id, body_sha256 HAVING count(*) > 1
            """,
    ),
    Rule(
        name="inbox-event-open",
        invariant="Every inbox row is stored, ignored or parked within the time limit, unless a"
        " retry is scheduled.",
        query="""
            SELECT i.tenant_id, ARRAY['inbox:' || i.id] AS ids,
                   CASE WHEN q.id IS NULL THEN 'received without a queue task'
                        ELSE 'received and not settled' END AS detail
            FROM inbox_events i
            LEFT JOIN queue_messages q ON q.tenant_id = i.tenant_id AND q.queue = 'crm_tasks'
                 AND q.kind = 'inbox.' || i.source AND q.key = i.id::text
            WHERE i.tenant_id = ANY(:tenants) AND i.state = 'received'
              AND (:settled
                   OR greatest(i.received_at, q.available_at, q.lease_until, :since) + :late
                      < platform_now())
            """,
    ),
    Rule(
        name="inbox-event-without-reason",
        invariant="An ignored or parked row has a reason.",
        query="""
            SELECT tenant_id, ARRAY['inbox:' || id] AS ids, state || ' without a reason' AS detail
            FROM inbox_events
            WHERE tenant_id = ANY(:tenants) AND state IN ('ignored', 'parked')
              AND coalesce(reason, '') = ''
            """,
    ),
    Rule(
        name="queue-row-open",
        invariant="Every task that is due, next in order and not leased finishes within the time"
        " limit.",
        query="""
            SELECT q.tenant_id, ARRAY['queue:' || q.id] AS ids,
                   q.kind || ' on ' || q.queue || ', ' || q.attempts || ' failed attempts' AS detail
            FROM queue_messages q
            WHERE q.tenant_id = ANY(:tenants)
              AND (:settled OR (
                   greatest(q.available_at, q.lease_until, :since) + :late < platform_now()
                   AND NOT EXISTS (
                       SELECT FROM queue_messages e WHERE e.tenant_id = q.tenant_id
                       AND e.queue = q.queue AND e.ordering_key = q.ordering_key
                       AND e.position < q.position)))
            """,
    ),
    Rule(
        name="domain-event-twice",
        invariant="A received message, committed reply, finished send or owner change emits one"
        " event. A resent message finishes again.",
        query=f"""
            WITH told AS (
                SELECT id, tenant_id, name, CASE
                    WHEN name = 'conversation.message_received'
                        THEN concat(body->>'message_id', nullif(body->>'was_unreadable', 'false'))
                    WHEN name IN ('conversation.replied', 'conversation.staff_replied')
                        THEN body->>'reply_id'
                    WHEN name IN ('send.sent', 'send.failed', 'send.cancelled')
                        THEN body->>'send_id'
                    WHEN name IN {OWNER_EVENTS}
                        THEN (body->>'conversation_id') || ' ' || (body->>'owner_epoch')
                    END AS identity
                FROM domain_events WHERE tenant_id = ANY(:tenants)
            )
            SELECT tenant_id, array_agg('event:' || id ORDER BY id) AS ids,
                   min(name) || ' was emitted ' || count(*) || ' times' AS detail
            FROM told WHERE identity IS NOT NULL
            GROUP BY tenant_id, identity,
                     CASE WHEN name IN ('send.sent', 'send.failed', 'send.cancelled') THEN 'ended'
                          WHEN name IN {OWNER_EVENTS}
                          THEN 'owner' ELSE name END
            HAVING count(*) > 1 AND count(*) > 1 + coalesce((
                SELECT cardinality(s.failed_ids) FROM sends s
                WHERE s.tenant_id = told.tenant_id AND s.id::text = told.identity), 0)
            """,  # noqa: S608 - constants
    ),
)
