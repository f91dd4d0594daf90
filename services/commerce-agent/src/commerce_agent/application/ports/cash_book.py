"""Port for the cash book: the ledger's receipts, refunds and reversals, and the expenses."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple, Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.expense import ExpenseCategory, ExpenseSource
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentId
from commerce_agent.domain.value_objects.reports.period import Period
from shared.kernel.ids import TenantId


class CashEntryKind(StrEnum):
    RECEIPT = "receipt"
    REFUND = "refund"
    REVERSAL = "reversal"
    EXPENSE = "expense"


@dataclass(frozen=True, slots=True, kw_only=True)
class CashBookFilter:
    """``None`` matches everything; an empty account or member matches entries without one."""

    kind: CashEntryKind | None = None
    method: str | None = None
    account: str | None = None
    member: str | None = None
    member_id: UUID | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CashEntryOrder:
    id: OrderId
    number: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CashEntryExpense:
    category: ExpenseCategory
    source: ExpenseSource
    note: str
    can_reverse: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class CashEntry:
    """A receipt, refund, reversal or expense. Money that left the shop has a negative amount.

    Only an expense can lack a payment or a customer.
    """

    id: UUID
    day: date
    recorded_at: datetime
    paid_at: datetime
    """The bank's date of a receipt, if staff gave one; otherwise `recorded_at`."""
    kind: CashEntryKind
    amount: Amount
    method: str
    account: str
    member: str
    member_id: UUID | None
    payment_id: PaymentId | None
    reference: str
    is_correction: bool
    """True for both the reversal of a wrong receipt and the receipt that replaces it."""
    orders: tuple[CashEntryOrder, ...]
    customer_id: CustomerId | None
    customer: str | None
    expense: CashEntryExpense | None


class CashSum(NamedTuple):
    day: date
    method: str
    account: str
    member: str
    kind: str
    currency: str
    amount: int
    member_id: UUID | None
    category: str | None
    source: str | None


class CashBookQueries(Protocol):
    """Reads a period's entries, by the days of ``zone``. Test orders are left out."""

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
        """List entries, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def sums(
        self, tenant_id: TenantId, period: Period, zone: str, which: CashBookFilter
    ) -> Sequence[CashSum]: ...
