"""How a customer's money is booked: on her orders, or kept for her."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.services.payments.amount_search import find_fits
from commerce_agent.domain.services.payments.debts import by_age, outstanding_of, reached_by
from commerce_agent.domain.services.payments.differences import Answer
from commerce_agent.domain.services.payments.near_amounts import near_outstanding, settles_in_full
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentPlan:
    """How all of an amount is booked."""

    orders: Sequence[Order] = ()
    """The orders that it pays, in turn."""
    rest: Money | None = None
    """The amount that stays due on them, or on the old debt."""
    surplus: Money | None = None
    """The amount that stays the customer's, to refund or to use later."""
    old_debt: Money | None = None
    answer: Answer | None = None
    """Staff's answer about the difference from what the orders have due."""
    lowers_bill: bool = False
    pay_by: datetime | None = None
    """The new day to pay of the ``postponed`` orders, and of the old debt's rest."""
    postponed: Sequence[Order] = ()


def amount_to_book(
    proposed: ProposedPayment, named: Order | None, debts: Sequence[Order]
) -> Money | None:
    """Return the amount that was said, or else all that is due; ``None`` if staff must name it."""
    if proposed.amount is not None:
        return proposed.amount
    if named is not None:
        return named.outstanding
    return outstanding_of(debts) if debts and not proposed.is_outside_books else None


def plan_payment(
    proposed: ProposedPayment, amount: Money, named: Order | None, debts: Sequence[Order]
) -> PaymentPlan:
    """Return how an amount is booked unless staff answer otherwise. ``debts`` are oldest first."""
    orders = orders_to_pay(amount.amount, named, debts, proposed.method)
    return with_payday(_plan_for(orders, amount, proposed.method), proposed.pay_by, named, debts)


def with_payday(
    plan: PaymentPlan, pay_by: datetime | None, named: Order | None, debts: Sequence[Order]
) -> PaymentPlan:
    """Give the day to the debt that the chat names if some of it stays, or else to all debts."""
    if pay_by is None:
        return plan
    if plan.old_debt and plan.rest:
        return replace(plan, pay_by=pay_by)

    staying = [plan.orders[-1]] if plan.rest else []
    if named not in staying:
        reached = {order.id for order in plan.orders}
        staying += [debt for debt in debts if debt.owes_rest and debt.id not in reached]
    postponed = [order for order in staying if order.due_at != pay_by]
    return replace(plan, pay_by=pay_by, postponed=postponed) if postponed else plan


def orders_to_pay(
    amount: int, named: Order | None, debts: Sequence[Order], method: ManualMethod | None
) -> list[Order]:
    """Choose the named order, or else orders that add up to the amount, or else the oldest."""
    if named is None or not named.is_payable:
        named = None
        queue = list(debts)
    elif amount <= named.outstanding.amount or named.is_sent_cod:
        return [named]
    else:
        queue = [named, *(debt for debt in debts if debt.id != named.id)]
        if named.collect_later:
            queue = by_age(queue)

    for fit in find_fits([amount], {order: [near_outstanding(order)] for order in queue}):
        has_named = named is None or named in fit.parts
        if has_named and settles_in_full(fit.parts, amount, method):
            return list(fit.parts)
    return reached_by(amount, queue)


def _plan_for(orders: Sequence[Order], amount: Money, method: ManualMethod | None) -> PaymentPlan:
    """Pay these orders in turn. A rest stays due, and a surplus stays the customer's."""
    if orders and settles_in_full(orders, amount.amount, method):
        return PaymentPlan(orders=orders)

    missing = sum(order.outstanding.amount for order in orders) - amount.amount
    difference = Money(abs(missing), amount.currency)
    if missing > 0:
        return PaymentPlan(orders=orders, rest=difference)
    return PaymentPlan(orders=orders, surplus=difference)
