"""Audit rules for payments: a balanced ledger, provider evidence and no double counting."""

from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from shared.persistence.metadata import sql_list

WRITTEN_OFF = """(SELECT coalesce(sum(w.amount), 0)
                  FROM jsonb_to_recordset(o.write_offs) AS w (amount bigint))"""
"""The part of the order ``o`` that was waived or kept by a collector."""
_EXCHANGED = """(SELECT coalesce(sum(s.net + s.service + s.tax), 0)
    FROM jsonb_to_recordset(o.refunds -> 'done')
         AS r (shares jsonb, is_exchange boolean, is_credit boolean),
         jsonb_to_recordset(r.shares) AS s (net bigint, service bigint, tax bigint)
    WHERE r.is_exchange OR r.is_credit)"""
"""The exchanges and credits of the order ``o``: returns that paid nothing out."""

RULES = (
    Rule(
        name="ledger-unbalanced",
        invariant="Every posting sums to zero, and captured, borne and advanced money, less"
        " refunds, equals allocated plus unapplied.",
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
                   OR p.captured + p.borne + p.advanced - p.refunded <> p.allocated + p.unapplied
                   OR (p.captured, p.refunded, p.allocated, p.unapplied)
                      <> (coalesce(l.captured, 0), coalesce(l.refunded, 0),
                          coalesce(l.allocated, 0), coalesce(l.unapplied, 0)))
            """,
    ),
    Rule(
        name="payment-without-evidence",
        invariant="No more money is booked than the provider confirmed, or staff recorded, for that"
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
        invariant="A transaction matched by its id alone counts for one payment.",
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
        invariant="An order's paid amount is the sum of its ledger entries. It is paid exactly when"
        " receipts and write-offs cover its total, until all is refunded.",
        query=f"""
            WITH applied AS (
                SELECT e.tenant_id, coalesce(e.order_id, p.order_id) AS id, -sum(e.amount) AS kept,
                       sum(e.amount) FILTER (WHERE refund.id IS NOT NULL) AS refunded,
                       max(refund.created_at) AS refunded_at
                FROM ledger_entries e
                JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                LEFT JOIN ledger_entries refund ON refund.tenant_id = e.tenant_id
                     AND refund.posting_id = e.posting_id AND refund.account = 'refunded'
                WHERE e.tenant_id = ANY(:tenants) AND e.account = 'allocated' GROUP BY 1, 2
            ), counted AS (
                SELECT o.tenant_id, o.id, o.status, o.paid, o.total - {WRITTEN_OFF} AS price,
                       coalesce(a.kept, 0) AS kept, coalesce(a.refunded, 0) AS refunded,
                       {_EXCHANGED} AS exchanged,
                       -- a sent order can be waived after a reversal has left it no money
                       EXISTS (SELECT FROM jsonb_to_recordset(o.write_offs)
                                   AS w (kind text, amount bigint, at timestamptz)
                               WHERE w.kind = 'waived' AND w.amount > 0
                                 AND w.at > a.refunded_at) AS is_waived_since
                FROM orders o LEFT JOIN applied a USING (tenant_id, id)
                WHERE o.tenant_id = ANY(:tenants)
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'is ' || status || ' with ' || paid || ' of ' || price || ' paid; the ledger'
                   || ' has ' || kept || ' applied and ' || refunded || ' refunded' AS detail
            FROM counted
            WHERE paid <> kept OR kept NOT BETWEEN 0 AND price
               OR CASE WHEN status IN ({sql_list(PAID_STATUSES)})
                       THEN kept + refunded + exchanged < price
                            OR kept + exchanged = 0 AND price > 0 AND NOT is_waived_since
                       WHEN status = 'confirmed' THEN kept = price AND kept > 0
                       ELSE kept > 0 AND status <> 'cancelled' END
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="payment-moved-wrong",
        invariant="What a receipt pays of other orders is the sum of its ledger entries.",
        query="""
            WITH posted AS (
                SELECT tenant_id, payment_id AS id, jsonb_object_agg(order_id, amount) AS moved
                FROM (SELECT tenant_id, payment_id, order_id, -sum(amount) AS amount
                      FROM ledger_entries
                      WHERE tenant_id = ANY(:tenants) AND account = 'allocated'
                        AND order_id IS NOT NULL
                      GROUP BY 1, 2, 3 HAVING sum(amount) <> 0) AS each
                GROUP BY 1, 2
            )
            SELECT tenant_id, ARRAY['payment:' || id] AS ids,
                   concat('says ', p.moved, '; entries come to ', coalesce(l.moved, '{}')) AS detail
            FROM payments p LEFT JOIN posted l USING (tenant_id, id)
            WHERE tenant_id = ANY(:tenants) AND p.moved <> coalesce(l.moved, '{}')
            """,
    ),
    Rule(
        name="fee-borne-wrong",
        invariant="The shop bears no more for an order than was kept of its money, and the order,"
        " the receipt and the ledger name the same amount.",
        query="""
            WITH sides AS (
                SELECT e.tenant_id, coalesce(e.order_id, p.order_id) AS id, e.amount AS posted,
                       0 AS noted, 0 AS borne, 0 AS kept
                FROM ledger_entries e
                JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                WHERE e.tenant_id = ANY(:tenants) AND e.account = 'borne'
                UNION ALL
                SELECT tenant_id, key::uuid, 0, value::bigint, 0, 0
                FROM payments, jsonb_each_text(borne_fees) WHERE tenant_id = ANY(:tenants)
                UNION ALL
                SELECT tenant_id, id, 0, 0, -w.amount * (w.kind = 'fee_borne')::int,
                       w.amount * (w.kind = 'collection_fee')::int
                FROM orders, jsonb_to_recordset(write_offs) AS w (kind text, amount bigint)
                WHERE tenant_id = ANY(:tenants)
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'bears ' || sum(borne) || ' of ' || sum(kept) || '; its receipts say '
                   || sum(noted) || ', the ledger ' || sum(posted) AS detail
            FROM sides GROUP BY tenant_id, id
            HAVING sum(borne) NOT BETWEEN 0 AND sum(kept)
                OR sum(borne) <> sum(posted) OR sum(borne) <> sum(noted)
            """,
    ),
    Rule(
        name="order-credit-undated",
        invariant="An order that is part-paid or collected later has a due date and does"
        " not expire.",
        query="""
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   CASE WHEN due_at IS NULL THEN 'has no due date' ELSE 'will expire' END AS detail
            FROM orders
            WHERE tenant_id = ANY(:tenants) AND status = 'confirmed' AND (paid > 0 OR collect_later)
              AND (due_at IS NULL OR expires_at IS NOT NULL AND called_off ->> 'actor' IS NULL)
            """,
    ),
    Rule(
        name="payment-open-twice",
        invariant="An order has at most one open payment.",
        query="""
            SELECT tenant_id, ARRAY['order:' || order_id] AS ids,
                   count(*) || ' pages are open' AS detail
            FROM payments WHERE tenant_id = ANY(:tenants) AND status IN ('starting', 'open')
            GROUP BY tenant_id, order_id HAVING count(*) > 1
            """,
    ),
    Rule(
        name="payment-unasked",
        invariant="A payment whose status can still change is polled on time.",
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
        invariant="Unapplied money is kept for its customer, or has a ticket or a pending refund.",
        query="""
            SELECT p.tenant_id, ARRAY['payment:' || p.id] AS ids,
                   'holds ' || p.unapplied || ' that pay for nothing, and no ticket says so'
                   AS detail
            FROM payments p
            WHERE p.tenant_id = ANY(:tenants) AND p.unapplied > p.refund_asked - p.refunded
              AND NOT p.keeps_unapplied
              AND NOT EXISTS (SELECT FROM tickets t
                              WHERE t.tenant_id = p.tenant_id AND t.payment_id = p.id)
            """,
    ),
    Rule(
        name="payment-unconfirmed-untold",
        invariant="A reported payment that could not be confirmed has a ticket.",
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
        invariant="The database enforces the payment state machine, evidence for all money, and"
        " agreement with the ledger.",
        query="""
            SELECT NULL::uuid AS tenant_id, ARRAY['table:' || wall.on_table] AS ids,
                   'the trigger ' || wall.name || ' is off or gone' AS detail
            FROM (VALUES ('payments', 'payments_follow_the_graph'), ('payments', 'payments_add_up'),
                         ('ledger_entries', 'ledger_adds_up'),
                         ('ledger_entries', 'ledger_pays_orders'),
                         ('orders', 'record_sale')) AS wall (on_table, name)
            WHERE NOT EXISTS (
                SELECT FROM pg_trigger t
                WHERE t.tgrelid = ('public.' || wall.on_table)::regclass
                  AND t.tgname = wall.name AND t.tgenabled IN ('O', 'A'))
            """,
    ),
)
