"""SQL queries for the cash book, over the ledger's ``captured`` and ``refunded``, and expenses."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any, Final
from uuid import UUID

from sqlalchemy import text

from commerce_agent.application.ports.cash_book import (
    CashBookFilter,
    CashEntry,
    CashEntryExpense,
    CashEntryKind,
    CashEntryOrder,
    CashSum,
)
from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.expense import ExpenseCategory, ExpenseSource
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.reports.order_facts import (
    IS_CORRECTED,
    METHOD,
    bounds,
)
from commerce_agent.infrastructure.persistence.reports.totals import FORCE_REPLAN
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_MATCHES: Final = """
    (kind = :kind OR :kind IS NULL) AND (method = :method OR :method IS NULL)
    AND (account = :account OR :account IS NULL) AND (member = :member OR :member IS NULL)
    AND (member_id = :member_id OR :member_id IS NULL)
"""
"""Each call gets its own plan, which removes the conditions that are not set."""

_PAYMENT: Final = """
    LEFT JOIN LATERAL (
        SELECT * FROM payments WHERE tenant_id = :tenant AND id = e.payment_id OFFSET 0
    ) p ON true LEFT JOIN LATERAL (
        SELECT * FROM orders WHERE tenant_id = :tenant AND id = p.order_id OFFSET 0
    ) placed ON true LEFT JOIN payment_accounts a ON a.tenant_id = :tenant AND a.id = p.account_id
"""
"""Joins the payment of entry ``e``, its order and its account."""

_POSTINGS: Final = f"""
    SELECT * FROM (
        SELECT e.id, e.payment_id, e.amount, e.currency, e.transaction_at, e.account AS side,
               e.created_at AS recorded_at, CAST(e.created_at AT TIME ZONE :zone AS date) AS day,
               k.kind, p.reference, p.order_id, p.paid_at, placed.customer_id,
               coalesce(e.refund_method, {METHOD}) AS method,
               coalesce(e.refund_account, a.name, p.paid_into) AS account,
               who.member, coalesce(e.member_id, former.member_id) AS member_id
        FROM ledger_entries e {_PAYMENT}
        CROSS JOIN LATERAL (
            SELECT CASE WHEN e.account = 'refunded' THEN 'refund'
                        WHEN e.amount > 0 THEN 'receipt' ELSE 'reversal' END AS kind
        ) k CROSS JOIN LATERAL (
            SELECT coalesce(nullif(e.actor, ''), CASE k.kind WHEN 'receipt' THEN p.recorded_by
                            WHEN 'reversal' THEN p.reversed_by END, '') AS member
        ) who
        LEFT JOIN former_member_names former ON former.tenant_id = :tenant
            AND former.name = who.member AND former.valid_until >= e.created_at
        WHERE e.tenant_id = :tenant AND e.account IN ('captured', 'refunded')
          AND e.created_at BETWEEN :start AND :end AND NOT placed.is_test
    ) postings WHERE {_MATCHES}
"""  # noqa: S608 - constants

_EXPENSES: Final = f"""
    SELECT * FROM (
        SELECT e.id, e.payment_id, -e.amount AS amount, e.currency, e.created_at AS recorded_at,
               CAST(e.created_at AT TIME ZONE :zone AS date) AS day, text 'expense' AS kind,
               coalesce(p.reference, '') AS reference, e.order_id, {METHOD} AS method,
               coalesce(a.name, p.paid_into, e.account) AS account,
               e.actor AS member, e.member_id, e.category, e.source, e.source_id, e.note
        FROM expenses e {_PAYMENT}
        WHERE e.tenant_id = :tenant AND e.created_at BETWEEN :start AND :end
    ) spent WHERE {_MATCHES}
"""  # noqa: S608 - constants

SUMS: Final = text(
    f"""
    SELECT day, method, account, member, kind, currency, CAST(sum(amount) AS bigint), member_id,
           NULL, NULL
    FROM ({_POSTINGS}) postings GROUP BY 1, 2, 3, 4, 5, 6, 8
    UNION ALL
    SELECT day, method, account, member, kind, currency, CAST(sum(amount) AS bigint), member_id,
           category, source
    FROM ({_EXPENSES}) spent GROUP BY 1, 2, 3, 4, 5, 6, 8, 9, 10
    """  # noqa: S608 - constants
)

# One receipt or refund has a posting for each order that it concerns, and one for unapplied money.
# The postings of one transaction make one entry, which has the id of the first. Releases 0.1 and
# 0.2 did not note the transaction, so there the same second stands for it.
ENTRIES: Final = text(
    f"""
    SELECT e.id, e.day, e.recorded_at, e.kind, e.total, e.currency, e.method, e.account, e.member,
           e.member_id, e.payment_id, e.reference, e.customer_id,
           coalesce(CASE e.kind WHEN 'receipt' THEN e.paid_at END, e.recorded_at) AS paid_at,
           (SELECT CASE e.kind WHEN 'receipt' THEN corrects IS NOT NULL
                               WHEN 'refund' THEN e.total > 0 ELSE {IS_CORRECTED} END
            FROM payments p WHERE tenant_id = :tenant AND id = e.payment_id) AS is_correction,
           (SELECT coalesce(name, phone) FROM customers
            WHERE tenant_id = :tenant AND id = e.customer_id) AS customer,
           (SELECT jsonb_agg(jsonb_build_array(id, number) ORDER BY number)
            FROM unnest(coalesce((
                SELECT array_agg(DISTINCT coalesce(order_id, e.order_id)) FROM ledger_entries
                WHERE tenant_id = :tenant AND payment_id = e.payment_id AND account = 'allocated'
                  AND transaction_at = e.transaction_at), ARRAY[e.order_id])) named (order_id),
            LATERAL (SELECT id, number FROM orders
                     WHERE tenant_id = :tenant AND id = named.order_id OFFSET 0) o) AS orders
    FROM (
        SELECT e.*, whole.total FROM ({_POSTINGS}) e, LATERAL (
            SELECT CAST(sum(amount) AS bigint) AS total, bool_and(id >= e.id) AS is_first
            FROM ledger_entries
            WHERE tenant_id = :tenant AND payment_id = e.payment_id AND account = e.side
              AND (amount > 0) = (e.amount > 0)
              AND CAST(created_at AT TIME ZONE :zone AS date) = e.day
              AND coalesce(transaction_at, date_trunc('second', created_at))
                  = coalesce(e.transaction_at, date_trunc('second', e.recorded_at))
        ) whole
        WHERE whole.is_first AND (e.recorded_at, e.id) < (:end, :before)
        ORDER BY e.recorded_at DESC, e.id DESC LIMIT :limit
    ) e ORDER BY e.recorded_at DESC, e.id DESC
    """  # noqa: S608 - constants
)

_EXPENSE_ENTRIES: Final = text(
    f"""
    SELECT e.*, e.amount AS total, e.recorded_at AS paid_at, false AS is_correction, o.customer_id,
           (SELECT coalesce(name, phone) FROM customers
            WHERE tenant_id = :tenant AND id = o.customer_id) AS customer,
           CASE WHEN o.id IS NULL THEN '[]'
                ELSE jsonb_build_array(jsonb_build_array(o.id, o.number)) END AS orders,
           e.source = 'manual' AND NOT EXISTS (
               SELECT FROM expenses
               WHERE tenant_id = :tenant AND source_id = e.source_id AND amount < 0) AS can_reverse
    FROM (
        SELECT * FROM ({_EXPENSES}) spent WHERE (recorded_at, id) < (:end, :before)
        ORDER BY recorded_at DESC, id DESC LIMIT :limit
    ) e LEFT JOIN LATERAL (
        SELECT * FROM orders WHERE tenant_id = :tenant AND id = e.order_id OFFSET 0
    ) o ON true
    """  # noqa: S608 - constants
)


class SqlCashBookQueries(SqlQueries):
    """SQL implementation of `CashBookQueries`. Each call is its own transaction."""

    async def entries(
        self,
        tenant_id: TenantId,
        period: Period,
        zone: str,
        which: CashBookFilter,
        *,
        limit: int,
        cursor: str | None,
    ) -> Page[CashEntry]:
        values = parameters(tenant_id, period, zone, which)
        paging = Paging(limit, cursor, recorded_at=parse_timestamp, id=UUID)
        values |= {"limit": paging.fetch_limit, "before": UUID(int=2**128 - 1)}
        if last := paging.after:
            values |= {"end": min(last["recorded_at"], values["end"]), "before": last["id"]}
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            rows = [
                *(await tx.connection.execute(ENTRIES, values)).mappings(),
                *(await tx.connection.execute(_EXPENSE_ENTRIES, values)).mappings(),
            ]
        rows.sort(key=lambda row: (row["recorded_at"], row["id"]), reverse=True)
        entries = [*map(_to_entry, rows[: paging.fetch_limit])]
        return paging.page(entries, lambda entry: [entry.recorded_at, entry.id])

    async def sums(
        self, tenant_id: TenantId, period: Period, zone: str, which: CashBookFilter
    ) -> Sequence[CashSum]:
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            rows = await tx.connection.execute(SUMS, parameters(tenant_id, period, zone, which))
        return [CashSum(*row) for row in rows]


def parameters(
    tenant_id: TenantId, period: Period, zone: str, which: CashBookFilter
) -> dict[str, Any]:
    """Return the values that the statements need."""
    start, end = bounds(period, zone)
    return asdict(which) | {"tenant": tenant_id, "zone": zone, "start": start, "end": end}


def _to_entry(row: Mapping[Any, Any]) -> CashEntry:
    return from_row(
        CashEntry,
        row,
        kind=CashEntryKind(row["kind"]),
        amount=Amount(row["total"], row["currency"]),
        orders=tuple(CashEntryOrder(id=OrderId(UUID(i)), number=n) for i, n in row["orders"]),
        expense=_to_expense(row) if row["kind"] == CashEntryKind.EXPENSE else None,
    )


def _to_expense(row: Mapping[Any, Any]) -> CashEntryExpense:
    category, source = ExpenseCategory(row["category"]), ExpenseSource(row["source"])
    return from_row(CashEntryExpense, row, category=category, source=source)
