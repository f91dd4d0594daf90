"""SQL queries for the cash book and the balances."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from sqlalchemy import text

from commerce_agent.application.ports.cash_book import (
    PAYMENT_KINDS,
    Balances,
    CashBookFilter,
    CashEntry,
    CashEntryExpense,
    CashEntryKind,
    CashEntryOrder,
    CashEntrySource,
    CashSum,
)
from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.expense import ExpenseCategory, ExpenseSource
from commerce_agent.domain.entities.money_account import AccountEntryKind, MoneyAccount
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.money_accounts.repository import (
    accounts_of,
    to_account,
)
from commerce_agent.infrastructure.persistence.reports.cash_entries import (
    EXPENSES,
    OWN_ENTRIES,
    POSTINGS,
    parameters,
)
from commerce_agent.infrastructure.persistence.reports.cash_totals import read_balances, read_sums
from commerce_agent.infrastructure.persistence.reports.order_facts import IS_CORRECTED
from commerce_agent.infrastructure.persistence.reports.totals import FORCE_REPLAN
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_IS_ENTERED_AGAIN: Final = """
    (p.corrects IS NOT NULL AND EXISTS (
        SELECT FROM ledger_entries WHERE tenant_id = :tenant AND payment_id = p.id
          AND account = 'captured' AND amount > 0 AND transaction_at = e.transaction_at))
"""
"""Whether refund ``e`` came to payment ``p`` from the payment that ``p`` corrects."""

_TRANSFER_TOTAL: Final = """
    SELECT e.total + coalesce((
        SELECT CAST(sum(part.amount) AS bigint) FROM ledger_entries part, LATERAL (
            SELECT * FROM payments WHERE tenant_id = :tenant AND id = part.payment_id OFFSET 0
        ) other
        WHERE part.tenant_id = :tenant AND part.transaction_at = e.transaction_at
          AND part.created_at BETWEEN e.recorded_at - interval '1 minute'
                                  AND e.recorded_at + interval '1 minute'
          AND part.account = 'captured' AND part.amount > 0 AND other.id <> p.id
          AND p.account_id IS NULL AND other.paid_at IS NOT DISTINCT FROM p.paid_at
          AND (other.recorded_by, other.method, other.paid_into, other.note)
              = (p.recorded_by, p.method, p.paid_into, p.note)), 0)
    FROM payments p
    WHERE p.tenant_id = :tenant AND p.id = e.payment_id AND p.courier_account_id IS NULL
"""
"""The transfer of receipt ``e``, of which each customer got a receipt with the same details.

A receipt in a courier's account has none: the payout's move has the bank's amount.
"""

# One receipt or refund has a posting for each order that it concerns, and one for unapplied money.
# The postings of one transaction make one entry, which has the id of the first.
ENTRIES: Final = text(
    f"""
    SELECT e.id, e.day, e.recorded_at, e.kind, e.total, e.currency, e.method, e.account, e.member,
           e.member_id, e.payment_id, e.reference, e.customer_id, e.money_account_id,
           (SELECT CASE e.kind WHEN 'receipt' THEN note WHEN 'reversal' THEN reversal_reason
                               ELSE '' END
            FROM payments WHERE tenant_id = :tenant AND id = e.payment_id) AS note,
           CASE e.kind WHEN 'receipt' THEN ({_TRANSFER_TOTAL}) END AS transfer_total,
           coalesce(CASE e.kind WHEN 'receipt' THEN e.paid_at END, e.recorded_at) AS paid_at,
           (SELECT CASE e.kind WHEN 'receipt' THEN corrects IS NOT NULL
                               WHEN 'refund' THEN e.total > 0 OR {_IS_ENTERED_AGAIN}
                               ELSE {IS_CORRECTED} END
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
        SELECT e.*, whole.total FROM ({POSTINGS}) e, LATERAL (
            SELECT CAST(sum(amount) AS bigint) AS total, bool_and(id >= e.id) AS is_first
            FROM ledger_entries
            WHERE tenant_id = :tenant AND payment_id = e.payment_id AND account = e.side
              AND (amount > 0) = (e.amount > 0)
              AND (refund_method, refund_account)
                  IS NOT DISTINCT FROM (e.refund_method, e.refund_account)
              AND CAST(created_at AT TIME ZONE :zone AS date) = e.day
              AND transaction_at = e.transaction_at
        ) whole
        WHERE whole.is_first AND (e.recorded_at, e.id) < (:end, :before)
        ORDER BY e.recorded_at DESC, e.id DESC LIMIT :limit
    ) e ORDER BY e.recorded_at DESC, e.id DESC
    """  # noqa: S608 - constants
)

_ORDER: Final = """
    o.customer_id,
    (SELECT coalesce(name, phone) FROM customers
     WHERE tenant_id = :tenant AND id = o.customer_id) AS customer,
    CASE WHEN o.id IS NULL THEN '[]'
         ELSE jsonb_build_array(jsonb_build_array(o.id, o.number)) END AS orders
"""
"""The columns of an entry that concerns at most one order, ``o``."""

_EXPENSE_ENTRIES: Final = text(
    f"""
    SELECT e.*, e.amount AS total, false AS is_correction, {_ORDER},
           CASE WHEN e.amount < 0 THEN e.moved_at ELSE e.recorded_at END AS paid_at,
           e.source = 'manual' AND NOT e.is_move_fee AND NOT EXISTS (
               SELECT FROM expenses
               WHERE tenant_id = :tenant AND source_id = e.source_id AND amount < 0) AS can_reverse
    FROM (
        SELECT * FROM ({EXPENSES}) spent WHERE (recorded_at, id) < (:end, :before)
        ORDER BY recorded_at DESC, id DESC LIMIT :limit
    ) e LEFT JOIN LATERAL (
        SELECT * FROM orders WHERE tenant_id = :tenant AND id = e.order_id OFFSET 0
    ) o ON true
    """  # noqa: S608 - constants
)

_ACCOUNT_ENTRIES: Final = text(
    f"""
    SELECT e.*, e.amount AS total, e.moved_at AS paid_at, e.reverses IS NOT NULL AS is_correction,
           NULL AS payment_id, '' AS reference, {_ORDER},
           e.kind IN ('move', 'income') AND NOT EXISTS (
               SELECT FROM account_entries part
               JOIN money_accounts m ON m.tenant_id = :tenant AND m.id = part.account_id
               WHERE part.tenant_id = :tenant AND part.source_id = e.source_id
                 AND (part.reverses IS NOT NULL OR (part.kind, m.kind) = ('move', 'courier'))
           ) AS can_reverse,
           EXISTS (SELECT FROM courier_payouts
                   WHERE tenant_id = :tenant AND id = e.source_id) AS is_payout
    FROM (
        SELECT * FROM ({OWN_ENTRIES}) own WHERE (recorded_at, id) < (:end, :before)
        ORDER BY recorded_at DESC, id DESC LIMIT :limit
    ) e LEFT JOIN LATERAL (
        SELECT * FROM orders WHERE tenant_id = :tenant AND id = e.order_id OFFSET 0
    ) o ON true
    """  # noqa: S608 - constants
)

_ACCOUNT_KINDS: Final = frozenset(map(CashEntryKind, AccountEntryKind))
_LISTS: Final = (
    (PAYMENT_KINDS, ENTRIES),
    (frozenset({CashEntryKind.EXPENSE}), _EXPENSE_ENTRIES),
    (_ACCOUNT_KINDS, _ACCOUNT_ENTRIES),
)
"""The statement that lists each group of kinds."""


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
                row
                for kinds, statement in _LISTS
                if kinds & which.kinds
                for row in (await tx.connection.execute(statement, values)).mappings()
            ]
        rows.sort(key=lambda row: (row["recorded_at"], row["id"]), reverse=True)
        entries = [*map(_to_entry, rows[: paging.fetch_limit])]
        return paging.page(entries, lambda entry: [entry.recorded_at, entry.id])

    async def sums(
        self, tenant_id: TenantId, period: Period, zone: str, which: CashBookFilter
    ) -> Sequence[CashSum]:
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            return await read_sums(tx.connection, tenant_id, period, zone, which)

    async def accounts(self, tenant_id: TenantId) -> Sequence[MoneyAccount]:
        rows = await self._execute(tenant_id, accounts_of(tenant_id))
        return [*map(to_account, rows.mappings())]

    async def balances(self, tenant_id: TenantId, *, at: datetime | None = None) -> Balances:
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            return await read_balances(tx.connection, tenant_id, at=at)


def _to_entry(row: Mapping[Any, Any]) -> CashEntry:
    kind = CashEntryKind(row["kind"])
    transfer = row.get("transfer_total")
    source = from_row(CashEntrySource, row, id=row["source_id"]) if kind in _ACCOUNT_KINDS else None
    return from_row(
        CashEntry,
        row,
        kind=kind,
        transfer_total=None if transfer is None else Amount(transfer, row["currency"]),
        source=source,
        amount=Amount(row["total"], row["currency"]),
        orders=tuple(CashEntryOrder(id=OrderId(UUID(i)), number=n) for i, n in row["orders"]),
        expense=_to_expense(row) if kind is CashEntryKind.EXPENSE else None,
    )


def _to_expense(row: Mapping[Any, Any]) -> CashEntryExpense:
    category = ExpenseCategory(row["category"])
    source = ExpenseSource(row["source"])
    return from_row(CashEntryExpense, row, category=category, source=source)
