"""Plans that enter a debt from before the shop's books together with its payment."""

from collections.abc import Sequence

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.proposals.payment_plans import (
    PaymentPlan,
)
from shared.kernel.money import Money


def left_for_old_debt(amount: Money, orders: Sequence[Order]) -> Money:
    """Return what stays of an amount when these orders are paid."""
    due = sum(order.outstanding.amount for order in orders)
    return Money(max(amount.amount - due, 0), amount.currency)


def plan_old_debt(amount: Money, orders: Sequence[Order], debt: Money) -> PaymentPlan:
    """Pay the orders in full, and then a new old debt."""
    missing = debt.amount - left_for_old_debt(amount, orders).amount
    difference = Money(abs(missing), amount.currency)
    return PaymentPlan(
        orders=orders,
        old_debt=debt,
        rest=difference if missing > 0 else None,
        surplus=difference if missing < 0 else None,
    )
