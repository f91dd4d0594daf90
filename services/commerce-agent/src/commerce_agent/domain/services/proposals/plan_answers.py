"""The difference that a payment's card asks about, and the plan that an answer gives."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.services.payments.differences import (
    Answer,
    AnswerNotOffered,
    MoneyDifference,
    find_difference,
)
from commerce_agent.domain.services.proposals.payment_plans import PaymentPlan
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class CardAnswer:
    """An answer, with what the card showed as due, in minor units."""

    answer: Answer
    due: int | None


def difference_of(
    plan: PaymentPlan,
    proposed: ProposedPayment,
    amount: Money,
    named: Order | None,
    debts: Sequence[Order],
) -> MoneyDifference | None:
    """Measure a payment as a form would: against the named order, or else against all debts.

    A day for the rest has answered the question already.
    """
    has_payday = plan.pay_by or (plan.rest and (proposed.pay_by or proposed.claimed_pay_by))
    if not plan.orders or plan.old_debt or has_payday:
        return None
    if plan.rest is None:
        return find_difference(plan.orders, amount, proposed.method)
    if named is None or not named.is_payable:
        return find_difference(debts, amount, proposed.method, in_turn=True)
    others = [debt for debt in debts if debt.id != named.id]
    return find_difference([named], amount, proposed.method, other_debts=others)


def with_answer(
    plan: PaymentPlan, difference: MoneyDifference | None, chosen: CardAnswer
) -> PaymentPlan:
    """Return the plan that books an answer. Raises `AnswerNotOffered`."""
    answer = chosen.answer
    if difference is None and answer is Answer.ROUNDING and not (plan.rest or plan.surplus):
        return plan  # the card did not know that it was a transfer, whose near amount is rounded
    if (
        difference is None
        or answer not in difference.answers
        or chosen.due not in (None, difference.due.amount)
    ):
        raise AnswerNotOffered
    if answer is Answer.DEBTS:
        return plan  # it goes on to them, and pays tabs by their age
    return PaymentPlan(
        orders=difference.orders,
        surplus=difference.size if answer is Answer.KEEP else None,
        answer=answer,
        lowers_bill=difference.lowers_bill(answer),
    )
