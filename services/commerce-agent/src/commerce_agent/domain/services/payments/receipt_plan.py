"""What money that staff or a program record will pay, and the question that it leaves."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.debts import outstanding_of, reached_by
from commerce_agent.domain.services.payments.deposits import deposit_shares
from commerce_agent.domain.services.payments.differences import (
    Answer,
    MoneyDifference,
    find_difference,
)
from commerce_agent.domain.services.payments.held_money import (
    HeldMoney,
    HeldShares,
    left_after_held,
)
from commerce_agent.domain.services.payments.near_amounts import settles_in_full
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptPlan:
    method: ManualMethod
    came: Money
    """The money, with any fee that was entered."""
    held: HeldShares
    """The customer's held money that is booked first."""
    open_orders: Sequence[Order]
    """The orders that have something due after ``held``."""
    pays_in_turn: bool
    """The money pays one order after another, and what it does not reach stays due."""
    difference: MoneyDifference | None

    @property
    def orders(self) -> Sequence[Order]:
        """The orders that the money pays."""
        if self.pays_in_turn:
            return reached_by(self.came.amount, self.open_orders)
        return self.open_orders

    @property
    def owed(self) -> Money:
        return outstanding_of(self.open_orders)

    def is_part(self, answer: Answer | None) -> bool:
        """Check for a deposit, an instalment, or a part payment that was answered so."""
        is_short = self.came.amount < outstanding_of(self.orders).amount
        if not is_short or settles_in_full(self.orders, self.came.amount, self.method):
            return False
        return self.difference is None or answer is Answer.PART

    def claims(self, answer: Answer | None) -> Mapping[OrderId, Money | None]:
        """Return each order's share if the money pays deposits. Otherwise booking divides it."""
        may_be_deposits = self.is_part(answer) and not self.pays_in_turn
        shares = deposit_shares(self.orders, self.came.amount) if may_be_deposits else None
        return shares or dict.fromkeys(order.id for order in self.orders)


def plan_receipt(
    orders: Sequence[Order],
    came: Money,
    method: ManualMethod,
    held: HeldMoney,
    *,
    in_turn: bool,
    may_lower_bill: bool,
    is_net: bool = False,
    other_debts: Sequence[Order] = (),
    pays_other_debts: bool = False,
) -> ReceiptPlan:
    """Plan a receipt. ``is_net`` says that the payer was asked for what her held money leaves."""
    shares = held.shares_beside(came.amount, method, orders, is_expected=is_net)
    open_orders = left_after_held(orders, shares)
    debts = left_after_held(other_debts, held.covered)
    if pays_other_debts:
        shares |= held.covering(other_debts)
        open_orders += debts
        debts = []
        in_turn = True

    difference = find_difference(
        open_orders, came, method, in_turn=in_turn, other_debts=debts, may_lower_bill=may_lower_bill
    )
    return ReceiptPlan(
        method=method,
        came=came,
        held=shares,
        open_orders=open_orders,
        pays_in_turn=in_turn,
        difference=difference,
    )
