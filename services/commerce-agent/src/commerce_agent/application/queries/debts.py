"""Read model of the list of who owes: what customers owe, whatever became of the goods."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Debt:
    """The amount that a customer owes on one order."""

    order_id: OrderId
    number: str
    amount: Money
    covered: Money
    """The part of `amount` that the customer's held money covers."""
    placed_at: datetime
    due_at: datetime | None
    """``None`` if no day was agreed, so that it is never overdue."""
    is_overdue: bool
    has_goods: bool
    has_waiting_proof: bool
    is_opening_balance: bool
    has_left: bool = True
    """False for an order that is yet to be shipped or handed over."""

    @property
    def uncovered(self) -> Money:
        return Money(self.amount.amount - self.covered.amount, self.amount.currency)


def due_for_later(debts: Sequence[Debt]) -> int:
    """Return what is due for goods that have not left. Held money covers the others first."""
    uncovered = sum(debt.uncovered.amount for debt in debts)
    return min(uncovered, sum(debt.amount.amount for debt in debts if not debt.has_left))


@dataclass(frozen=True, slots=True, kw_only=True)
class Debtor:
    """A customer who owes. Each walk-in sale has a buyer of its own."""

    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    debts: Sequence[Debt]
    """The oldest first."""
    unapplied: Money
    """Their money that pays no order. It lowers `balance`, but not `total`."""
    for_later: int = 0
    """The part of `balance`, in minor units, for orders that are yet to be handed over."""

    @property
    def is_walk_in(self) -> bool:
        return self.customer_id == WALK_IN

    @property
    def total(self) -> Money:
        return self._sum(self.debts)

    @property
    def balance(self) -> Money:
        """What they owe after the money that the shop holds for them."""
        return self.net().total

    @property
    def overdue(self) -> Money:
        return self._sum(debt for debt in self.debts if debt.is_overdue)

    @property
    def with_goods(self) -> Money:
        """The part of `total` for goods that they have already."""
        return self._sum(debt for debt in self.debts if debt.has_goods)

    @property
    def next_due_at(self) -> datetime | None:
        """The earliest agreed day to pay that has not passed."""
        upcoming = (debt.due_at for debt in self.debts if debt.due_at and not debt.is_overdue)
        return min(upcoming, default=None)

    @property
    def has_waiting_proof(self) -> bool:
        return any(debt.has_waiting_proof for debt in self.debts)

    def net(self) -> Debtor:
        """Return them with only the uncovered part of each debt."""
        nothing = Money(0, self.unapplied.currency)
        debts = [replace(debt, amount=debt.uncovered, covered=nothing) for debt in self.debts]
        return replace(self, debts=[debt for debt in debts if debt.amount.amount])

    def _sum(self, debts: Iterable[Debt]) -> Money:
        return Money(sum(debt.amount.amount for debt in debts), self.unapplied.currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtSums:
    """The whole list, in the terms of `Debtor`."""

    count: int
    """The number of debtors."""
    total: Money
    overdue: Money
    with_goods: Money
    for_later: int = 0
    """The part of `total`, in minor units, for orders that are yet to be handed over."""

    @property
    def owed(self) -> Money:
        """What the console calls "Owed to you": the debts for goods that have left."""
        return Money(self.total.amount - self.for_later, self.total.currency)


class DebtQueries(Protocol):
    """Test orders are in none of the results. ``net`` leaves out what held money covers."""

    async def sums(self, tenant_id: TenantId, *, net: bool = False) -> DebtSums: ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        net: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Debtor]:
        """List first who has owed the longest. Raises `BadCursor`, `BadLimit`.

        ``overdue_only`` selects the debtors with an overdue debt, and keeps their other debts.
        """
        ...

    async def of_customer(self, tenant_id: TenantId, customer_id: CustomerId) -> Sequence[Debt]:
        """List all of a customer's debts, the oldest first."""
        ...

    async def held_for(self, tenant_id: TenantId, customer_id: CustomerId) -> Sequence[Payment]:
        """List the payments whose unapplied money counts in a customer's balance."""
        ...
