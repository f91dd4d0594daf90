"""Compares the financial summary of any period with the model's own dated ledger."""

from collections import Counter
from datetime import date, timedelta
from types import SimpleNamespace

from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.reports.financial_summary import FinancialSummaryService
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.expenses.supplier_debts import SqlSupplierDebtQueries
from commerce_agent.infrastructure.persistence.orders.debts import SqlDebtQueries
from commerce_agent.infrastructure.persistence.reports.summary import SqlSummaryQueries
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from tests.support.money.account_steps import OWN_ACCOUNTS
from tests.support.money.accounts import OPENING
from tests.support.money.model import cost_of
from tests.support.money.steps import name_of

DAY = timedelta(days=1)


class Diary:
    """The days on which the model's goods left and its bills were lowered."""

    def __init__(self, model, supplier):
        self.model = model
        self.supplier = supplier
        self.days = {}

    def note(self, today):
        """Call it after each step."""
        for sale in self.model.sales:
            is_ready = sale.is_pick_up and sale.stage == "shipped"
            if sale.has_left and not is_ready:
                self.days.setdefault(sale, today)
            for entry in sale.entries:
                self.days.setdefault(entry, today)
            if sale.state in ("cancelled", "refunded"):
                self.days.setdefault((sale, "end"), today)
            else:
                self.days.pop((sale, "end"), None)

    @property
    def sold(self):
        """A parcel that came back undelivered was no sale."""
        left = (each for each in self.model.sales if each in self.days)
        return [
            each
            for each in left
            if each.state != "cancelled" or each.entries or any(p.arrived for p in each.parcels)
        ]

    def turnover(self, until):
        """Return the sales less returns, and what the order's end may have taken off as well."""
        total = 0
        for sale in (each for each in self.sold if self.days[each] <= until):
            if self.days.get((sale, "end"), date.max) <= until:
                total += min(sale.waived + self.model.held(sale), sale.total - sale.taken_off())
            else:
                total += sale.total - sum(e.amount for e in sale.entries if self.days[e] <= until)
        return total

    def accounts(self, until):
        held = Counter(OPENING)
        for each in self.model.accounts.movements:
            if not (each.is_reversed or each.is_undone_refund) and each.day <= until:
                held[each.account] += each.amount
        return {name: held[name] for name in OWN_ACCOUNTS if held[name]}

    def positions(self):
        """Return what customers owe now, and the deposits that the shop holds."""
        model = self.model
        balances = Counter()
        deposits = 0
        for sale in model.sales:
            if sale.state != "confirmed" and (sale in self.days or sale.state != "paid"):
                continue
            is_with_courier = sale.is_sent_cod and model.due(sale) > sale.uncollected
            if sale not in self.days:
                deposits += model.held(sale)
            elif not is_with_courier:
                balances[sale.customer] += model.due(sale)
        for receipt in model.receipts:
            if receipt.method == "link":  # the sandbox's money pays no other order
                deposits += receipt.unapplied
            else:
                balances[receipt.sale.customer] -= receipt.unapplied
        return (+balances).total(), deposits + (-balances).total()


async def read_summary(steps, shop: TenantRow, period):
    database = steps.shop.database
    service = FinancialSummaryService(SqlSummaryQueries(database), SqlSupplierDebtQueries(database))
    reports = SimpleNamespace(shop=shop, period=period, today=steps.now.date(), is_complete=False)
    return await service.read(reports, with_costs=True)


async def check_summary(steps, diary, whole, costs, rng):
    """Check the whole history and one random period in it. The totals must be refreshed."""
    shop = await SqlTenantQueries(steps.shop.database).get(steps.tenant)
    first, last = sorted(whole.first + DAY * rng.randrange(-3, whole.days) for _ in range(2))
    for period in (Period(first, last), Period(whole.first - 3 * DAY, whole.last)):
        summary = await read_summary(steps, shop, period)
        sums = summary.sums
        before = period.first - DAY
        assert summary.adds_up, summary
        assert summary.turnover == diary.turnover(period.last) - diary.turnover(before), summary
        found = {name_of(each.account): each.amount for each in sums.accounts}
        assert found == diary.accounts(period.last), summary
        assert sums.opening.accounts == sum(diary.accounts(before).values()), summary
        named = sum(each.amount for each in sums.debtors)
        assert named == sums.closing.owed
        owed = sum(each.amount for each in summary.suppliers)
        assert owed == diary.supplier.owed(period.last), summary
        others = [e for e in steps.model.others if before < e.movements[0].day <= period.last]
        assert sums.other_income == sum(e.profit for e in others if e.kind == "income"), summary

    assert (sums.closing.owed, sums.closing.deposits) == diary.positions(), summary
    assert sums.flows.waived == sum(each.waived for each in diary.sold), summary
    ended = [e for e in steps.model.sales if e.state in ("cancelled", "refunded")]
    wanted_cost = sum(cost_of(each, costs) for each in {*diary.sold, *ended})
    assert abs(sums.flows.cost - wanted_cost) <= len(steps.model.sales), summary  # by rounding
    on_home = await SqlDebtQueries(steps.shop.database).sums(steps.tenant, net=True)
    assert on_home.owed.amount == sums.closing.owed
