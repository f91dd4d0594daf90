"""A supplier from whom the model's shop takes stock on credit."""

import random
from datetime import timedelta

from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.domain.entities.expense import ExpenseCategory
from tests.support.money.accounts import DRAWER
from tests.support.money.steps import idr


class Supplier:
    """It draws its own random numbers, so that a seed's other steps stay the same."""

    def __init__(self, steps, seed):
        self.steps = steps
        self.rng = random.Random(seed)
        self.entries = []
        """The day of each purchase or payment, and what it added to the debt."""

    def owed(self, until):
        return sum(amount for day, amount in self.entries if day <= until)

    async def may_deal(self):
        if self.rng.random() < 0.1:
            owed = self.owed(self.steps.clock().date())
            await (self._be_paid(owed) if owed and self.rng.random() < 0.6 else self._sell())

    async def _sell(self):
        steps = self.steps
        amount = self.rng.randint(1, 300_000)
        bought_at = steps.clock() - timedelta(days=self.rng.choice([0, 0, 1]))
        category = ExpenseCategory.STOCK_PURCHASE
        await ExpenseService(steps.uow).owe(
            steps.tenant, idr(amount), supplier="Ko Aan", category=category, bought_at=bought_at
        )
        self.entries.append((bought_at.date(), amount))

    async def _be_paid(self, owed):
        steps = self.steps
        amount = self.rng.choice([owed, self.rng.randint(1, owed)])
        async with steps.uow(steps.tenant) as uow:
            [debt] = await uow.supplier_debts.owed()
        paid_at = steps.clock()
        await ExpenseService(steps.uow).pay_supplier(
            steps.tenant,
            debt.supplier_id,
            idr(amount),
            money_account_id=await steps.account_id(DRAWER),
            paid_at=paid_at,
            actor="Dewi",
        )
        steps.moved(DRAWER, -amount, on=paid_at.date())
        steps.model.cash["expense", None] -= amount
        self.entries.append((paid_at.date(), -amount))
