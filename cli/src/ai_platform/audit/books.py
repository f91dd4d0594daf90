"""Audit rules for the books: the record of sales and the reports agree with the ledger."""

from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from shared.persistence.metadata import sql_list

RULES = (
    Rule(
        name="sale-entry-wrong",
        invariant="An order's sale entries alternate between completed and taken back, and the last"
        " matches its status.",
        query=f"""
            WITH entries AS (
                SELECT tenant_id, order_id AS id, kind, lead(kind) OVER w IS NULL AS is_last,
                       (kind = 'completed') = (row_number() OVER w % 2 = 1) AS is_in_turn
                FROM sale_entries
                WHERE tenant_id = ANY(:tenants) AND kind IN ('completed', 'reversed', 'refunded')
                WINDOW w AS (PARTITION BY tenant_id, order_id ORDER BY at, kind)
            ), recorded AS (
                SELECT tenant_id, id, min(kind) FILTER (WHERE is_last) AS kind,
                       bool_and(is_in_turn) AS alternates
                FROM entries GROUP BY 1, 2
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   CASE WHEN NOT alternates THEN 'is sold or taken back twice in a row'
                        ELSE 'is ' || status || '; its last entry is ' || coalesce(kind, 'missing')
                   END AS detail
            FROM orders LEFT JOIN recorded USING (tenant_id, id)
            WHERE tenant_id = ANY(:tenants)
              AND (NOT alternates OR coalesce(kind, 'reversed') <> CASE
                       WHEN status IN ({sql_list(PAID_STATUSES)}) THEN 'completed'
                       WHEN status = 'refunded' AND NOT is_reversed THEN 'refunded'
                       ELSE 'reversed' END)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="sale-before-money",
        invariant="A sale is not dated before the money that completed it.",
        query="""
            WITH applied AS (
                SELECT e.tenant_id, coalesce(e.order_id, p.order_id) AS order_id, e.created_at,
                       -e.amount AS amount
                FROM ledger_entries e
                JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                WHERE e.tenant_id = ANY(:tenants) AND e.account = 'allocated' AND e.amount < 0
            ), sales AS (
                SELECT tenant_id, order_id, s.at,
                       coalesce(sum(a.amount) FILTER (WHERE a.created_at <= s.at), 0) AS money
                FROM sale_entries s JOIN applied a USING (tenant_id, order_id)
                WHERE s.kind = 'completed' GROUP BY 1, 2, 3 HAVING max(a.created_at) > s.at
            )
            SELECT s.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'counts as sold at ' || s.at || ', with ' || s.money || ' of ' || b.total
                   AS detail
            FROM sales s JOIN orders o ON o.tenant_id = s.tenant_id AND o.id = s.order_id
            CROSS JOIN LATERAL (
                SELECT coalesce((array_agg(total ORDER BY sold_at))[1], o.total) AS total,
                       coalesce((array_agg(refunds ORDER BY sold_at))[1], o.refunds) AS refunds
                FROM jsonb_to_recordset(o.earlier_bills)
                    AS e (sold_at timestamptz, total bigint, refunds jsonb)
                WHERE sold_at >= s.at) AS b
            WHERE b.total > s.money + (
                SELECT coalesce(sum(w.amount), 0)
                FROM jsonb_to_recordset(o.write_offs) AS w (amount bigint, at timestamptz)
                WHERE w.at <= s.at) + (
                SELECT coalesce(sum(part::bigint), 0)
                FROM jsonb_path_query(b.refunds, '$.done[*] ? (@.is_credit == true).shares[*]') c,
                     unnest(ARRAY[c ->> 'net', c ->> 'service', c ->> 'tax']) AS part)
            """,
    ),
    Rule(
        name="report-order-wrong",
        invariant="Over all days, the reports count a paid order's bill and tax less what"
        " came back.",
        # A sale from before the shop's books_since keeps the figures that its release gave it.
        query=f"""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'the reports count ' || f.amount || ' with tax ' || f.tax || ', the order '
                   || o.total - back.amount || ' with tax ' || billed.tax - back.tax AS detail
            FROM orders o JOIN tenants t ON t.id = o.tenant_id, LATERAL (
                SELECT coalesce(sum(amount), 0) AS tax
                FROM jsonb_to_recordset(o.charges || o.included_charges) c (kind text, amount int8)
                WHERE kind = 'tax'
            ) billed, LATERAL (
                SELECT coalesce(sum(net + service + tax), 0) AS amount, coalesce(sum(tax), 0) AS tax
                FROM jsonb_to_recordset(jsonb_path_query_array(o.refunds, '$.done[*].shares[*]'))
                    s (net int8, service int8, tax int8)
            ) back, LATERAL (
                SELECT coalesce(sum(value * CASE
                           WHEN metric = 'order_totals' THEN 1
                           WHEN metric = 'refunded_tax' OR (metric, key) = ('profit', 'refunds')
                           THEN -1 END), 0) AS amount,
                       coalesce(sum(value * CASE
                           WHEN metric = 'charges' AND key IN ('tax', 'included tax') THEN 1
                           WHEN metric = 'refunded_tax' THEN -1 END), 0) AS tax,
                       count(*) > 0 AS counted
                FROM report_facts, jsonb_array_elements(figures) AS figure (e),
                     LATERAL (SELECT e ->> 0, e ->> 1, (e ->> 2)::bigint) v (metric, key, value)
                WHERE tenant_id = o.tenant_id AND subject_id = o.id
            ) f
            WHERE o.tenant_id = ANY(:tenants) AND o.status IN ({sql_list(PAID_STATUSES)})
              AND o.refunds -> 'done' IS NOT NULL AND f.counted
              AND {counts_as_sale_sql("o")}
              AND o.created_at >= coalesce(t.books_since, '-infinity')
              AND (f.amount, f.tax) <> (o.total - back.amount, billed.tax - back.tax)
              AND NOT EXISTS (SELECT FROM report_changes
                              WHERE tenant_id = o.tenant_id AND subject_id = o.id)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="report-cash-wrong",
        invariant="Each day's revenue plus unapplied money in the reports equals the cash"
        " book's net.",
        # A shop's totals are compared only while no order waits for their refresh.
        query="""
            WITH refreshed AS (
                SELECT id FROM tenants WHERE id = ANY(:tenants)
                EXCEPT
                SELECT c.tenant_id FROM report_changes c
                JOIN orders o ON o.tenant_id = c.tenant_id AND o.id = c.subject_id
                WHERE c.tenant_id = ANY(:tenants)
            ), sides AS (
                SELECT e.tenant_id, (e.created_at AT TIME ZONE t.timezone)::date AS day, e.currency,
                       e.amount AS booked, 0 AS reported
                FROM ledger_entries e
                JOIN tenants t ON t.id = e.tenant_id
                JOIN payments p ON p.tenant_id = e.tenant_id AND p.id = e.payment_id
                JOIN orders o ON o.tenant_id = p.tenant_id AND o.id = p.order_id
                WHERE t.id IN (TABLE refreshed) AND e.account IN ('captured', 'refunded')
                  AND NOT o.is_test
                UNION ALL
                SELECT tenant_id, day, key, 0,
                       CASE WHEN metric IN ('sales', 'unapplied') THEN value ELSE -value END
                FROM report_totals
                WHERE tenant_id IN (TABLE refreshed) AND span = 'day'
                  AND metric IN ('sales', 'unapplied', 'refunds', 'reversals', 'taken_off')
            )
            SELECT tenant_id, ARRAY['day:' || day] AS ids,
                   'the reports say ' || sum(reported) || ' ' || currency || ', the cash book '
                   || sum(booked) AS detail
            FROM sides GROUP BY tenant_id, day, currency HAVING sum(booked) <> sum(reported)
            """,
    ),
)
