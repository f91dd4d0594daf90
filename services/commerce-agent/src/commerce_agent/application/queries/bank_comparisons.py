"""Read model that compares a bank account's lines and balance with the books."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal
from typing import Protocol
from uuid import UUID

from commerce_agent.application.ports.cash_book import Balances
from commerce_agent.application.queries.bank_line_queries import BankLineFilter
from commerce_agent.domain.entities.money_account import MoneyAccount
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class Subtotal:
    count: int = 0
    amount: Decimal = Decimal(0)


@dataclass(frozen=True, slots=True, kw_only=True)
class ComparedDays:
    """The time that an account's lines cover, since its opening balance."""

    first_day: date
    start: datetime
    until: datetime
    """The point at which the balances are compared."""
    checked_until: datetime
    """The end of the lines. It is after `until` if the newest have no balance."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """The bank's balance less ours, in parts that add up to it."""

    unexplained_lines: Decimal
    missing_entries: Decimal
    """The opposite of the entries that the bank does not show."""
    missing_lines: Decimal
    """By how much the bank's balances changed without a stored line."""
    rounding: Decimal
    """The bank's sen, which the books do not count."""
    opening_balance: Decimal
    """What remains. It is a whole amount."""
    total: Decimal

    @property
    def is_only_rounding(self) -> bool:
        """True if the books match the bank, line by line."""
        return not any(
            (self.unexplained_lines, self.missing_lines, self.missing_entries, self.opening_balance)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class BankComparison:
    """One bank account. Amounts are in the units of `Money`, with two decimals."""

    account: MoneyAccount
    currency: str
    our_balance: Decimal
    """At ``days.until``, or now if there is no bank's balance to compare it with.

    An entry that has a line counts on the line's day, whenever it was recorded.
    """
    days: ComparedDays | None = None
    """``None`` until the bank has reported a line."""
    bank_balance: Decimal | None = None
    """``None`` if no line came with one."""
    unexplained_lines: Subtotal = Subtotal()
    private_lines: Subtotal = Subtotal()
    """Those of `unexplained_lines` that are not the shop's."""
    later_lines: Subtotal = Subtotal()
    """Open lines that the bank's balance does not include: newer or hand-entered ones."""
    missing_entries: Subtotal = Subtotal()
    missing_receipts: Subtotal = Subtotal()
    """Customers' transfers within `days` that no line shows, also those that name no account."""
    later_receipts: Subtotal = Subtotal()
    """Such transfers after `days`, which the bank cannot have shown yet."""
    difference: Difference | None = None
    proposed_opening_balance: int | None = None
    """The balance at ``days.start`` that leaves no remainder, if ours is another."""

    @property
    def open_lines(self) -> Subtotal:
        """The lines in the bank's balance that are neither explained nor private."""
        return Subtotal(
            self.unexplained_lines.count - self.private_lines.count,
            self.unexplained_lines.amount - self.private_lines.amount,
        )

    @property
    def open_lines_filter(self) -> BankLineFilter:
        """Selects `open_lines` and `later_lines`."""
        first_day = self.days.first_day if self.days else None
        return BankLineFilter(
            account_id=self.account.id, is_explained=False, is_private=False, first_day=first_day
        )

    @property
    def matches(self) -> bool:
        """True if the books and the bank differ only by sen and private lines."""
        if self.difference is None or self.open_lines.count or self.missing_entries.count:
            return False
        return replace(self.difference, unexplained_lines=Decimal(0)).is_only_rounding


@dataclass(frozen=True, slots=True)
class BankComparisons:
    accounts: Sequence[BankComparison]
    balances: Balances
    """The current balance of every account."""


@dataclass(frozen=True, slots=True)
class PaidOrder:
    id: OrderId
    number: str


class BankComparisonQueries(Protocol):
    async def compare(
        self, tenant_id: TenantId, account_id: MoneyAccountId | None = None
    ) -> BankComparisons:
        """Compare one bank account, or all, in one snapshot. Raises `MoneyAccountNotFound`."""
        ...

    async def counterparts(
        self, tenant_id: TenantId, line_ids: Collection[UUID]
    ) -> Mapping[UUID, MoneyAccountId]:
        """Return, by line, the only other account that has its opposite at about its time."""
        ...

    async def has_parcels_on_the_road(self, tenant_id: TenantId) -> bool:
        """Check for shipped COD parcels that nobody has marked as delivered."""
        ...

    async def paid_orders(
        self, tenant_id: TenantId, line_ids: Collection[UUID]
    ) -> Mapping[UUID, Sequence[PaidOrder]]:
        """Return, by line, the orders on which its receipts were entered."""
        ...
