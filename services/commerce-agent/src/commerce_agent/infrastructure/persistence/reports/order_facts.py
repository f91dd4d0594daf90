"""The metrics of orders, as SQL over the ledger and ``sale_entries``.

Both are append-only, and every figure counts at the time of an entry, so nothing that happens to an
order changes an earlier day. For the same reason, a rule that a shop got with an upgrade applies
only from then on: from its ``books_since``, or its ``net_sales_since``.
"""

from datetime import datetime, time
from typing import Any, Final
from zoneinfo import ZoneInfo

from sqlalchemy import CompoundSelect, func, select, union

from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from commerce_agent.infrastructure.persistence.payments.tables import ledger_entries, payments
from commerce_agent.infrastructure.persistence.reports.profit_facts import (
    LOST_GOODS,
    PROFIT,
    SALES_BACK,
)
from commerce_agent.infrastructure.persistence.reports.return_facts import (
    GOODS_BACK,
    OFF_BILLS,
    SHARES,
    SOLD_LINES,
    steps_suffix,
)
from commerce_agent.infrastructure.persistence.reports.tables import sale_entries
from shared.kernel.ids import TenantId

METHOD: Final = """
    CASE WHEN p.method = 'cash' AND placed.payment_method = 'cod' THEN 'cod'
         WHEN p.account_id IS NOT NULL AND lower(coalesce(e.method, p.method)) = 'qris'
         THEN 'dynamic_qris'
         ELSE coalesce(nullif(lower(coalesce(e.method, p.method)), ''), 'link') END
"""
"""The method of entry ``e`` of payment ``p``, which was entered on order ``placed``."""

IS_CORRECTED: Final = """
    EXISTS (SELECT FROM payments c
            WHERE c.tenant_id = :tenant AND c.order_id = p.order_id AND c.corrects = p.id)
"""
"""Whether payment ``p`` was reversed only to be entered again with other details."""

ENTRIES_OF_ORDER: Final = """
    SELECT own.* FROM payments p, LATERAL (
        SELECT * FROM ledger_entries WHERE tenant_id = :tenant AND payment_id = p.id
          AND order_id IS NULL AND account IN ('allocated', 'unapplied', 'borne') OFFSET 0) own
    WHERE p.tenant_id = :tenant AND p.order_id = o.id
    UNION ALL
    SELECT * FROM ledger_entries WHERE tenant_id = :tenant AND order_id = o.id OFFSET 0
"""
"""The ledger's entries that belong to order ``o``."""

_MOVES = f"""
    moves AS MATERIALIZED (
        SELECT o.id, e.currency, -e.amount AS amount, e.account = 'borne' AS is_borne,
               CASE WHEN p.is_remittance THEN 'cod' ELSE {METHOD} END AS method,
               -- the cash book dates a posting by this side, which may lie a microsecond apart
               CASE WHEN side.account IN ('captured', 'refunded') THEN side.created_at
                    ELSE greatest(side.created_at, e.created_at) END AS at,
               CASE WHEN e.account = 'unapplied' OR EXISTS (
                        SELECT FROM sale_entries v WHERE v.tenant_id = :tenant AND v.order_id = o.id
                          AND v.payment_id = p.id AND v.at >= e.created_at) THEN 'unapplied'
                    -- a borne fee is no money: its two sides cancel out
                    WHEN 'borne' IN (e.account, side.account) THEN 'reversals'
                    WHEN side.account = 'refunded' THEN 'refunds'
                    WHEN e.amount < 0 THEN 'sales'
                    WHEN side.account = 'unapplied' THEN 'taken_off'
                    -- a correction's two entries cancel out, so that it is no sale
                    WHEN {IS_CORRECTED} THEN 'sales'
                    ELSE 'reversals' END AS metric
        FROM sold o, LATERAL ({ENTRIES_OF_ORDER}) e, LATERAL (
            SELECT account, created_at FROM ledger_entries
            WHERE tenant_id = :tenant AND posting_id = e.posting_id AND id <> e.id LIMIT 1
        ) side, LATERAL (
            SELECT id, order_id, account_id, method, is_remittance FROM payments
            WHERE tenant_id = :tenant AND id = e.payment_id OFFSET 0
        ) p, LATERAL (
            SELECT payment_method FROM orders WHERE tenant_id = :tenant AND id = p.order_id OFFSET 0
        ) placed
        WHERE side.account <> 'advanced'  -- an advance and its repayment are no money
    )
"""  # noqa: S608 - constants
"""Money that came to an order, or with a negative amount left it. Unapplied money belongs to the
order on which its payment was entered."""

_SALES = """
    sales AS MATERIALIZED (
        SELECT o.id, o.currency, o.confirmed_at, o.write_offs, b.lines,
               o.books_since, o.net_sales_since,
               coalesce(b.total, o.total) AS total,
               coalesce(b.subtotal, o.subtotal) AS subtotal,
               coalesce(b.charges, o.charges) AS charges,
               coalesce(b.included_charges, o.included_charges) AS included_charges,
               coalesce(b.refunds, o.refunds) AS refunds, s.at AS paid_at,
               (SELECT coalesce(sum(amount), 0)
                FROM jsonb_to_recordset(o.write_offs) w (kind text, amount int8, at timestamptz)
                WHERE kind = 'waived' AND w.at <= s.at) AS waived,
               CASE WHEN s.at >= o.books_since
                      OR s.at > CAST(o.earlier_bills -> 0 ->> 'sold_at' AS timestamptz)
                    THEN 'epoch' ELSE s.at END AS refunds_from,
               CASE s.ending WHEN 'refunded' THEN s.ended_at END AS refunded_at,
               coalesce(CASE s.ending WHEN 'reversed' THEN s.ended_at END,
                        s.sold_again_at) AS reversed_at
        FROM sold o, LATERAL (
            SELECT kind, at, lead(at) OVER w AS ended_at, lead(kind) OVER w AS ending,
                   lead(at, 2) OVER w AS sold_again_at
            FROM sale_entries WHERE tenant_id = :tenant AND order_id = o.id
              AND kind NOT IN ('voided', 'cancelled')
            WINDOW w AS (ORDER BY at, kind)) s
        LEFT JOIN LATERAL (
            SELECT * FROM jsonb_to_recordset(o.earlier_bills) b (
                sold_at timestamptz, total int8, subtotal int8, charges jsonb,
                included_charges jsonb, refunds jsonb, lines jsonb)
            WHERE sold_at >= s.at ORDER BY sold_at LIMIT 1) b ON true
        WHERE s.kind = 'completed'
    ), bills AS (
        SELECT s.*, t.* FROM sales s, LATERAL (VALUES (paid_at, 1), (reversed_at, -1)) t (at, sign)
        WHERE t.at IS NOT NULL
    )
"""
"""Each time that an order was paid in full, with the bill of that time. A reversal takes back all
that the sale counted, and the next sale counts the earlier refunds again. A correction is such a
pair, and so is the reversal of a full refund."""

_BILLS = f"""
    SELECT o.id, o.at, f.metric, f.key, o.sign * f.value FROM bills o, LATERAL (
        VALUES ('orders_paid', '', 1), ('order_totals', o.currency, o.total),
               ('charges', 'subtotal', o.subtotal)
        UNION ALL
        SELECT 'charges', kind, amount FROM jsonb_to_recordset(o.charges) c (kind text, amount int8)
        UNION ALL
        SELECT 'charges', 'included ' || kind, amount
        FROM jsonb_to_recordset(o.included_charges) c (kind text, amount int8)
        UNION ALL
        SELECT v.metric, c.label, v.value
        FROM jsonb_to_recordset(o.charges) c (kind text, label text, amount int8),
            LATERAL (VALUES ('voucher_orders', 1), ('voucher_discounts', -c.amount),
                            ('voucher_sales', o.total)) v (metric, value)
        WHERE c.kind IN ('discount', 'shipping_discount') AND c.amount < 0 AND c.label <> ''
        UNION ALL
        SELECT 'method_orders', 'none', 1 WHERE o.total = (
            SELECT coalesce(sum(amount), 0)
            FROM jsonb_to_recordset(o.write_offs) w (amount int8, at timestamptz)
            WHERE w.at <= o.paid_at) + (
            SELECT coalesce(sum(net + service + tax), 0) FROM ({SHARES}) shares
            WHERE kind = 'credit' AND at <= o.paid_at)
    ) f (metric, key, value)
    UNION ALL
    SELECT o.id, greatest(o.at, w.at), 'write_offs', w.kind, o.sign * w.amount
    FROM bills o, jsonb_to_recordset(o.write_offs) w (kind text, amount int8, at timestamptz)
    WHERE w.at <= coalesce(o.reversed_at, 'infinity')
    UNION ALL
    SELECT o.id, o.at, f.metric, f.key, o.sign * f.value
    FROM bills o, LATERAL ({SOLD_LINES}) l,
        LATERAL (VALUES ('product_units', l.product_id || {steps_suffix("l.variant_id")},
                         l.quantity),
                        ('product_sales', l.product_id::text, l.sales),
                        ('variant_units', l.variant_id::text, l.quantity),
                        ('variant_sales', l.variant_id::text, l.sales)
        ) f (metric, key, value) WHERE l.variant_id IS NOT NULL
"""  # noqa: S608 - constants
"""The parts and the goods of bills. Only a voucher's discount has a label."""

_CHANGES_OF_TOTALS = f"""
    SELECT o.id, greatest(o.at, t.at), metric, key, o.sign * change
    FROM bills o, LATERAL (
        SELECT at, metric, key, total - lag(total, 1, 0::numeric) OVER w AS change
        FROM ({GOODS_BACK} UNION ALL {SALES_BACK}) totals (at, part, metric, key, total)
        WHERE total IS NOT NULL WINDOW w AS (PARTITION BY part, metric, key ORDER BY at)) t
"""  # noqa: S608 - constants
"""The figures that have an upper limit are defined as running totals, and count as they change."""

_METHOD_ORDERS = f"""
    SELECT id, at, 'method_orders', method, counts - lag(counts, 1, 0) OVER w FROM (
        SELECT id, at, method, (sum(amount) OVER w > 0 AND sum(sign) OVER w > 0)::int AS counts
        FROM (SELECT id, at, method, amount, 0 AS sign FROM applied a
              WHERE metric <> 'taken_off'
                 OR NOT EXISTS (SELECT FROM sold o, LATERAL ({SHARES}) x
                                WHERE o.id = a.id AND x.kind = 'exchange' AND x.at <= a.at)
              UNION ALL
              SELECT id, at, method, 0, sign
              FROM bills JOIN (SELECT DISTINCT id, method FROM applied) used USING (id)) steps
        WINDOW w AS (PARTITION BY id, method ORDER BY at)
    ) states WINDOW w AS (PARTITION BY id, method ORDER BY at)
"""  # noqa: S608 - constants
"""An order counts for a method while it is paid in full and holds money of that method, or has
passed it to a replacement."""

_KEPT_DEPOSITS = """
    SELECT id, greatest(at, cancelled_at), 'kept_deposits', currency, amount
    FROM of_cancelled WHERE is_kept AND NOT is_borne
    UNION ALL
    SELECT id, greatest(at, cancelled_at), f.* FROM of_cancelled, LATERAL (
        VALUES ('write_offs', 'collection_fee', -amount), ('profit', 'fees_on_deposits', amount)
    ) f WHERE is_borne
    UNION ALL
    SELECT id, at, 'profit', 'refunds', -amount FROM of_cancelled WHERE NOT is_kept
    UNION ALL
    SELECT id, greatest(w.at, cancelled_at), 'profit', 'fees_on_deposits', w.amount
    FROM (SELECT DISTINCT id, cancelled_at FROM of_cancelled) kept JOIN sold USING (id),
        jsonb_to_recordset(write_offs) w (kind text, amount int8, at timestamptz)
    WHERE w.kind = 'collection_fee'
"""
"""What an order still holds when it is cancelled. A later refund is a line of its own. A fee that
was withheld from the deposit is an expense, so it is income too, unless the shop bears it."""

_OPENING_BALANCES = """
    SELECT m.id, m.at, f.metric, m.currency, m.amount
    FROM moves m, (VALUES ('unapplied'), ('opening_balances')) f (metric)
    WHERE m.id IN (SELECT id FROM sold WHERE NOT counts_as_sale)
      AND (f.metric = 'unapplied' OR m.metric <> 'unapplied')
"""
"""The only figures of an opening balance. Its money pays no sale, so it is a part of the unapplied
money, with which the revenue adds up to the cash book."""

ORDER_FIGURES: Final = f"""
    sold AS MATERIALIZED (
        SELECT o.* FROM changed, LATERAL (
            SELECT id, currency, total, confirmed_at, subtotal, charges, included_charges, refunds,
                   write_offs, earlier_bills, adjustments -> 'exchange_of' IS NULL AS is_sale,
                   {counts_as_sale_sql("orders")} AS counts_as_sale,
                   status = 'cancelled' AS is_cancelled, is_voided,
                   is_reversed, fulfilment_status IN ('shipped', 'delivered') AS has_left,
                   (SELECT coalesce(books_since, '-infinity') FROM tenants
                    WHERE id = :tenant) AS books_since,
                   (SELECT net_sales_since FROM tenants WHERE id = :tenant) AS net_sales_since
            FROM orders WHERE tenant_id = :tenant AND id = changed.id AND NOT is_test OFFSET 0) o
    ), {_MOVES}, {_SALES}, applied AS (
        SELECT * FROM moves WHERE metric NOT IN ('refunds', 'unapplied')
    ), of_cancelled AS (
        SELECT m.*, c.at AS cancelled_at, m.metric <> 'refunds' OR m.at < c.at AS is_kept
        FROM moves m, LATERAL (
            SELECT at FROM sale_entries WHERE tenant_id = :tenant AND order_id = m.id
              AND kind = 'cancelled' ORDER BY at DESC LIMIT 1) c
        WHERE m.metric <> 'unapplied' AND m.id IN (SELECT id FROM sold WHERE is_cancelled)
    ), all_figures AS (
        SELECT id, confirmed_at AS at, 'orders_placed' AS metric, '' AS key, 1::bigint AS value
        FROM sold WHERE confirmed_at IS NOT NULL AND NOT is_voided
        UNION ALL
        SELECT id, at, metric, currency,
               CASE WHEN metric IN ('sales', 'unapplied') THEN amount ELSE -amount END FROM moves
        UNION ALL
        SELECT id, at, 'method_sales', method, amount FROM applied
        UNION ALL {_BILLS}
        UNION ALL {OFF_BILLS}
        UNION ALL {PROFIT}
        UNION ALL {LOST_GOODS}
        UNION ALL {_CHANGES_OF_TOTALS}
        UNION ALL {_METHOD_ORDERS}
        UNION ALL {_KEPT_DEPOSITS}
    ), order_figures AS (
        SELECT * FROM all_figures
        WHERE id NOT IN (SELECT id FROM sold WHERE NOT counts_as_sale)
          AND (metric NOT IN ('orders_placed', 'orders_paid', 'method_orders')
               OR id IN (SELECT id FROM sold WHERE is_sale))
        UNION ALL {_OPENING_BALANCES}
    )
"""  # noqa: S608 - constants
"""Common table expressions that follow ``changed (id)`` and end in ``order_figures``."""


def bounds(period: Period, zone: str) -> tuple[datetime, datetime]:
    """Return the first and the last moment of a period."""
    return (
        datetime.combine(period.first, time.min, ZoneInfo(zone)),
        datetime.combine(period.last, time.max.replace(fold=1), ZoneInfo(zone)),
    )


def booked_orders(tenant_id: TenantId, start: datetime, end: datetime) -> CompoundSelect[Any]:
    """Select the ids of the orders that have an entry between two moments."""
    entries = ledger_entries.c
    sales = sale_entries.c
    return union(
        select(func.coalesce(entries.order_id, payments.c.order_id))
        .join_from(ledger_entries, payments)
        .where(entries.tenant_id == tenant_id, entries.created_at.between(start, end)),
        select(sales.order_id).where(sales.tenant_id == tenant_id, sales.at.between(start, end)),
    )
