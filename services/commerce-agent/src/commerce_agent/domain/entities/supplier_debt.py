"""The shop's debt to a supplier, and the entries from which it is computed."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.expense import ExpenseCategory
from shared.kernel.errors import Conflict
from shared.kernel.ids import new_id
from shared.kernel.money import Money

SAME_PURCHASE_WITHIN: Final = timedelta(days=3)
"""The longest gap between two records of it. A bank line can have the next working day's date."""


class SupplierNotOwed(Conflict):
    code = "supplier_not_owed"
    message = "You owe this supplier nothing."


@dataclass(frozen=True, slots=True, kw_only=True)
class SupplierEntry:
    """A purchase on credit, a payment towards such purchases, or a new day to pay them."""

    supplier_id: UUID
    """The contact's id, if the supplier has a chat."""
    supplier: str
    amount: int
    """In minor units: positive for a purchase, negative for a payment, and 0 for a new day."""
    currency: str
    category: ExpenseCategory
    """A payment has that of its expense."""
    happened_at: datetime
    id: UUID = field(default_factory=new_id)
    note: str = ""
    due_at: datetime | None = None
    """The day to pay a purchase. Any other entry sets it for all that is owed by then."""
    expense_id: UUID | None = None
    """The expense that holds a payment's money."""


@dataclass(frozen=True, slots=True)
class SupplierDebt:
    """All that the shop owes one supplier."""

    purchases: Sequence[SupplierEntry]
    """The unpaid ones, oldest first. Each has the amount that is left of it."""

    @classmethod
    def of(cls, entries: Sequence[SupplierEntry]) -> SupplierDebt | None:
        """Let one supplier's payments pay the oldest purchases. ``entries`` are oldest first."""
        purchases: list[SupplierEntry] = []
        for entry in entries:
            if entry.amount > 0:
                purchases.append(entry)
            elif entry.due_at is not None:
                purchases = [replace(each, due_at=entry.due_at) for each in purchases]

        paid = -sum(entry.amount for entry in entries if entry.amount < 0)
        unpaid = []
        for purchase in purchases:
            if purchase.amount > paid:
                unpaid.append(replace(purchase, amount=purchase.amount - paid))
            paid = max(paid - purchase.amount, 0)
        return cls(unpaid) if unpaid else None

    @property
    def supplier_id(self) -> UUID:
        return self.purchases[0].supplier_id

    @property
    def supplier(self) -> str:
        return self.purchases[-1].supplier

    @property
    def total(self) -> Money:
        return Money(sum(each.amount for each in self.purchases), self.purchases[0].currency)

    @property
    def due_at(self) -> datetime | None:
        """The earliest day to pay."""
        return min((each.due_at for each in self.purchases if each.due_at), default=None)

    def fits(self, amount: int) -> bool:
        """Check whether an amount is all of the debt, or what is left of one purchase."""
        return amount == self.total.amount or any(each.amount == amount for each in self.purchases)


def category_shifts(entries: Sequence[SupplierEntry]) -> Counter[ExpenseCategory]:
    """Return what one supplier's payments have paid in each category, beyond what they name.

    A payment is one expense, as the bank shows it, although it may pay several categories.
    """
    shifts = Counter[ExpenseCategory]()
    for entry in entries:
        shifts[entry.category] += entry.amount
    debt = SupplierDebt.of(entries)
    for purchase in debt.purchases if debt else ():
        shifts[purchase.category] -= purchase.amount
    is_paid_ahead = shifts.total() < 0
    return Counter() if is_paid_ahead else shifts
