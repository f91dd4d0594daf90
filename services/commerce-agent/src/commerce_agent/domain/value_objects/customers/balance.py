"""What a customer owes the shop, order by order, and what the shop holds for them."""

from collections.abc import Sequence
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
    covered: Money
    """The part of `due` that the customer's held money covers."""
    due_at: datetime | None
    is_overdue: bool
    has_waiting_proof: bool
    is_opening_balance: bool = False
    has_left: bool = True

    @property
    def is_met_by_held(self) -> bool:
        return self.covered == self.due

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
    held: Money
    """The customer's money that pays no order yet."""
    for_later: int = 0
    """The part of `owed`, in minor units, for orders that are yet to be handed over."""

    @property
    def owed(self) -> Money:
        """What the customer owes after `held`."""
        return Money(max(self._net, 0), self.currency)

    @property
    def for_goods(self) -> Money:
        """The part of `owed` for goods that have left."""
        return Money(self.owed.amount - self.for_later, self.currency)

    @property
    def credit(self) -> Money:
        """What the shop holds for the customer after their debts."""
        return Money(max(-self._net, 0), self.currency)

    @property
    def overdue(self) -> Money:
        late = (order for order in self.orders if order.is_overdue)
        return Money(sum(order.due.amount - order.covered.amount for order in late), self.currency)

    @property
    def _net(self) -> int:
        return sum(order.due.amount for order in self.orders) - self.held.amount
