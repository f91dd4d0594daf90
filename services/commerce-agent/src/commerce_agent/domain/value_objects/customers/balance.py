"""What a customer owes the shop, order by order, and what the shop holds for them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class OwedOrder:
    id: OrderId
    number: str
    total: Money
    paid: Money
    due: Money
    due_at: datetime | None
    is_overdue: bool
    has_waiting_proof: bool
    is_opening_balance: bool = False
    has_goods: bool = False

    @property
    def deducted(self) -> Money:
        """The part of the total that is neither paid nor due, because of a return or a waiver."""
        left = self.total.amount - self.paid.amount - self.due.amount
        return Money(max(left, 0), self.total.currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerBalance:
    currency: str
    orders: Sequence[OwedOrder]
    """The oldest first."""
    unapplied: Mapping[OrderId, int]
    """The customer's money that pays no order, in minor units, by the order it came with."""

    @property
    def owed(self) -> Money:
        return Money(sum(order.due.amount for order in self.orders), self.currency)

    @property
    def overdue(self) -> Money:
        amounts = (order.due.amount for order in self.orders if order.is_overdue)
        return Money(sum(amounts), self.currency)

    @property
    def held(self) -> Money:
        """The unapplied money. It lowers `owed` only when staff apply it to an order."""
        return Money(sum(self.unapplied.values()), self.currency)
