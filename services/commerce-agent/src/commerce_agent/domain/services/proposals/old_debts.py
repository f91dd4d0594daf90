"""Plans that enter a debt from before the shop's books together with its payment."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.services.proposals.payment_plans import (
    PaymentPlan,
    PaymentUse,
    plan_payment,
    with_payday,
)
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from shared.kernel.money import Money

_MAX_ROUNDING_DIVISOR: Final = 4
"""The `released_plans` keep up to a quarter of an order's total as its rounding."""


def left_for_old_debt(amount: Money, orders: Sequence[Order]) -> Money:
    """Return what stays of an amount when these orders are paid."""
    due = sum(order.outstanding.amount for order in orders)
    return Money(max(amount.amount - due, 0), amount.currency)


def plan_old_debt(amount: Money, orders: Sequence[Order], debt: Money) -> PaymentPlan:
    """Pay the orders in full, and then a new old debt."""
    missing = debt.amount - left_for_old_debt(amount, orders).amount
    difference = Money(abs(missing), amount.currency)
    return PaymentPlan(
        use=PaymentUse.ORDERS_AND_OLD_DEBT if orders else PaymentUse.OLD_DEBT,
        orders=orders,
        old_debt=debt,
        rest=difference if missing > 0 else None,
        surplus=difference if missing < 0 else None,
    )


def released_plans(
    proposed: ProposedPayment, amount: Money, named: Order | None, debts: Sequence[Order]
) -> list[PaymentPlan]:
    """Return the plans of a program that does not set ``shop_wide``, its default first.

    They enter whatever no order takes as an old debt. Only REST uses them, as 0.7.0 promised.
    """
    said = proposed.old_debt_total or amount
    entered = [debt for debt in debts if _is_old_debt(debt) and said in _sums_of(debt)]
    others = entered if (named or entered) and proposed.is_outside_books else debts
    first = plan_payment(replace(proposed, pay_by=None), amount, named, others)
    plans = [first] if first.orders or named else []
    if first.orders and first.surplus:
        last = first.orders[-1]
        is_small = first.surplus.amount * _MAX_ROUNDING_DIVISOR <= last.total.amount
        if is_small and not last.is_sent_cod:
            use = PaymentUse.ORDERS_AND_ROUNDING
            plans.append(PaymentPlan(use=use, orders=first.orders, rounding=first.surplus))
        plans.append(_as_old_debt(proposed, amount, first.orders))
    if not (named and first.orders):
        plans.append(_as_old_debt(proposed, amount, ()))

    # An earlier instalment may have entered the old debt since the chat was read.
    is_entered = bool(entered) and first.surplus is None
    if proposed.is_outside_books and not is_entered:
        plans.sort(key=lambda plan: (plan.old_debt is None, bool(plan.orders)))
    return [with_payday(plan, proposed.pay_by, named, debts) for plan in plans]


def _as_old_debt(proposed: ProposedPayment, amount: Money, orders: Sequence[Order]) -> PaymentPlan:
    left = left_for_old_debt(amount, orders)
    whole = proposed.old_debt_total
    if whole is None or whole.amount <= left.amount or any(map(_is_old_debt, orders)):
        whole = left
    return plan_old_debt(amount, orders, whole)


def _is_old_debt(order: Order) -> bool:
    return order.kind is SaleKind.OPENING_BALANCE


def _sums_of(debt: Order) -> tuple[Money, Money]:
    return debt.total, debt.outstanding
