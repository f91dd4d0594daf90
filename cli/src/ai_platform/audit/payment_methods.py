"""Audit rules for transfers, static QRIS, cash and COD."""

from ai_platform.audit.orders import LINE_STOCK, MOVES_STOCK, REFUNDED_UNITS
from ai_platform.audit.rules import Rule
from commerce_agent.domain.value_objects.order_status import TO_FULFIL_STATUSES, OrderStatus
from shared.persistence.metadata import sql_list

RULES = (
    Rule(
        name="cash-stock-wrong",
        invariant="The units of a cash, COD, part-paid or refunded order are deducted once, from"
        " dispatch or payment until a return.",
        query=f"""
            WITH counted AS (
                SELECT o.tenant_id, o.id, stock.variant_id,
                       CASE WHEN o.status IN ({sql_list(TO_FULFIL_STATUSES)})
                                 OR o.fulfilment_status IN ('shipped', 'delivered')
                            THEN sum(l.quantity * stock.steps)
                            ELSE sum(refunded.units * stock.steps) END
                       - sum(refunded.restocked * stock.steps) AS wanted,
                       o.status = 'refunded' AS is_refunded,
                       sum(l.quantity * stock.steps) AS ordered,
                       (SELECT -coalesce(sum(m.on_hand), 0) FROM stock_movements m
                        WHERE m.tenant_id = o.tenant_id AND m.order_id = o.id
                          AND m.variant_id = stock.variant_id AND m.return_id IS NULL) AS deducted
                FROM orders o JOIN order_lines l
                     ON l.tenant_id = o.tenant_id AND l.order_id = o.id
                CROSS JOIN {REFUNDED_UNITS} CROSS JOIN {LINE_STOCK}
                WHERE o.tenant_id = ANY(:tenants) AND NOT o.is_test AND {MOVES_STOCK}
                  AND (o.payment_method IN ('cash', 'cod') OR o.due_at IS NOT NULL
                       OR o.refunds -> 'done' <> '[]')
                GROUP BY o.tenant_id, o.id, stock.variant_id
            )
            SELECT tenant_id, ARRAY['order:' || id, 'variant:' || variant_id] AS ids,
                   deducted || ' deducted instead of ' || wanted AS detail
            FROM counted
            -- a refund by amount, or by an earlier release, does not say what was put back
            WHERE CASE WHEN is_refunded THEN deducted NOT BETWEEN 0 AND ordered
                       ELSE deducted <> wanted END
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="fulfilled-unpaid",
        invariant="Only a cash, COD, part-paid or collect-later order is prepared unpaid.",
        query=f"""
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   'is ' || status || ' and ' || fulfilment_status || ', paid by '
                   || coalesce(payment_method, 'link') AS detail
            FROM orders
            WHERE tenant_id = ANY(:tenants) AND fulfilment_status <> 'unfulfilled'
              AND (status IN ({sql_list([OrderStatus.DRAFT, OrderStatus.EXPIRED])})
                   OR status = 'confirmed' AND paid = 0 AND NOT collect_later
                      AND NOT (fulfilment_status = 'shipped' AND due_at IS NOT NULL)
                      AND coalesce(payment_method, '') NOT IN ('cash', 'cod'))
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="proof-unqueued",
        invariant="An unpaid order waits for staff exactly while it has an unchecked"
        " payment proof.",
        query="""
            WITH waiting AS (
                SELECT DISTINCT tenant_id, order_id AS id FROM payment_proofs
                WHERE tenant_id = ANY(:tenants) AND status = 'waiting'
            ), queued AS (
                SELECT tenant_id, id FROM orders
                WHERE tenant_id = ANY(:tenants) AND proof_at IS NOT NULL
            )
            SELECT tenant_id, ARRAY['order:' || id] AS ids,
                   CASE WHEN q.id IS NULL THEN 'has a proof that nobody is asked to check'
                        ELSE 'waits for a proof to be checked, and has none' END AS detail
            FROM waiting w FULL JOIN queued q USING (tenant_id, id)
            WHERE w.id IS NULL OR q.id IS NULL
            """,
    ),
    Rule(
        name="proof-unmatched-untold",
        invariant="A proof that waits without an order has a ticket.",
        query="""
            SELECT f.tenant_id, ARRAY['customer:' || f.customer_id] AS ids,
                   'has a proof on no order that staff were not told of' AS detail
            FROM unmatched_proofs f
            WHERE f.tenant_id = ANY(:tenants) AND f.dismissed_at IS NULL AND NOT EXISTS (
                SELECT FROM tickets t WHERE t.tenant_id = f.tenant_id
                  AND t.source_key = 'proof ' || f.id || ' proof_unmatched')
            """,
    ),
    Rule(
        name="proof-approved-unbooked",
        invariant="An approved proof's order has a payment that a person recorded in the ledger.",
        query="""
            SELECT f.tenant_id, ARRAY['order:' || f.order_id] AS ids,
                   'has an approved proof and no recorded payment' AS detail
            FROM payment_proofs f
            WHERE f.tenant_id = ANY(:tenants) AND f.status = 'approved' AND NOT EXISTS (
                SELECT FROM payments p
                JOIN ledger_entries e ON e.tenant_id = p.tenant_id AND e.payment_id = p.id
                WHERE p.tenant_id = f.tenant_id AND f.order_id IN (p.order_id, e.order_id)
                  AND p.recorded_by <> '')
            """,
    ),
    Rule(
        name="unique-amount-shared",
        invariant="No two unpaid orders with a unique amount have the same total.",
        # An order that a reversal reopened, or a part payment placed again, keeps its total, which
        # another may have taken since.
        query="""
            SELECT o.tenant_id, array_agg('order:' || o.id ORDER BY o.id) AS ids,
                   count(*) || ' orders wait for ' || o.total AS detail
            FROM orders o
            WHERE o.tenant_id = ANY(:tenants) AND o.status = 'confirmed' AND o.due_at IS NULL
              AND o.charges @> '[{"kind": "unique_amount"}]' AND NOT EXISTS (
                  SELECT FROM payments p WHERE p.tenant_id = o.tenant_id AND p.order_id = o.id
                  AND p.status = 'reversed')
              AND NOT EXISTS (SELECT FROM ledger_entries e
                              WHERE e.tenant_id = o.tenant_id AND e.order_id = o.id)
            GROUP BY o.tenant_id, o.total HAVING count(*) > 1
            """,
    ),
)
