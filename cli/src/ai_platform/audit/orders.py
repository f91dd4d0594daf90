"""Audit rules for order totals, stock levels and reservations."""

import json
from collections.abc import Mapping
from typing import Any

from sqlalchemy import JSON

from ai_platform.audit.rules import Rule
from commerce_agent.infrastructure.persistence.orders.derived import derived_values
from commerce_agent.infrastructure.persistence.orders.repository import to_order
from commerce_agent.infrastructure.persistence.orders.tables import LINE_AMOUNT, orders
from shared.kernel.errors import Invalid

LINE_STOCK = """LATERAL (
    SELECT coalesce((SELECT id FROM variants WHERE tenant_id = l.tenant_id AND sku = l.pack_sku),
                    l.variant_id) AS variant_id,
           coalesce(l.pack_count, 1) AS steps OFFSET 0) AS stock"""
"""The variant whose stock the line ``l`` uses, and the steps of it in each of the line's."""

MOVES_STOCK = """l.custom_id IS NULL AND NOT EXISTS (
    SELECT FROM stock_movements m WHERE m.tenant_id = l.tenant_id AND m.order_id = l.order_id
      AND m.variant_id = stock.variant_id AND m.kind = 'made_to_order')"""
"""SQL condition: order line ``l`` takes its units from its `LINE_STOCK`."""

REFUNDED_UNITS = """LATERAL (
    SELECT coalesce(sum(s.quantity), 0) AS units, coalesce(sum(s.restocked), 0) AS restocked
    FROM jsonb_to_recordset(o.refunds -> 'done') AS done (shares jsonb),
         jsonb_to_recordset(done.shares) AS s (item text, quantity numeric, restocked numeric)
    WHERE s.item = (l.position + 1)::text) AS refunded"""
"""The units of the line ``l`` of the order ``o`` that were refunded, and those put back."""
_JSON_COLUMNS = ("lines", *(each.name for each in orders.c if isinstance(each.type, JSON)))


def _differences(row: Mapping[str, Any]) -> str:
    """Name the derived columns that differ from what the order's entity computes."""
    decoded = {name: json.loads(row[name]) for name in _JSON_COLUMNS if isinstance(row[name], str)}
    try:
        values = derived_values(to_order({**row, **decoded}, decoded["lines"]))
    except Invalid, ValueError, TypeError, KeyError:
        return "cannot be read"
    wrong = (name for name, value in values.items() if row[name] != value)
    return "; ".join(f"{name} is {row[name]} instead of {values[name]}" for name in wrong)


RULES = (
    Rule(
        name="order-sum-wrong",
        invariant="An order's total is the sum of its lines and fees.",
        query=f"""
            WITH bought AS (
                SELECT tenant_id, order_id, sum({LINE_AMOUNT}) AS amount
                FROM order_lines WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            ), counted AS (
                SELECT o.*, coalesce(b.amount, 0) AS lines,
                       (SELECT coalesce(sum((c ->> 'amount')::bigint), 0)
                        FROM jsonb_array_elements(o.charges) AS c) AS fees
                FROM orders o
                LEFT JOIN bought b ON b.tenant_id = o.tenant_id AND b.order_id = o.id
                WHERE o.tenant_id = ANY(:tenants)
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'says ' || subtotal || ' + ' || charged || ' = ' || total || '; lines come to '
                   || lines || ', charges to ' || fees AS detail
            FROM counted WHERE (subtotal, charged, total) <> (lines, fees, lines + fees)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="order-derived-wrong",
        invariant="What is stored of an order's dues, credit and reservation follows from"
        " the order.",
        # A row that a migration has marked has another version until the sweep reaches it.
        query="""
            SELECT o.*, ARRAY['order:' || o.id] AS ids,
                   (SELECT coalesce(jsonb_agg(l ORDER BY l.position), '[]')::text
                    FROM order_lines l
                    WHERE l.tenant_id = o.tenant_id AND l.order_id = o.id) AS lines
            FROM orders o WHERE o.tenant_id = ANY(:tenants) AND o.derived_version = o.version
            """,
        judge=_differences,
    ),
    Rule(
        name="order-graph-unguarded",
        invariant="The database enforces the order state machine, and that an order matches its"
        " lines.",
        query="""
            SELECT NULL::uuid AS tenant_id, ARRAY['table:' || wall.on_table] AS ids,
                   'the trigger ' || wall.name || ' is off or gone' AS detail
            FROM (VALUES ('orders', 'orders_follow_the_graph'), ('orders', 'orders_add_up'),
                         ('order_lines', 'order_lines_add_up')) AS wall (on_table, name)
            WHERE NOT EXISTS (
                SELECT FROM pg_trigger t
                WHERE t.tgrelid = ('public.' || wall.on_table)::regclass
                  AND t.tgname = wall.name AND t.tgenabled IN ('O', 'A'))
            """,
    ),
    Rule(
        name="order-hold-open",
        invariant="A confirmed order has an expiry task, and is paid, expired or cancelled"
        " on time.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   CASE WHEN q.id IS NULL THEN 'holds stock without an expiry task'
                        ELSE 'holds stock past its time' END AS detail
            FROM orders o
            LEFT JOIN queue_messages q ON q.tenant_id = o.tenant_id AND q.queue = 'crm_tasks'
                 AND q.kind = 'order.expire' AND q.key = o.id::text
            WHERE o.tenant_id = ANY(:tenants) AND o.status = 'confirmed'
              AND o.expires_at IS NOT NULL
              AND NOT EXISTS (SELECT FROM tenants t WHERE t.id = o.tenant_id
                              AND t.restore_reviewed_at IS NULL AND t.restored_at > o.confirmed_at)
              AND NOT EXISTS (SELECT FROM conversations c
                              JOIN channels n ON n.tenant_id = c.tenant_id AND n.id = c.channel_id
                              WHERE c.tenant_id = o.tenant_id AND c.customer_id = o.customer_id
                              AND n.heard_until < o.expires_at
                              AND q.available_at + :late > platform_now())
              AND NOT EXISTS (SELECT FROM bank_feeds f WHERE f.tenant_id = o.tenant_id
                              AND f.failing_since < o.expires_at
                              AND q.available_at + :late > platform_now())
              AND greatest(o.expires_at + CASE WHEN q.id IS NULL THEN interval '30 seconds'
                                               ELSE interval '0' END, :since) + :late
                  < platform_now()
            """,
    ),
    Rule(
        name="order-replaced-open",
        invariant="An order that a changed order replaced no longer awaits payment.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.replaces] AS ids,
                   'awaits payment although ' || o.number || ' replaced it' AS detail
            FROM orders o
            JOIN orders original ON original.tenant_id = o.tenant_id AND original.id = o.replaces
            WHERE o.tenant_id = ANY(:tenants) AND o.number IS NOT NULL
              AND original.status = 'confirmed'
            """,
    ),
    Rule(
        name="correction-request-untold",
        invariant="A customer's waiting request to correct an order has a ticket.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids,
                   'has a request for a correction, and no ticket says so' AS detail
            FROM orders o
            WHERE o.tenant_id = ANY(:tenants) AND o.requested IS NOT NULL
              AND o.requested ->> 'status' IS NULL AND NOT EXISTS (
                  SELECT FROM tickets t WHERE t.tenant_id = o.tenant_id AND t.order_id = o.id
                    AND t.issue IN ('correction_requested', 'cancellation_requested'))
            """,
    ),
    Rule(
        name="order-line-misrounded",
        invariant="A line's amount is its price times its quantity, rounded once, with the options"
        " that are charged by count.",
        query=f"""
            SELECT l.tenant_id, ARRAY['order:' || l.order_id] AS ids,
                   l.sku || ' comes to ' || due.amount || ', not ' || line.amount AS detail
            FROM order_lines l, LATERAL (SELECT {LINE_AMOUNT}) line (amount), LATERAL (
                SELECT round(l.unit_price * l.quantity)
                       + coalesce(sum((chosen -> 'surcharge' ->> 'amount')::bigint), 0)
                FROM jsonb_array_elements(l.options) AS chosen WHERE chosen -> 'by_count' = 'true'
            ) due (amount)
            WHERE l.tenant_id = ANY(:tenants) AND due.amount <> line.amount
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="order-surcharge-lost",
        invariant="A line's unit price includes the surcharges of its options.",
        query="""
            SELECT l.tenant_id, ARRAY['order:' || l.order_id] AS ids,
                   l.sku || ' costs ' || l.unit_price || ', its options ' || s.amount AS detail
            FROM order_lines l, LATERAL (
                SELECT sum((chosen #>> '{surcharge,amount}')::numeric) AS amount
                FROM jsonb_array_elements(l.options) AS chosen
                WHERE chosen -> 'by_count' IS DISTINCT FROM 'true') AS s
            WHERE l.tenant_id = ANY(:tenants) AND s.amount > l.unit_price
            """,
    ),
    Rule(
        name="order-option-miscounted",
        invariant="An option is charged once for each count, and in proportion for a fraction.",
        query="""
            SELECT l.tenant_id, ARRAY['order:' || l.order_id] AS ids,
                   l.sku || ' has an option ' || charged.count || ' times for ' || charged.amount
                   || ', listed at ' || listed.amounts::text AS detail
            FROM order_lines l JOIN orders o ON o.tenant_id = l.tenant_id AND o.id = l.order_id,
                 jsonb_array_elements(l.options) AS chosen, LATERAL (
                SELECT coalesce((chosen ->> 'count')::int, 1) AS count,
                       (chosen #>> '{surcharge,amount}')::numeric
                       * CASE chosen -> 'by_count' WHEN 'true' THEN 1 ELSE l.steps_per_unit END
                       AS amount
            ) AS charged, LATERAL (
                SELECT array_agg((choice #>> '{surcharge,amount}')::numeric) AS amounts
                FROM jsonb_path_query(o.terms, '$.sheets[*].surcharges') AS sheet,
                     jsonb_array_elements(sheet -> l.product_id::text) AS choice
                WHERE choice -> 'group' = chosen -> 'group'
                  AND choice -> 'choice' = chosen -> 'choice') AS listed
            WHERE l.tenant_id = ANY(:tenants) AND charged.count * l.steps_per_unit > 1
              AND charged.amount > 0  -- a price that staff agreed can make the options free
              AND charged.amount / nullif(charged.count, 0) <> ALL(listed.amounts)
            """,
    ),
    Rule(
        name="order-unit-wrong",
        invariant="A line counts its variant's steps, and a pack's line holds a variant of its"
        " product.",
        query="""
            SELECT l.tenant_id, ARRAY['order:' || l.order_id, 'variant:' || v.id] AS ids,
                   CASE WHEN l.steps_per_unit = v.steps_per_unit THEN 'holds an unknown variant'
                        ELSE 'has ' || l.steps_per_unit || ' steps in a unit instead of '
                             || v.steps_per_unit END AS detail
            FROM order_lines l JOIN variants v ON v.tenant_id = l.tenant_id AND v.id = l.variant_id
            WHERE l.tenant_id = ANY(:tenants) AND (
                l.steps_per_unit <> v.steps_per_unit OR l.pack_sku IS NOT NULL AND NOT EXISTS (
                    SELECT FROM variants base WHERE base.tenant_id = l.tenant_id
                      AND base.sku = l.pack_sku AND base.product_id = l.product_id))
            """,
    ),
    Rule(
        name="stock-pack-wrong",
        invariant="A pack holds a variant of its product that is no pack, and has no stock or cost"
        " of its own.",
        query="""
            SELECT * FROM (
                SELECT v.tenant_id, ARRAY['variant:' || v.id] AS ids, CASE
                    WHEN base.id IS NULL OR base.pack_sku IS NOT NULL THEN 'has no valid content'
                    WHEN v.on_hand > v.reserved THEN 'has stock that cannot be sold'
                    WHEN v.cost IS NOT NULL THEN 'has its own cost'
                    WHEN v.track_stock <> base.track_stock THEN 'is not counted like its content'
                    END AS detail
                FROM variants v LEFT JOIN variants base ON base.tenant_id = v.tenant_id
                     AND base.sku = v.pack_sku AND base.product_id = v.product_id
                WHERE v.tenant_id = ANY(:tenants) AND v.pack_sku IS NOT NULL
            ) packs WHERE detail IS NOT NULL
            """,
    ),
    Rule(
        name="stock-sum-wrong",
        invariant="A variant's stock is the sum of its movements.",
        query="""
            WITH moved AS (
                SELECT tenant_id, variant_id, sum(on_hand) AS on_hand, sum(reserved) AS reserved
                FROM stock_movements m WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            )
            SELECT v.tenant_id, ARRAY['variant:' || v.id] AS ids,
                   v.on_hand || ' on hand and ' || v.reserved || ' reserved; movements come to '
                   || coalesce(m.on_hand, 0) || ' and ' || coalesce(m.reserved, 0) AS detail
            FROM variants v
            LEFT JOIN moved m ON m.tenant_id = v.tenant_id AND m.variant_id = v.id
            WHERE v.tenant_id = ANY(:tenants)
              AND (v.on_hand, v.reserved) <> (coalesce(m.on_hand, 0), coalesce(m.reserved, 0))
            """,
    ),
    Rule(
        name="stock-held-wrong",
        invariant="An order reserves its units exactly while it is unpaid and in the shop.",
        query=f"""
            WITH held AS (
                SELECT tenant_id, order_id, variant_id, sum(reserved) AS units
                FROM stock_movements m
                WHERE tenant_id = ANY(:tenants) AND order_id IS NOT NULL AND return_id IS NULL
                GROUP BY 1, 2, 3
            ), wanted AS (
                SELECT l.tenant_id, l.order_id, stock.variant_id,
                       sum(CASE WHEN (o.status = 'confirmed' OR o.status = 'expired'
                                      AND o.proof_at IS NOT NULL AND o.expires_at IS NULL)
                                     AND NOT o.is_test
                                     AND o.fulfilment_status IN ('unfulfilled', 'processing')
                                THEN l.quantity - refunded.units ELSE 0 END * stock.steps) AS units
                FROM order_lines l
                JOIN orders o ON o.tenant_id = l.tenant_id AND o.id = l.order_id
                CROSS JOIN {REFUNDED_UNITS} CROSS JOIN {LINE_STOCK}
                WHERE l.tenant_id = ANY(:tenants) AND {MOVES_STOCK} GROUP BY 1, 2, 3
            )
            SELECT tenant_id, ARRAY['order:' || order_id, 'variant:' || variant_id] AS ids,
                   'holds ' || coalesce(h.units, 0) || ' instead of ' || coalesce(w.units, 0)
                   AS detail
            FROM held h FULL JOIN wanted w USING (tenant_id, order_id, variant_id)
            WHERE coalesce(h.units, 0) <> coalesce(w.units, 0)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="test-order-real",
        invariant="A test order moves no stock and no real money.",
        query="""
            SELECT o.tenant_id, ARRAY['order:' || o.id] AS ids, 'has moved stock' AS detail
            FROM orders o WHERE o.tenant_id = ANY(:tenants) AND o.is_test AND EXISTS (
                SELECT FROM stock_movements m WHERE m.tenant_id = o.tenant_id AND m.order_id = o.id)
            UNION ALL
            SELECT o.tenant_id, ARRAY['order:' || o.id, 'payment:' || p.id],
                   'has a payment outside the sandbox'
            FROM orders o JOIN payments p ON p.tenant_id = o.tenant_id AND p.order_id = o.id
            JOIN payment_accounts a ON a.tenant_id = p.tenant_id AND a.id = p.account_id
            WHERE o.tenant_id = ANY(:tenants) AND o.is_test
              AND a.provider IN ('midtrans', 'xendit')
            """,
    ),
)
