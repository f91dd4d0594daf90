"""The stored figures of the financial summary, as SQL over a batch of changed orders.

Unlike those of `order_facts`, they count on the day on which a thing happened, and leave out what
was undone. So a later entry can change an earlier day.

Each of an order's *steps* is both a flow of the period and a change of what its customer owes.
That is why sales and money always differ by the change in debts and deposits.
"""

from datetime import date
from typing import Final

from sqlalchemy import case, select
from sqlalchemy.dialects.postgresql.base import PGDialect

from commerce_agent.domain.value_objects.ids import WALK_IN
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT
from commerce_agent.infrastructure.persistence.orders.departures import LEFT_AT
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import IS_NOT_SIMULATED
from commerce_agent.infrastructure.persistence.reports.cash_entries import FIRST_REFUND_AT
from commerce_agent.infrastructure.persistence.reports.order_facts import ENTRIES_OF_ORDER
from commerce_agent.infrastructure.persistence.reports.return_facts import ARRIVED
from shared.persistence.metadata import sql_list

BEFORE_THE_BOOKS: Final = date(1999, 1, 1)
"""The day of old debts. It lies before every `Period`, so that they are in its opening figures."""

FLOWS: Final = "summary_flows"
"""Minor units, by the fields of `SummaryFlows`."""
BALANCES: Final = "summary_balances"
"""The change in what a buyer owes, or if negative in what is held for her, by her id."""
ELSEWHERE: Final = "summary_elsewhere"
"""The same for what is no customer's debt: ``deposits`` and ``couriers``."""
UNCOSTED: Final = "summary_uncosted"
"""The steps that were sold without a cost, by variant id."""

_RULES: Final = (
    select(LEFT_AT.label("gone_at"), case((IS_DEBT, orders.c.outstanding), else_=0).label("debt"))
    .select_from(orders)
    .compile(dialect=PGDialect(), compile_kwargs={"literal_binds": True})  # type: ignore[no-untyped-call]
)
"""The rules that are written in Core, as text."""

_ORDERS: Final = f"""
    booked AS MATERIALIZED (
        SELECT o.*, debt, CASE WHEN o.counts_as_sale OR gone_at IS NULL THEN gone_at
                               ELSE timestamptz '{BEFORE_THE_BOOKS} 12:00Z' END AS left_at
        FROM changed, LATERAL (
            SELECT id, currency, status, total, charges, included_charges, refunds, write_offs,
                   fulfilment_status, {counts_as_sale_sql("orders")} AS counts_as_sale,
                   adjustments -> 'exchange_of' IS NULL AS is_own_sale,
                   CAST(CASE customer_id WHEN '{WALK_IN}' THEN id ELSE customer_id END AS text)
                       AS buyer,
                   customer_id = '{WALK_IN}' AS is_walk_in,
                   payment_method = 'cod' AND NOT collect_later
                       AND fulfilment_status IN ('shipped', 'delivered', 'returned') AS is_sent_cod,
                   status <> 'confirmed' AND status NOT IN ({sql_list(PAID_STATUSES)}) AS has_ended,
                   (SELECT max(at) FROM sale_entries
                    WHERE tenant_id = :tenant AND order_id = orders.id) AS last_entry_at
            FROM orders WHERE tenant_id = :tenant AND id = changed.id AND NOT is_test
              AND currency = (SELECT currency FROM tenants WHERE id = :tenant) OFFSET 0
        ) o, LATERAL ({_RULES} WHERE tenant_id = :tenant AND id = o.id OFFSET 0) rules
        WHERE NOT EXISTS (SELECT FROM payments p WHERE tenant_id = :tenant AND order_id = o.id
                            AND NOT {IS_NOT_SIMULATED} OFFSET 0)
    )
"""  # noqa: S608 - constants

_PAID_AT: Final = "coalesce(p.paid_at, p.created_at)"
_MONEY: Final = f"""
    booked_money AS MATERIALIZED (
        SELECT o.id, e.amount, e.account = 'unapplied' AS is_unapplied, p.is_production,
               CASE WHEN side.account = 'refunded' THEN coalesce({FIRST_REFUND_AT}, side.created_at)
                    WHEN p.account_id IS NULL
                         AND (side.account = 'captured' OR p.status = 'reversed') THEN {_PAID_AT}
                    WHEN side.account = 'captured' THEN side.created_at
                    ELSE greatest(side.created_at, e.created_at) END AS at
        FROM booked o, LATERAL ({ENTRIES_OF_ORDER}) e, LATERAL (
            SELECT account, created_at FROM ledger_entries
            WHERE tenant_id = :tenant AND posting_id = e.posting_id AND id <> e.id LIMIT 1
        ) side, LATERAL (
            SELECT account_id, status, is_production, paid_at, created_at FROM payments
            WHERE tenant_id = :tenant AND id = e.payment_id OFFSET 0
        ) p
        WHERE side.account <> 'advanced' AND e.currency = o.currency AND {IS_NOT_SIMULATED}
    )
"""  # noqa: S608 - constants
"""The ledger's entries, on the day on which the accounts count their money. All entries of a
reversed receipt have its time, so that they cancel."""

_SHARES: Final = """
    booked_shares AS MATERIALIZED (
        SELECT o.id, r.at, s.* FROM booked o,
            jsonb_to_recordset(o.refunds -> 'done')
                r (at timestamptz, shares jsonb, is_undone boolean),
            jsonb_to_recordset(r.shares) s (item text, quantity numeric, net int8, service int8,
                                            tax int8, restocked numeric)
        WHERE r.is_undone IS NULL
    )
"""
"""What the refunds, exchanges and credits that stand have taken off each bill."""

_WRITE_OFFS: Final = """
    ROWS FROM (jsonb_to_recordset(o.write_offs) AS (kind text, amount int8, at timestamptz))
        WITH ORDINALITY w (kind, amount, at, place)
"""
_STANDING_WAIVERS: Final = f"""
    SELECT at, kept - lag(kept, 1, 0::numeric) OVER (ORDER BY place) AS amount FROM (
        SELECT at, place, min(running) OVER (ORDER BY place DESC) AS kept FROM (
            SELECT at, place, sum(amount) OVER (ORDER BY place) AS running
            FROM {_WRITE_OFFS} WHERE kind = 'waived') totals) least_later
"""  # noqa: S608 - constants
"""The part of each waiver of ``o`` that no later entry has taken back."""

_STEPS: Final = f"""
    known_steps AS MATERIALIZED (
        SELECT id, left_at AS at, CASE WHEN counts_as_sale THEN 'sold' END AS flow, total AS amount
        FROM booked WHERE left_at IS NOT NULL
        UNION ALL
        SELECT id, greatest(s.at, o.left_at),
               CASE WHEN NOT o.counts_as_sale THEN 'waived'
                    WHEN s.at < o.left_at THEN 'sold' ELSE 'returned' END,
               -(s.net + s.service + s.tax)
        FROM booked o JOIN booked_shares s USING (id) WHERE o.left_at IS NOT NULL
        UNION ALL
        SELECT o.id, greatest(w.at, o.left_at), 'waived', -w.amount
        FROM booked o, LATERAL ({_STANDING_WAIVERS}) w WHERE o.left_at IS NOT NULL AND w.amount <> 0
        UNION ALL
        SELECT o.id, coalesce((
                   SELECT {_PAID_AT} FROM expenses x, LATERAL (
                       SELECT paid_at, created_at FROM payments
                       WHERE tenant_id = :tenant AND id = x.payment_id AND account_id IS NULL
                       OFFSET 0) p
                   WHERE x.tenant_id = :tenant AND x.source_id = o.id AND x.source = w.kind
                     AND x.position = w.place), w.at), 'withheld', -w.amount
        FROM booked o, {_WRITE_OFFS} WHERE w.kind = 'collection_fee'
        UNION ALL
        SELECT id, at, NULL, amount FROM booked_money WHERE NOT is_unapplied
    ), endings AS MATERIALIZED (
        SELECT o.id, greatest(max(s.at), o.last_entry_at) AS at, -coalesce(sum(s.amount), 0) AS rest
        FROM booked o LEFT JOIN known_steps s USING (id)
        WHERE o.has_ended OR o.left_at IS NOT NULL AND o.status <> 'confirmed'
        GROUP BY o.id, o.last_entry_at
    ), steps AS MATERIALIZED (
        TABLE known_steps
        UNION ALL
        SELECT id, e.at, CASE WHEN o.left_at IS NULL OR e.rest > 0 THEN 'kept'
                              WHEN o.counts_as_sale THEN 'returned' ELSE 'waived' END, e.rest
        FROM endings e JOIN booked o USING (id) WHERE e.rest <> 0
    )
"""  # noqa: S608 - constants
"""What raised or lowered the amount due on each order. Nothing is due on one that is closed. Money
that it has beyond its bill is a kept deposit. What it lacks is a part of the sale that the shop has
given up, as after a chargeback."""

_TAX: Final = """(
    SELECT coalesce(sum(amount), 0)
    FROM jsonb_to_recordset(o.charges || o.included_charges) c (kind text, amount int8)
    WHERE kind = 'tax'
)"""

_UNITS_GONE: Final = f"""
    SELECT o.left_at, l.quantity WHERE o.left_at IS NOT NULL
    UNION ALL
    SELECT greatest(s.at, coalesce(o.left_at, e.at)), -s.restocked FROM booked_shares s
    WHERE s.id = o.id AND s.item = (l.position + 1)::text
    UNION ALL
    SELECT greatest(a.at, coalesce(o.left_at, e.at)), -a.restocked FROM ({ARRIVED}) a
    WHERE a.variant_id = l.variant_id AND l.is_first_of_variant
    UNION ALL
    SELECT e.at,
           coalesce(sum(s.quantity), 0) - CASE WHEN o.left_at IS NULL THEN 0 ELSE l.quantity END
    FROM booked_shares s WHERE s.id = o.id AND s.item = (l.position + 1)::text
    HAVING o.has_ended AND (o.left_at IS NULL OR o.fulfilment_status = 'returned')
"""  # noqa: S608 - constants
"""The units of line ``l`` that left or came back. An order that ends in the shop loses only those
that were refunded and not restocked."""

SUMMARY_FIGURES: Final = f"""
    {_ORDERS}, {_MONEY}, {_SHARES}, {_STEPS}, summary_figures AS (
        SELECT id, at, '{FLOWS}' AS metric, flow AS key,
               CASE WHEN flow IN ('sold', 'kept') THEN amount ELSE -amount END AS value
        FROM steps WHERE flow IS NOT NULL
        UNION ALL
        SELECT id, f.* FROM steps s JOIN booked o USING (id), LATERAL (
            SELECT s.at, '{ELSEWHERE}', 'deposits', s.amount
            WHERE s.at < coalesce(o.left_at, 'infinity')
            UNION ALL
            SELECT o.left_at, '{ELSEWHERE}', 'deposits', -s.amount WHERE s.at < o.left_at
            UNION ALL
            SELECT greatest(s.at, o.left_at),
                   CASE WHEN o.is_sent_cod THEN '{ELSEWHERE}' ELSE '{BALANCES}' END,
                   CASE WHEN o.is_sent_cod THEN 'couriers' ELSE o.buyer END, s.amount
            WHERE o.left_at IS NOT NULL) f
        UNION ALL
        -- the part of a COD parcel that its courier did not collect
        SELECT id, left_at, f.* FROM booked, LATERAL (
            VALUES ('{ELSEWHERE}', 'couriers', -debt), ('{BALANCES}', buyer, debt)) f
        WHERE is_sent_cod AND left_at IS NOT NULL
        UNION ALL
        -- as in `select_held`, not all unapplied money can pay a debt
        SELECT id, m.at, CASE WHEN can_pay THEN '{BALANCES}' ELSE '{ELSEWHERE}' END,
               CASE WHEN can_pay THEN o.buyer ELSE 'deposits' END, m.amount
        FROM booked_money m JOIN booked o USING (id),
            LATERAL (SELECT m.is_production AND NOT o.is_walk_in) held (can_pay)
        WHERE m.is_unapplied
        UNION ALL
        SELECT id, left_at, '{FLOWS}', f.* FROM booked o, LATERAL (
            VALUES ('orders', is_own_sale::int), ('tax', {_TAX}), ('shipping', (
                SELECT coalesce(sum(amount), 0)
                FROM jsonb_to_recordset(o.charges) c (kind text, amount int8)
                WHERE kind IN ('shipping', 'shipping_discount')))) f
        WHERE left_at IS NOT NULL AND counts_as_sale
        UNION ALL
        SELECT id, greatest(s.at, o.left_at), '{FLOWS}', 'tax', -s.tax
        FROM booked o JOIN booked_shares s USING (id) WHERE o.left_at IS NOT NULL
        UNION ALL
        SELECT id, e.at, '{FLOWS}', 'tax',
               (SELECT coalesce(sum(tax), 0) FROM booked_shares WHERE id = o.id) - {_TAX}
        FROM booked o JOIN endings e USING (id) WHERE o.left_at IS NOT NULL AND o.has_ended
        UNION ALL
        SELECT id, gone.at, f.* FROM booked o LEFT JOIN endings e USING (id), LATERAL (
            SELECT position, variant_id, quantity, cost,
                   coalesce(net, amount, unit_price * quantity) AS net,
                   position = min(position) OVER (PARTITION BY variant_id) AS is_first_of_variant
            FROM order_lines l WHERE tenant_id = :tenant AND order_id = o.id
        ) l, LATERAL ({_UNITS_GONE}) gone (at, units), LATERAL (
            SELECT '{FLOWS}', 'cost', round(l.cost * gone.units) WHERE l.cost IS NOT NULL
            UNION ALL
            SELECT '{UNCOSTED}', l.variant_id::text, gone.units
            WHERE l.cost IS NULL AND l.variant_id IS NOT NULL
            UNION ALL
            SELECT '{FLOWS}', 'unlisted', round(l.net * gone.units / l.quantity)
            WHERE l.variant_id IS NULL AND o.left_at IS NOT NULL) f
        WHERE o.counts_as_sale AND coalesce(o.left_at, e.at) IS NOT NULL
    )
"""  # noqa: S608 - constants
"""Common table expressions that follow ``changed (id)`` and end in ``summary_figures``."""
