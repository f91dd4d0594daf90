"""The financial summary: a period's sales, money, debts and balances, as they happened."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from typing import Final
from zoneinfo import ZoneInfo

import structlog

from commerce_agent.application.ports.financial_summary import (
    NamedAmount,
    SummaryCosts,
    SummaryQueries,
    SummarySums,
)
from commerce_agent.application.queries.supplier_debts import SupplierDebtQueries
from commerce_agent.application.services.reports.report_service import Reports
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.supplier_debt import SupplierDebt
from commerce_agent.domain.value_objects.reports.period import Period

log = structlog.get_logger()

_MAX_READS: Final = 3
_REFRESH_SECONDS: Final = 5.0


@dataclass(frozen=True, slots=True, kw_only=True)
class FinancialSummary:
    """Minor units of the shop's currency."""

    period: Period
    today: date
    currency: str
    sums: SummarySums
    suppliers: Sequence[NamedAmount]
    """What the shop owed at the period's end, the largest debt first."""
    costs_on_credit: int = 0
    """By how much its debts for running costs rose. Those lower the profit when they arise."""
    costs: SummaryCosts | None
    """``None`` for a reader who may not see costs."""

    @property
    def turnover(self) -> int:
        return self.sums.flows.sold - self.sums.flows.returned

    @property
    def year_turnover(self) -> int:
        return self.sums.year.sold - self.sums.year.returned

    @property
    def money_in(self) -> int:
        return self.sums.received + self.sums.other_income

    @property
    def drawings(self) -> int:
        return self.sums.expenses.get(ExpenseCategory.OWNER_DRAWING, 0)

    @property
    def money_out(self) -> int:
        """What the business spent and refunded, without the owner's drawings."""
        return sum(self.sums.expenses.values()) - self.drawings + self.sums.refunded

    @property
    def left(self) -> int:
        """What is left before the owner's drawings."""
        return self.money_in - self.money_out

    @property
    def running_costs(self) -> int:
        spent = self.sums.expenses.items()
        paid = sum(n for kind, n in spent if kind.lowers_profit)
        return self.sums.flows.withheld + paid + self.costs_on_credit

    @property
    def cost_of_goods(self) -> int | None:
        """``None`` unless the cost of every catalogue item that was sold is known."""
        if self.costs is None or self.costs.without_cost:
            return None
        flows = self.sums.flows
        cost = flows.cost + self.costs.first_costs
        return None if flows.unlisted and not cost else cost

    @property
    def profit(self) -> int | None:
        """The profit without custom lines, whose cost nobody has entered."""
        if self.costs is None or self.cost_of_goods is None:
            return None
        flows = self.sums.flows
        earned = self.turnover - flows.unlisted - flows.tax - flows.waived + flows.kept
        spent = self.cost_of_goods + self.costs.stock_losses + self.running_costs
        return earned + self.sums.other_income - spent

    @property
    def stock_value(self) -> int | None:
        """Only today's is known, so a period that has ended has none."""
        is_present = self.period.last >= self.today
        return self.costs.stock_value if self.costs and is_present else None

    @property
    def adds_up(self) -> bool:
        """Check that the sales lead to the money, and the money to the closing balance."""
        sums = self.sums
        flows = sums.flows
        first = sums.opening.owed + sums.opening.with_couriers - sums.opening.deposits
        last = sums.closing.owed + sums.closing.with_couriers - sums.closing.deposits
        due = self.turnover + flows.kept - flows.waived - flows.withheld
        gained = sums.closing.accounts - sums.opening.accounts
        is_paid = first + due - last == sums.received - sums.refunded
        return is_paid and gained == self.left - self.drawings


@dataclass(frozen=True, slots=True)
class FinancialSummaryService:
    queries: SummaryQueries
    supplier_debts: SupplierDebtQueries

    async def read(self, reports: Reports, *, with_costs: bool) -> FinancialSummary:
        """Return the summary of the reports' period. It is wrong unless they are complete.

        Orders are read from stored totals and money from the cash book, so an entry that is made
        meanwhile can be in only one of them. They are then read again.
        """
        for _ in range(_MAX_READS):
            summary = await self._read(reports, with_costs=with_costs)
            if summary.adds_up or not reports.is_complete:
                return summary
            await reports.totals.refresh(reports.shop.id, seconds=_REFRESH_SECONDS)
        log.warning("financial_summary_unbalanced", tenant_id=str(reports.shop.id))
        return summary

    async def _read(self, reports: Reports, *, with_costs: bool) -> FinancialSummary:
        shop = reports.shop
        period = reports.period
        sums = await self.queries.sums(shop, period)
        end = datetime.combine(period.last, time.max, ZoneInfo(shop.timezone))
        debts = await self.supplier_debts.owed(shop.id, at=end)
        start = datetime.combine(period.first, time.min, end.tzinfo)
        before = start - time.resolution
        earlier = await self.supplier_debts.owed(shop.id, at=before)
        expenses = Counter(sums.expenses)
        expenses.update(await self.supplier_debts.category_shifts(shop.id, at=end))
        expenses.subtract(await self.supplier_debts.category_shifts(shop.id, at=before))
        suppliers = [NamedAmount(debt.supplier, debt.total.amount) for debt in debts]
        return FinancialSummary(
            period=period,
            today=reports.today,
            currency=shop.currency,
            sums=replace(sums, expenses=expenses),
            suppliers=sorted(suppliers, key=lambda each: -each.amount),
            costs_on_credit=_running_costs(debts) - _running_costs(earlier),
            costs=await self.queries.costs(shop, period) if with_costs else None,
        )


def _running_costs(debts: Sequence[SupplierDebt]) -> int:
    purchases = (purchase for debt in debts for purchase in debt.purchases)
    return sum(each.amount for each in purchases if each.category.lowers_profit)
