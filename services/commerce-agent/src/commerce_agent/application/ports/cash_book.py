"""Port for the cash book: the ledger's postings, the expenses and the accounts' own entries."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from typing import Final, NamedTuple, Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.expense import ExpenseCategory, ExpenseSource
from commerce_agent.domain.entities.money_account import MoneyAccount, MoneyAccountNotFound
from commerce_agent.domain.value_objects.ids import CustomerId, MoneyAccountId, OrderId, PaymentId
from commerce_agent.domain.value_objects.reports.period import Period
from shared.kernel.ids import TenantId


class CashEntryKind(StrEnum):
    RECEIPT = "receipt"
    REFUND = "refund"
    REVERSAL = "reversal"
    EXPENSE = "expense"
    MOVE = "move"
    INCOME = "income"
    COD_COLLECTED = "cod_collected"
    COD_RELEASED = "cod_released"


PAYMENT_KINDS: Final = frozenset(
    {CashEntryKind.RECEIPT, CashEntryKind.REFUND, CashEntryKind.REVERSAL}
)
"""The kinds that have a payment and a customer."""
ALL_KINDS: Final = frozenset(CashEntryKind)
NO_ACCOUNT: Final = MoneyAccountId(UUID(int=0))
"""Stands in a filter for the entries that name no account."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CashBookFilter:
    """``None`` matches everything; an empty account or member matches entries without one."""

    kinds: frozenset[CashEntryKind] = ALL_KINDS
    method: str | None = None
    account: str | None = None
    member: str | None = None
    member_id: UUID | None = None
    money_account_id: MoneyAccountId | None = None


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
class CashEntrySource:
    """The move, income or order behind one of an account's own entries."""

    id: UUID
    other_account_id: MoneyAccountId | None
    can_reverse: bool
    is_payout: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class CashEntry:
    """An entry of the cash book. Money that went out has a negative amount.

    A receipt, refund or reversal always has a payment and a customer.
    """

    id: UUID
    day: date
    recorded_at: datetime
    paid_at: datetime
    """The bank's date, if staff gave one; otherwise `recorded_at`."""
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
    money_account_id: MoneyAccountId | None
    """``None`` for an entry that names no account."""
    note: str
    transfer_total: Amount | None
    """For a receipt, the whole transfer that it came with, as the bank shows it."""
    source: CashEntrySource | None

    @property
    def is_withheld(self) -> bool:
        """True for a fee that never reached an account, because its receipt is net of it."""
        return self.expense is not None and self.expense.source is ExpenseSource.COLLECTION_FEE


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
    money_account_id: MoneyAccountId | None


@dataclass(frozen=True, slots=True)
class AccountBalance:
    account: MoneyAccount
    balance: Amount

    @property
    def is_shown(self) -> bool:
        return self.balance.amount != 0 or not self.account.is_hidden


@dataclass(frozen=True, slots=True, kw_only=True)
class Balances:
    """The balance of each account, in the shop's currency."""

    accounts: tuple[AccountBalance, ...]
    without_account: Amount
    """The sum of the entries that name no account, since the earliest opening day."""

    @property
    def shown(self) -> list[AccountBalance]:
        return [each for each in self.accounts if each.is_shown]

    @property
    def total(self) -> Amount:
        held = sum(each.balance.amount for each in self.accounts)
        return Amount(held + self.without_account.amount, self.without_account.currency)

    def of(self, account_id: MoneyAccountId) -> AccountBalance:
        """Raises `MoneyAccountNotFound`."""
        for each in self.accounts:
            if each.account.id == account_id:
                return each
        raise MoneyAccountNotFound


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

    async def accounts(self, tenant_id: TenantId) -> Sequence[MoneyAccount]:
        """List the accounts by kind, then by name."""
        ...

    async def balances(self, tenant_id: TenantId, *, at: datetime | None = None) -> Balances:
        """Return the balances now, or at a moment. An entry counts from when its money moved."""
        ...
