"""Audit rules for payments: a balanced ledger, provider evidence and no double counting."""

from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from shared.persistence.metadata import sql_list

RULES = (
    Rule(
        name="ledger-unbalanced",
        promise="Every posting sums to zero, and captured minus refunded equals allocated plus"
        " unapplied.",
        query="""
            WITH posted AS (
                SELECT tenant_id, payment_id,
                       coalesce(sum(amount) FILTER (WHERE account = 'captured'), 0) AS captured,
                       -coalesce(sum(amount) FILTER (WHERE account = 'refunded'), 0) AS refunded,
                       -coalesce(sum(amount) FILTER (WHERE account = 'allocated'), 0) AS allocated,
                       -coalesce(sum(amount) FILTER (WHERE account = 'unapplied'), 0) AS unapplied
                FROM ledger_entries WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            ), crooked AS (
                SELECT DISTINCT tenant_id, payment_id FROM (
                    SELECT tenant_id, payment_id FROM ledger_entries
                    WHERE tenant_id = ANY(:tenants)
                    GROUP BY tenant_id, payment_id, posting_id, currency HAVING sum(amount) <> 0
                ) AS posting
            )
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'says ' || p.captured || ' in, ' || p.refunded || ' out, ' || p.allocated
                   || ' applied, ' || p.unapplied || ' not; entries come to '
                   || coalesce(l.captured, 0) || ', ' || coalesce(l.refunded, 0) || ', '
                   || coalesce(l.allocated, 0) || ', ' || coalesce(l.unapplied, 0) AS detail
            FROM payments p
            LEFT JOIN posted l ON l.tenant_id = p.tenant_id AND l.payment_id = p.id
            LEFT JOIN crooked c ON c.tenant_id = p.tenant_id AND c.payment_id = p.id
            WHERE p.tenant_id = ANY(:tenants)
              AND (c.payment_id IS NOT NULL
                   OR p.captured - p.refunded <> p.allocated + p.unapplied
                   OR (p.captured, p.refunded, p.allocated, p.unapplied)
                      <> (coalesce(l.captured, 0), coalesce(l.refunded, 0),
                          coalesce(l.allocated, 0), coalesce(l.unapplied, 0)))
            """,
    ),
    Rule(
        name="payment-without-evidence",
        promise="No more money is booked than the provider confirmed, or staff recorded, for that"
        " reference and environment.",
        query="""
            WITH said AS (
                SELECT tenant_id, payment_id, sum(amount) AS amount FROM (
                    SELECT e.tenant_id, e.payment_id, e.provider_id, max(e.amount) AS amount
                    FROM payment_events e
                    JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                    WHERE e.tenant_id = ANY(:tenants) AND e.reference = p.reference
                      AND e.is_production = p.is_production AND e.currency = p.paid_currency
                      AND e.state IN ('paid', 'partly_refunded', 'refunded', 'disputed')
                    GROUP BY 1, 2, 3
                ) AS each GROUP BY 1, 2
            )
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'counts ' || p.captured || '; the provider said ' || coalesce(s.amount, 0)
                   AS detail
            FROM payments p LEFT JOIN said s ON s.tenant_id = p.tenant_id AND s.payment_id = p.id
            WHERE p.tenant_id = ANY(:tenants) AND p.captured > coalesce(s.amount, 0)
            """,
    ),
    Rule(
        name="transaction-counted-twice",
        promise="A transaction matched by its id alone counts for one payment.",
        query="""
            SELECT e.tenant_id, array_agg(DISTINCT 'payment:' || p.id) AS ids,
                   'all count the transaction ' || e.provider_id AS detail
            FROM payment_events e
            JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
            WHERE e.tenant_id = ANY(:tenants) AND e.reference = p.reference
              AND p.paid_ids @> to_jsonb(e.provider_id)
            GROUP BY e.tenant_id, e.provider_id
            HAVING count(DISTINCT p.id) > 1 AND bool_or(e.is_reference_inferred)
            """,
    ),
    Rule(
        name="order-paid-wrong",
        promise="An order is paid exactly when one payment covers it and is not fully refunded.",
        query=f"""
            WITH applied AS (
                SELECT p.tenant_id, p.order_id, -sum(e.amount) AS kept,
                       -coalesce(sum(e.amount) FILTER (WHERE e.amount < 0), 0) AS paid,
                       count(DISTINCT p.id) AS payments
                FROM ledger_entries e
                JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                WHERE e.tenant_id = ANY(:tenants) AND e.account = 'allocated'
                  AND p.status <> 'reversed'
                GROUP BY 1, 2
            )
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'is ' || o.status || ' with ' || coalesce(a.paid, 0) || ' of ' || o.total
                   || ' paid by ' || coalesce(a.payments, 0) || ', and ' || coalesce(a.kept, 0)
                   || ' kept' AS detail
            FROM orders o LEFT JOIN applied a ON a.tenant_id = o.tenant_id AND a.order_id = o.id
            WHERE o.tenant_id = ANY(:tenants)
              AND CASE WHEN o.status IN ({sql_list(PAID_STATUSES)})
                            AND o.total > 0
                       THEN a.payments IS DISTINCT FROM 1 OR a.paid <> o.total OR a.kept <= 0
                       ELSE coalesce(a.kept, 0) <> 0 END
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="payment-open-twice",
        promise="An order has at most one open payment.",
        query="""
            SELECT tenant_id, ARRAY['order:' || order_id] AS ids,
                   count(*) || ' pages are open' AS detail
            FROM payments WHERE tenant_id = ANY(:tenants) AND status IN ('starting', 'open')
            GROUP BY tenant_id, order_id HAVING count(*) > 1
            """,
    ),
    Rule(
        name="payment-unasked",
        promise="A payment whose status can still change is polled on time.",
        query="""
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'overdue for a status check, without a queue task' AS detail
            FROM payments p
            WHERE p.tenant_id = ANY(:tenants) AND p.check_at IS NOT NULL
              AND greatest(p.check_at + interval '30 seconds', :since) + :late < platform_now()
              AND NOT EXISTS (SELECT FROM queue_messages q
                              WHERE q.tenant_id = p.tenant_id AND q.queue = 'crm_tasks'
                                AND q.kind = 'payment.check' AND q.key = p.id::text)
            """,
    ),
    Rule(
        name="payment-unapplied-untold",
        promise="Unapplied money has a ticket.",
        query="""
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'holds ' || p.unapplied || ' that pay for nothing, and no ticket says so'
                   AS detail
            FROM payments p
            WHERE p.tenant_id = ANY(:tenants) AND p.unapplied > 0
              AND NOT EXISTS (SELECT FROM tickets t
                              WHERE t.tenant_id = p.tenant_id AND t.payment_id = p.id)
            """,
    ),
    Rule(
        name="payment-unconfirmed-untold",
        promise="A reported payment that could not be confirmed has a ticket.",
        query="""
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'was reported as paid and never confirmed, and no ticket says so' AS detail
            FROM payments p
            WHERE p.tenant_id = ANY(:tenants) AND p.unconfirmed_at IS NOT NULL
              AND greatest(p.unconfirmed_at + interval '1 minute', :since) + :late < platform_now()
              AND NOT EXISTS (SELECT FROM tickets t
                              WHERE t.tenant_id = p.tenant_id AND t.payment_id = p.id)
            """,
    ),
    Rule(
        name="payment-graph-unguarded",
        promise="The database enforces the payment state machine, evidence for all money, and"
        " agreement with the ledger.",
        query="""
            SELECT NULL::uuid AS tenant_id, ARRAY['table:' || wall.on_table] AS ids,
                   'the trigger ' || wall.name || ' is off or gone' AS detail
            FROM (VALUES ('payments', 'payments_follow_the_graph'), ('payments', 'payments_add_up'),
                         ('ledger_entries', 'ledger_adds_up')) AS wall (on_table, name)
            WHERE NOT EXISTS (
                SELECT FROM pg_trigger t
                WHERE t.tgrelid = ('public.' || wall.on_table)::regclass
                  AND t.tgname = wall.name AND t.tgenabled IN ('O', 'A'))
            """,
    ),
)
