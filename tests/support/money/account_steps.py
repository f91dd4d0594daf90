"""The random steps of money that belongs to no order: expenses, moves and other income."""

from datetime import timedelta

from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.money_account import AccountEntryKind
from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.money.accounts import BANK, DRAWER, PROVIDER, QRIS, SAVINGS
from tests.support.money.records import OtherMoney
from tests.support.money.return_steps import ReturnSteps
from tests.support.money.steps import idr, step

OWN_ACCOUNTS = (BANK, SAVINGS, DRAWER, QRIS, PROVIDER)
NO_COST_OF_TRADE = ("stock_purchase", "owner_drawing")


class AccountSteps(ReturnSteps):
    def lately(self):
        """Choose when the money moved that staff enter now."""
        return self.clock() - timedelta(days=self.any_of(0, 0, 1, 2))

    def add_other(self, source_id, kind, movements, *, spent=0, profit=0):
        self.model.others.append(OtherMoney(source_id, kind, movements, spent, profit))
        self.model.cash["expense", None] -= spent

    def take_back_other(self, other):
        self.model.others.remove(other)
        self.model.cash["expense", None] += other.spent
        for movement in other.movements:
            movement.is_reversed = True

    @step(2)
    async def spend(self):
        category = ExpenseCategory(self.any_of("rent", "wages", *NO_COST_OF_TRADE))
        amount = self.part_of(90_000)
        account = self.any_of(*ManualMethod, SAVINGS)
        paid_at = self.lately()
        is_chosen = account == SAVINGS
        expense = await ExpenseService(self.uow).record(
            self.tenant,
            idr(amount),
            category=category,
            method=ManualMethod.CASH if is_chosen else account,
            money_account_id=await self.account_id(account) if is_chosen else None,
            paid_at=paid_at,
            actor="Dewi",
        )
        movements = [self.moved(account, -amount, on=paid_at.date())]
        profit = 0 if category in NO_COST_OF_TRADE else -amount
        self.add_other(expense.id, "expense", movements, spent=amount, profit=profit)

    @step(2)
    async def move_money(self):
        source, target = self.note(self.rng.sample(OWN_ACCOUNTS, 2))
        amount = self.part_of(400_000)
        fee = self.any_of(0, 2_500, self.part_of(7_000))
        paid_at = self.lately()
        sides = [await self.account_id(account) for account in (source, target)]
        move = await self.money_accounts.move(
            self.tenant, *sides, idr(amount), fee=fee, paid_at=paid_at, actor="Dewi"
        )
        changes = ((source, -amount), (source, -fee), (target, amount))
        movements = [self.moved(account, n, on=paid_at.date()) for account, n in changes if n]
        self.add_other(move.id, "move", movements, spent=fee, profit=-fee)

    @step(1)
    async def earn_other_income(self):
        """A courier that owes a compensation holds it until its next payout."""
        couriers = sorted({sale.courier for sale in self.model.sales if sale.is_with_courier})
        account = self.any_of(BANK, SAVINGS, DRAWER, *couriers)
        amount = self.part_of(60_000)
        paid_at = self.lately()
        income = await self.money_accounts.record_income(
            self.tenant, await self.account_id(account), idr(amount), paid_at=paid_at, actor="Dewi"
        )
        movements = [self.moved(account, amount, on=paid_at.date())]
        self.add_other(income.source_id, "income", movements, profit=amount)

    @step(2)
    async def reverse_other_money(self):
        other = self.pick(self.model.others)
        if other.kind == "expense":
            await ExpenseService(self.uow).reverse(self.tenant, other.id, actor="Budi")
        else:
            kind = AccountEntryKind(other.kind)
            await self.money_accounts.reverse(self.tenant, kind, other.id, actor="Budi")
        self.take_back_other(other)
        self.cases[f"reversed {other.kind}"] += 1
