"""Port for the sums of the financial summary. All amounts are minor units."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.money_account import MoneyAccount
from commerce_agent.domain.value_objects.reports.period import Period


@dataclass(frozen=True, slots=True, kw_only=True)
class SummaryFlows:
    """A period's sales, returns and write-offs, without payments."""

    orders: int = 0
    sold: int = 0
    returned: int = 0
    waived: int = 0
    withheld: int = 0
    kept: int = 0
    shipping: int = 0
    tax: int = 0
    cost: int = 0
    unlisted: int = 0
    """The sales of custom lines, which have no cost."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Positions:
    """The debts, deposits and balances at the start or the end of a period."""

    owed: int
    """What customers owed for goods that they had, after the money held for each."""
    deposits: int
    """Customers' money that paid no goods yet."""
    with_couriers: int
    accounts: int
    """The sum of the accounts, without the couriers'."""


class NamedAmount(NamedTuple):
    name: str
    amount: int


class AccountAmount(NamedTuple):
    account: MoneyAccount | None
    """``None`` for the entries that name no account."""
    amount: int


@dataclass(frozen=True, slots=True, kw_only=True)
class SummarySums:
    flows: SummaryFlows
    year: SummaryFlows
    """From 1 January to the period's last day."""
    opening: Positions
    closing: Positions
    received: int
    refunded: int
    other_income: int
    expenses: Mapping[ExpenseCategory, int]
    accounts: Sequence[AccountAmount]
    debtors: Sequence[NamedAmount]
    """The largest first. A walk-in sale has no name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SummaryCosts:
    first_costs: int
    """What the goods that were sold without a cost come to at their variants' first cost."""
    without_cost: Sequence[str]
    """Some of the sold products that still have no cost."""
    stock_losses: int
    stock_value: int | None
    """Today's stock at cost; ``None`` if some of it has no cost."""


class SummaryQueries(Protocol):
    """Reads stored totals, so refresh the `ReportTotals` first."""

    async def sums(self, shop: TenantRow, period: Period) -> SummarySums: ...

    async def costs(self, shop: TenantRow, period: Period) -> SummaryCosts: ...
