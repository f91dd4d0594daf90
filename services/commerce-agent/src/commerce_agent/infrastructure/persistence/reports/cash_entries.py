"""The cash book's entries as SQL: the ledger's postings, expenses and the accounts' own entries."""

from dataclasses import asdict
from datetime import UTC, datetime
from typing import Any, Final

from commerce_agent.application.ports.cash_book import ALL_KINDS, NO_ACCOUNT, CashBookFilter
from commerce_agent.domain.entities.expense import ExpenseSource
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.payments.tables import IS_NOT_SIMULATED
from commerce_agent.infrastructure.persistence.reports.order_facts import METHOD, bounds
from shared.kernel.ids import TenantId

START_OF_TIME: Final = datetime(1970, 1, 1, tzinfo=UTC)
END_OF_TIME: Final = datetime(9999, 1, 1, tzinfo=UTC)

MATCHES: Final = f"""
    kind = ANY(:kinds) AND (method = :method OR :method IS NULL)
    AND (account = :account OR :account IS NULL) AND (member = :member OR :member IS NULL)
    AND (member_id = :member_id OR :member_id IS NULL)
    AND (coalesce(money_account_id, '{NO_ACCOUNT}') = :money_account_id
         OR :money_account_id IS NULL)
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

_METHOD: Final = f"coalesce(courier.method, {METHOD})"
"""A payout's receipts are COD: its move is what reaches the bank or the drawer."""

_ACCOUNT_OF_LINE: Final = """(
    SELECT line.account_id FROM bank_line_links link
    JOIN bank_lines line ON line.tenant_id = :tenant AND line.id = link.line_id
    WHERE link.tenant_id = :tenant AND link.entry_id = {entry_id}
)"""
"""The account of an entry that names none, once the bank has shown where its money moved."""
_RECEIPT_OR_REFUND: Final = "CASE e.account WHEN 'captured' THEN e.payment_id ELSE e.refund_id END"

POSTINGS: Final = f"""
    SELECT * FROM (
        SELECT e.id, e.payment_id, e.amount, e.currency, e.transaction_at, e.account AS side,
               e.created_at AS recorded_at, CAST(e.created_at AT TIME ZONE :zone AS date) AS day,
               k.kind, p.reference, p.order_id, p.paid_at, placed.customer_id,
               e.refund_method, e.refund_account,
               coalesce(e.refund_method, {_METHOD}) AS method,
               coalesce(courier.name, e.refund_account, a.name, p.paid_into) AS account,
               coalesce(courier.id, named.id,
                        {_ACCOUNT_OF_LINE.format(entry_id=_RECEIPT_OR_REFUND)}) AS money_account_id,
               CASE WHEN k.kind = 'refund' OR p.account_id IS NOT NULL THEN e.created_at
                    ELSE coalesce(p.paid_at, p.created_at) END AS moved_at,
               who.member, coalesce(e.member_id, former.member_id) AS member_id
        FROM ledger_entries e {_PAYMENT}
        CROSS JOIN LATERAL (
            SELECT CASE WHEN e.account = 'refunded' THEN 'refund'
                        WHEN e.amount > 0 THEN 'receipt' ELSE 'reversal' END AS kind
        ) k CROSS JOIN LATERAL (
            SELECT coalesce(nullif(e.actor, ''), CASE k.kind WHEN 'receipt' THEN p.recorded_by
                            WHEN 'reversal' THEN p.reversed_by END, '') AS member
        ) who
        LEFT JOIN money_accounts courier ON courier.tenant_id = :tenant
            AND courier.id = p.courier_account_id AND e.account = 'captured'
        LEFT JOIN money_accounts named ON named.tenant_id = :tenant
            AND named.key = money_account_key(
                coalesce(e.refund_method, p.method), coalesce(e.refund_account, p.paid_into),
                CASE WHEN e.refund_method IS NULL THEN p.account_id END)
        LEFT JOIN former_member_names former ON former.tenant_id = :tenant
            AND former.name = who.member AND former.valid_until >= e.created_at
        WHERE e.tenant_id = :tenant AND e.account IN ('captured', 'refunded')
          AND e.created_at BETWEEN :start AND :end AND NOT placed.is_test
          AND {IS_NOT_SIMULATED}
    ) postings WHERE {MATCHES}
"""  # noqa: S608 - constants
"""``moved_at`` is when the money moved. A reversal has its receipt's time: the money never came."""

FIRST_REFUND_AT: Final = """coalesce((
    SELECT min(payout.paid_at) FROM payments receipt,
        jsonb_to_recordset(receipt.payouts) payout (id uuid, paid_at timestamptz)
    WHERE receipt.tenant_id = :tenant AND receipt.id = e.payment_id AND payout.id = e.refund_id
), (
    SELECT min(created_at) FROM ledger_entries WHERE tenant_id = :tenant AND refund_id = e.refund_id
))"""
"""When the refund of entry ``e`` was paid. Its reversal counts then too, so that they cancel."""

EXPENSES: Final = f"""
    SELECT * FROM (
        SELECT e.id, e.payment_id, -e.amount AS amount, e.currency, e.created_at AS recorded_at,
               CAST(e.created_at AT TIME ZONE :zone AS date) AS day, text 'expense' AS kind,
               coalesce(p.reference, '') AS reference, e.order_id, {_METHOD} AS method,
               coalesce(courier.name, a.name, p.paid_into, e.account) AS account,
               coalesce(e.money_account_id, courier.id, named.id,
                        {_ACCOUNT_OF_LINE.format(entry_id="e.id")}) AS money_account_id,
               coalesce(e.paid_at, e.created_at) AS moved_at, e.actor AS member, e.member_id,
               e.category, e.source, e.source_id, e.note, e.is_move_fee
        FROM expenses e {_PAYMENT}
        LEFT JOIN money_accounts courier ON courier.tenant_id = :tenant
            AND courier.id = p.courier_account_id
        LEFT JOIN money_accounts named ON named.tenant_id = :tenant
            AND named.key = money_account_key(
                coalesce(p.method, e.method), coalesce(p.paid_into, e.account), p.account_id)
        WHERE e.tenant_id = :tenant AND e.created_at BETWEEN :start AND :end
    ) spent WHERE {MATCHES}
"""  # noqa: S608 - constants

OWN_ENTRIES: Final = f"""
    SELECT * FROM (
        SELECT e.id, e.amount, e.currency, e.created_at AS recorded_at, e.paid_at AS moved_at,
               CAST(e.created_at AT TIME ZONE :zone AS date) AS day, e.kind, m.method,
               m.name AS account, m.id AS money_account_id, e.actor AS member, e.member_id,
               e.source_id, e.other_account_id, e.order_id, e.reverses, e.note
        FROM account_entries e
        JOIN money_accounts m ON m.tenant_id = :tenant AND m.id = e.account_id
        WHERE e.tenant_id = :tenant AND e.created_at BETWEEN :start AND :end
    ) own WHERE {MATCHES}
"""  # noqa: S608 - constants

CHANGES_BALANCE: Final = f"source IS DISTINCT FROM '{ExpenseSource.COLLECTION_FEE}'"
"""A withheld fee left none of the shop's accounts."""

ACCOUNT_CHANGES: Final = f"""
    SELECT money_account_id, amount, currency, moved_at FROM ({POSTINGS}) postings
    UNION ALL
    SELECT money_account_id, amount, currency, moved_at FROM ({EXPENSES}) spent
    WHERE {CHANGES_BALANCE}
    UNION ALL
    SELECT money_account_id, amount, currency, moved_at FROM ({OWN_ENTRIES}) own
"""  # noqa: S608 - constants
"""Everything that changed an account's balance."""


def parameters(
    tenant_id: TenantId, period: Period, zone: str, which: CashBookFilter
) -> dict[str, Any]:
    """Return the values that the statements need."""
    start, end = bounds(period, zone)
    return _values(tenant_id, which) | {"zone": zone, "start": start, "end": end}


def all_entries(tenant_id: TenantId, start: datetime) -> dict[str, Any]:
    values = _values(tenant_id, CashBookFilter(kinds=ALL_KINDS))
    return values | {"zone": "UTC", "start": start, "end": END_OF_TIME}


def _values(tenant_id: TenantId, which: CashBookFilter) -> dict[str, Any]:
    return asdict(which) | {"tenant": tenant_id, "kinds": [kind.value for kind in which.kinds]}
