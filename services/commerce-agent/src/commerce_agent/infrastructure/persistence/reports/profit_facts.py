"""The parts of gross and net profit, as SQL over the sales of `order_facts`."""

from typing import Final

from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from commerce_agent.infrastructure.persistence.reports.return_facts import (
    ARRIVED,
    LINES,
    SHARES,
    TAKEN,
)
from shared.persistence.metadata import sql_list

_NET_LINES: Final = f"""
    SELECT (position + 1)::text AS item, variant_id, quantity, cost,
           sum(quantity) OVER (PARTITION BY variant_id) AS variant_units,
           CASE WHEN variant_id IS NULL THEN 'custom' WHEN cost IS NULL THEN 'uncosted'
                ELSE 'sales' END AS key,
           coalesce(net, round(items.amount * lines.amount
                               / greatest(o.subtotal, 1))::int8) AS net
    FROM ({LINES}) lines, (
        SELECT o.subtotal + coalesce(sum(amount), 0) AS amount FROM (
            SELECT amount FROM jsonb_to_recordset(o.charges) c (kind text, amount int8)
            WHERE kind = 'discount'
            UNION ALL
            SELECT -amount FROM jsonb_to_recordset(o.included_charges) c (amount int8)) parts
    ) items
"""  # noqa: S608 - constants
"""The lines of the sale ``o``. One without a stored ``net`` bears its share of the discount."""

_HAS_NO_SHARES: Final = "o.refunds -> 'done' IS NULL"
"""True for an order whose refunds, if it has any, were stored without their parts."""

_COST_OF_VARIANT: Final = """
    SELECT cost FROM order_lines l WHERE tenant_id = :tenant AND order_id = o.id
      AND variant_id = back.variant_id AND cost IS NOT NULL LIMIT 1
"""

_RESTOCKED: Final = f"""
    SELECT variant_id, at, sum(sum(cost)) OVER (PARTITION BY variant_id ORDER BY at) AS cost FROM (
        SELECT l.variant_id, t.at,
               l.cost * CASE t.kind WHEN 'rest' THEN l.quantity ELSE t.restocked END
        FROM ({TAKEN}) t, LATERAL ({LINES}) l
        WHERE t.item = (l.position + 1)::text OR (t.kind = 'rest' AND {_HAS_NO_SHARES})
        UNION ALL
        SELECT back.variant_id, back.at, back.restocked * l.cost
        FROM ({ARRIVED}) back, LATERAL ({_COST_OF_VARIANT}) l
        WHERE back.at <= coalesce(o.reversed_at, 'infinity')
    ) parts (variant_id, at, cost) WHERE cost <> 0 GROUP BY variant_id, at
"""  # noqa: S608 - constants
"""Running totals of the cost of each variant of ``o`` that went back into stock, not rounded."""

PROFIT: Final = f"""
    SELECT o.id, o.at, 'profit', f.key, o.sign * f.value FROM bills o, LATERAL ({_NET_LINES}) l,
        LATERAL (VALUES (l.key, l.net), ('cost', round(l.cost * l.quantity))) f (key, value)
    UNION ALL
    SELECT o.id, greatest(o.at, b.at), 'profit', 'cost', o.sign * b.change FROM bills o, LATERAL (
        SELECT back.at, kept.cost - lag(kept.cost, 1, whole.booked)
                   OVER (PARTITION BY back.variant_id ORDER BY back.at)
        FROM ({_RESTOCKED}) back, LATERAL (
            SELECT coalesce(sum(cost * quantity), 0), coalesce(sum(round(cost * quantity)), 0)
            FROM ({LINES}) l WHERE l.variant_id = back.variant_id
        ) whole (cost, booked), LATERAL (
            SELECT CASE back.cost WHEN 0 THEN whole.booked ELSE round(whole.cost - back.cost) END
        ) kept (cost)
    ) b (at, change)
"""  # noqa: S608 - constants
"""The items of each sale and their cost, less the cost of the units that went back into stock.
The cost of what is left is rounded, so that goods which come back in parts leave no rupiah over."""

SALES_BACK: Final = f"""
    SELECT b.at, l.item, 'profit', l.key, -round(b.net) FROM ({_NET_LINES}) l, LATERAL (
        SELECT at, least(CASE WHEN at >= o.books_since THEN l.net END, sum(
            CASE WHEN kind = 'rest' THEN l.net
                 -- a waiver lowered the refund, but it never lowered the gross profit
                 WHEN kind = 'refund' AND o.waived > 0 AND quantity <> 0 AND at >= o.books_since
                 THEN l.net::numeric * quantity / l.quantity
                 ELSE net END) OVER (ORDER BY at)) AS net
        FROM (
            SELECT at, kind, quantity, net FROM ({TAKEN}) t
            WHERE item = l.item OR (kind = 'rest' AND (at >= o.books_since OR {_HAS_NO_SHARES}))
            UNION ALL
            -- an order whose whole debt was waived has nothing to refund, so a return has no entry
            SELECT unsold_at, 'return', 0, l.net::numeric * quantity / l.variant_units
            FROM ({ARRIVED}) a
            WHERE o.waived > 0 AND variant_id = l.variant_id
              AND unsold_at > greatest(o.paid_at, o.books_since)
              AND unsold_at <= coalesce(o.reversed_at, 'infinity') AND o.total - o.waived <= (
                  SELECT coalesce(sum(net + service + tax), 0) FROM ({SHARES}) shares
                  WHERE kind = 'credit')) steps
    ) b
    UNION ALL
    SELECT b.at, '', 'profit', 'refunds', b.amount FROM (
        SELECT o.total - o.waived - coalesce(sum(amount), 0) AS amount FROM (
            SELECT amount FROM jsonb_to_recordset(o.charges || o.included_charges)
                c (kind text, amount int8) WHERE kind = 'tax'
            UNION ALL
            -- until `books_since`, a refund paid only what came, so the customer bore the fee
            SELECT amount FROM jsonb_to_recordset(o.write_offs) w (kind text, amount int8)
            WHERE kind = 'collection_fee' AND o.refunded_at < o.books_since) parts
    ) earned, LATERAL (
        SELECT at, CASE WHEN bool_or(kind = 'rest') OVER w
            THEN earned.amount - sum(CASE kind WHEN 'refund' THEN 0 ELSE amount END) OVER w
            ELSE sum(amount) FILTER (WHERE kind = 'refund') OVER w END AS amount
        FROM (SELECT at, kind, net + service AS amount FROM ({TAKEN}) t
              UNION ALL
              SELECT at, 'refund', -amount FROM moves
              WHERE {_HAS_NO_SHARES} AND id = o.id AND metric = 'refunds' AND at > o.paid_at
                AND at <= coalesce(o.reversed_at, 'infinity')) steps
        WINDOW w AS (ORDER BY at)
    ) b
"""  # noqa: S608 - constants
"""Running totals of what each line of ``o`` has lost of its sales, and of its refunds without tax.
A full refund takes all that the sale earned, also shipping that is still to be paid back."""

LOST_GOODS: Final = f"""
    SELECT o.id, lost.at, 'profit', 'lost', lost.cost FROM sold o, LATERAL (
        SELECT max(at) AS at FROM sale_entries WHERE tenant_id = :tenant AND order_id = o.id
          AND kind = CASE WHEN o.is_reversed THEN 'reversed' ELSE 'cancelled' END
          AND (o.is_reversed OR o.is_cancelled)
        HAVING count(*) > 0
    ) ended, LATERAL (
        SELECT at, round(sum(sum(cost)) OVER w) - round(sum(sum(cost)) OVER w - sum(cost)) FROM (
            SELECT l.variant_id, greatest(ended.at, step.at), l.cost * step.units
            FROM order_lines l, LATERAL (
                SELECT ended.at, l.quantity WHERE o.has_left
                UNION ALL
                SELECT at, CASE WHEN o.has_left THEN 0 ELSE quantity END - coalesce(restocked, 0)
                FROM ({SHARES}) shares WHERE item = (l.position + 1)::text) step (at, units)
            WHERE l.tenant_id = :tenant AND l.order_id = o.id
            UNION ALL
            SELECT back.variant_id, greatest(ended.at, back.at), -back.restocked * l.cost
            FROM ({ARRIVED}) back, LATERAL ({_COST_OF_VARIANT}) l
        ) parts (variant_id, at, cost)
        GROUP BY variant_id, at WINDOW w AS (PARTITION BY variant_id ORDER BY at)
    ) lost (at, cost)
"""  # noqa: S608 - constants
"""The cost of the goods that did not go back into stock when an order ended without a sale: it was
cancelled, or its provider reversed it. A cancellation that was undone does not count.
Each variant's running total is rounded."""

_COSTS_OF_TRADE: Final = sql_list(each for each in ExpenseCategory if each.lowers_profit)

GAINS_AND_LOSSES: Final = f"""
    SELECT CAST(at AT TIME ZONE :zone AS date), metric, '', sum(amount)::int8 FROM (
        SELECT created_at, 'stock_losses', cost FROM stock_losses WHERE tenant_id = :tenant
        UNION ALL
        SELECT created_at, 'other_income', amount FROM account_entries
        WHERE tenant_id = :tenant AND kind = 'income'
        UNION ALL
        SELECT side.at, 'late_expenses', side.sign * amount
        FROM expenses,
            LATERAL (VALUES (least(paid_at, created_at), 1), (created_at, -1)) side (at, sign)
        WHERE tenant_id = :tenant AND paid_at IS NOT NULL AND created_at >= :start
          AND category IN ({_COSTS_OF_TRADE})
    ) entries (at, metric, amount) WHERE at BETWEEN :start AND :end
    GROUP BY 1, 2 HAVING sum(amount) <> 0
"""  # noqa: S608 - constants
"""The profit's figures that belong to no order. Each has an index of only its own rows."""

UNPAID_SALES: Final = f"""
    SELECT stage, count(*) AS orders, sum(o.total - back.amount)::int8 AS sales,
           sum(o.total - billed.tax - back.income - waived.amount - goods.cost)::int8 AS profit
    FROM (
        SELECT id, total, charges, included_charges, write_offs, refunds, CASE
            WHEN fulfilment_status = 'delivered' THEN 'delivered'
            WHEN fulfilment_status = 'shipped' AND delivery ->> 'method' <> 'pick_up' THEN 'shipped'
            WHEN paid > 0 AND EXISTS (
                SELECT FROM sale_entries WHERE tenant_id = :tenant AND order_id = orders.id
                  AND kind = 'completed' OFFSET 0) THEN 'paid_before' END AS stage
        FROM orders WHERE tenant_id = :tenant AND NOT is_test AND {counts_as_sale_sql("orders")}
          AND (is_on_credit OR awaits_cash OR awaits_remittance) OFFSET 0
    ) o, LATERAL (
        SELECT coalesce(sum(amount), 0)
        FROM jsonb_to_recordset(o.charges || o.included_charges) c (kind text, amount int8)
        WHERE kind = 'tax'
    ) billed (tax), LATERAL (
        SELECT coalesce(sum(amount), 0)
        FROM jsonb_to_recordset(o.write_offs) w (kind text, amount int8) WHERE kind = 'waived'
    ) waived (amount), LATERAL (
        SELECT coalesce(sum(net + service + tax), 0), coalesce(sum(net + service), 0)
        FROM ({SHARES}) shares
    ) back (amount, income), LATERAL (
        SELECT coalesce(sum(cost), 0) FROM (
            SELECT CASE sum(restocked) WHEN 0 THEN sum(round(cost))
                        ELSE round(sum(cost - restocked)) END
            FROM (
                SELECT l.variant_id, l.cost * l.quantity, l.cost * (
                    SELECT coalesce(sum(restocked), 0) FROM ({SHARES}) shares
                    WHERE item = (l.position + 1)::text)
                FROM order_lines l WHERE l.tenant_id = :tenant AND l.order_id = o.id
                UNION ALL
                SELECT back.variant_id, 0, back.restocked * l.cost
                FROM ({ARRIVED}) back, LATERAL ({_COST_OF_VARIANT}) l
            ) parts (variant_id, cost, restocked) GROUP BY variant_id
        ) kept (cost)
    ) goods (cost)
    WHERE stage IS NOT NULL GROUP BY stage
"""  # noqa: S608 - constants
"""The orders that have left or were a sale before, and wait for payment: their bills less what came
back, and what paying them would add to the net profit. It reads the index of unpaid orders."""
