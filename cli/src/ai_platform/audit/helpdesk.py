"""Audit rules for tickets, SLA timers, conversation owners and labels."""

from ai_platform.audit.rules import OWNER_EVENTS, Rule
from commerce_agent.domain.value_objects.ticket_status import TRANSITIONS

_GRAPH = ", ".join(
    f"('{start}', '{end}')" for start, ends in TRANSITIONS.items() for end in sorted(ends)
)
# A merged conversation inherits rows whose events and epochs belong to the other conversation.
_MERGED = """
                SELECT DISTINCT tenant_id, body->>'conversation_id' AS conversation
                FROM domain_events
                WHERE tenant_id = ANY(:tenants) AND name = 'conversation.merged'
            """

RULES = (
    Rule(
        name="ticket-graph-unguarded",
        invariant="The database enforces the ticket state machine.",
        query="""
            SELECT NULL::uuid AS tenant_id, ARRAY['table:tickets'] AS ids,
                   'the trigger tickets_follow_the_graph is off or gone' AS detail
            WHERE NOT EXISTS (
                SELECT FROM pg_trigger t
                WHERE t.tgrelid = 'public.tickets'::regclass
                  AND t.tgname = 'tickets_follow_the_graph' AND t.tgenabled IN ('O', 'A'))
            """,
    ),
    Rule(
        name="ticket-state-untold",
        invariant="A ticket's status matches its history.",
        query="""
            WITH last AS (
                SELECT DISTINCT ON (tenant_id, ticket_id) tenant_id, ticket_id, body
                FROM ticket_events WHERE tenant_id = ANY(:tenants) AND name = 'ticket.moved'
                ORDER BY tenant_id, ticket_id, id DESC
            )
            SELECT t.tenant_id, ARRAY['ticket:' || t.id] AS ids,
                   'is ' || t.status || '; its history says ' || coalesce(l.body->>'after', 'open')
                   AS detail
            FROM tickets t LEFT JOIN last l ON l.tenant_id = t.tenant_id AND l.ticket_id = t.id
            WHERE t.tenant_id = ANY(:tenants) AND t.status <> coalesce(l.body->>'after', 'open')
            """,
    ),
    Rule(
        name="ticket-history-jumps",
        invariant="Each ticket transition is allowed and starts where the previous one ended.",
        query=f"""
            WITH moves AS (
                SELECT tenant_id, ticket_id, body->>'before' AS before, body->>'after' AS after,
                       lag(body->>'after', 1, 'open') OVER (
                           PARTITION BY tenant_id, ticket_id ORDER BY id) AS stood
                FROM ticket_events WHERE tenant_id = ANY(:tenants) AND name = 'ticket.moved'
            )
            SELECT tenant_id, ARRAY['ticket:' || ticket_id] AS ids,
                   'was ' || stood || ' and went from ' || before || ' to ' || after AS detail
            FROM moves WHERE before <> stood OR (before, after) NOT IN ({_GRAPH})
            """,  # noqa: S608 - only our own statuses are put in
    ),
    Rule(
        name="sla-stamp-untold",
        invariant="A ticket's reply, resolution, closing and breach times match its history.",
        query="""
            SELECT t.tenant_id, ARRAY['ticket:' || t.id] AS ids,
                   concat_ws(' ', s.name, s.what) || ' at ' || s.at || ' is not in its history'
                   AS detail
            FROM tickets t, LATERAL (VALUES
                ('ticket.answered', NULL, t.replied_at),
                ('ticket.moved', 'resolved', t.resolved_at),
                ('ticket.moved', 'closed', t.closed_at),
                ('ticket.sla_warned', 'first_reply', t.first_reply_warned_at),
                ('ticket.sla_warned', 'resolution', t.resolution_warned_at),
                ('ticket.sla_breached', 'first_reply', t.first_reply_breached_at),
                ('ticket.sla_breached', 'resolution', t.resolution_breached_at)
            ) AS s (name, what, at)
            WHERE t.tenant_id = ANY(:tenants) AND s.at IS NOT NULL AND NOT EXISTS (
                SELECT FROM ticket_events e
                WHERE e.tenant_id = t.tenant_id AND e.ticket_id = t.id AND e.name = s.name
                  AND coalesce(e.body->>'promise', e.body->>'after') IS NOT DISTINCT FROM s.what
                  AND s.at = CASE e.name WHEN 'ticket.sla_breached'
                             THEN (e.body->>'due_at')::timestamptz ELSE e.occurred_at END)
            """,
    ),
    Rule(
        name="sla-clock-wrong",
        invariant="An SLA clock runs exactly while the shop has to act, and a breach emits"
        " an event.",
        query="""
            WITH clocks AS (
                SELECT t.tenant_id, t.id, 'first_reply' AS promise, t.first_reply_due_at AS due_at,
                       t.first_reply_breached_at AS breached_at,
                       t.status IN ('open', 'in_progress') AND t.replied_at IS NULL AS runs
                FROM tickets t
                WHERE t.tenant_id = ANY(:tenants) AND t.first_reply_target IS NOT NULL
                UNION ALL
                SELECT t.tenant_id, t.id, 'resolution', t.resolution_due_at,
                       t.resolution_breached_at, t.status IN ('open', 'in_progress')
                FROM tickets t
                WHERE t.tenant_id = ANY(:tenants) AND t.resolution_target IS NOT NULL
            )
            SELECT tenant_id, ARRAY['ticket:' || id] AS ids,
                   CASE WHEN runs AND due_at IS NULL THEN promise || ' is stopped'
                        WHEN NOT runs THEN promise || ' runs on'
                        ELSE promise || ' is overdue without a breach event' END AS detail
            FROM clocks
            WHERE runs <> (due_at IS NOT NULL)
               OR (runs AND breached_at IS NULL
                   AND greatest(due_at, :since) + :late < platform_now())
            """,
    ),
    Rule(
        name="owner-untold",
        invariant="A conversation's owner matches the last ownership event, and owner_epoch counts"
        " every change.",
        query=f"""
            WITH last AS (
                SELECT DISTINCT ON (tenant_id, body->>'conversation_id')
                       tenant_id, body->>'conversation_id' AS conversation,
                       (body->>'owner_epoch')::bigint AS epoch,
                       CASE name WHEN 'conversation.returned' THEN 'ai'
                                 WHEN 'conversation.assisted' THEN 'paused'
                                 WHEN 'conversation.paused' THEN 'paused' ELSE 'person' END AS owner
                FROM domain_events WHERE tenant_id = ANY(:tenants) AND name IN {OWNER_EVENTS}
                ORDER BY tenant_id, body->>'conversation_id', (body->>'owner_epoch')::bigint DESC
            ), merged AS ({_MERGED})
            SELECT c.tenant_id, ARRAY['conversation:' || c.id] AS ids,
                   'belongs to ' || c.owner || ' in epoch ' || c.owner_epoch || '; '
                   || coalesce(l.owner || ' by the event of ' || l.epoch, 'no event') AS detail
            FROM conversations c
            LEFT JOIN last l ON l.tenant_id = c.tenant_id AND l.conversation = c.id::text
            LEFT JOIN merged m ON m.tenant_id = c.tenant_id AND m.conversation = c.id::text
            WHERE c.tenant_id = ANY(:tenants)
              AND CASE WHEN m.conversation IS NULL
                       THEN (c.owner, c.owner_epoch)
                            <> (coalesce(l.owner, 'ai'), coalesce(l.epoch, 1))
                       ELSE l.epoch > c.owner_epoch
                            OR (l.epoch = c.owner_epoch AND l.owner <> c.owner) END
            """,  # noqa: S608 - only our own names are put in
    ),
    Rule(
        name="label-untold",
        invariant="Every applied label has an event, in this conversation or one merged into it.",
        query=f"""
            WITH told AS (
                SELECT DISTINCT tenant_id, body->>'conversation_id' AS conversation,
                       body->>'label_id' AS label, body->>'actor' AS actor,
                       body->>'applied_by' AS applied_by
                FROM domain_events
                WHERE tenant_id = ANY(:tenants) AND name = 'conversation.labelled'
            ), merged AS ({_MERGED})
            SELECT s.tenant_id, ARRAY['label:' || s.label_id, 'conversation:' || s.conversation_id]
                   AS ids, 'no event says that ' || s.applied_by || ' applied it' AS detail
            FROM conversation_labels s
            WHERE s.tenant_id = ANY(:tenants) AND NOT EXISTS (
                SELECT FROM told t
                WHERE t.tenant_id = s.tenant_id AND t.label = s.label_id::text
                  AND t.actor = s.actor AND t.applied_by = s.applied_by
                  AND (t.conversation = s.conversation_id::text OR EXISTS (
                      SELECT FROM merged m WHERE m.tenant_id = s.tenant_id
                      AND m.conversation = s.conversation_id::text)))
            """,  # noqa: S608 - only our own query is put in
    ),
)
