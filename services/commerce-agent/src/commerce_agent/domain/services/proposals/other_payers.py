"""Chooses what a payment's card shows of the candidates that a bank line of its money would get."""

from collections.abc import Sequence
from enum import Enum, auto
from typing import Final

from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.ranking import is_identified
from commerce_agent.domain.services.payments.near_amounts import settles_in_full
from commerce_agent.domain.services.proposals.old_debts import left_for_old_debt
from commerce_agent.domain.services.proposals.payment_plans import orders_to_pay
from commerce_agent.domain.services.proposals.same_money import SameReceipts
from commerce_agent.domain.value_objects.payments import ManualMethod

_MAX_SHOWN: Final = 3


class OwnClaim(Enum):
    """How well the orders of the chat's own customer explain a payment."""

    FULL = auto()
    """It is for an order that the chat names, or it settles some of her debts."""
    INSTALMENT = auto()
    """It names no order, and she owes more. Only a name or an odd amount points to others."""
    NONE = auto()
    """It is more than she owes, or for something that her books lack."""


def own_claim(proposed: ProposedPayment, named: Order | None, debts: Sequence[Order]) -> OwnClaim:
    amount = proposed.amount
    waits_for_order = proposed.order_id is not None and named is None
    if amount is None or waits_for_order:
        return OwnClaim.FULL

    orders = orders_to_pay(amount.amount, named, debts, proposed.method)
    is_settled = bool(orders) and settles_in_full(orders, amount.amount, proposed.method)
    surplus = 0 if is_settled else left_for_old_debt(amount, orders).amount
    if named in orders:
        # A surplus of less than the bill is change or a slip, and no sign of another payer.
        return OwnClaim.FULL if surplus * 2 < amount.amount else OwnClaim.NONE
    if surplus or proposed.is_outside_books:
        return OwnClaim.NONE
    return OwnClaim.FULL if is_settled else OwnClaim.INSTALMENT


def shop_matches(
    report: BankLine,
    ranked: Sequence[Candidate],
    receipts: Sequence[Payment],
    method: ManualMethod | None,
    claim: OwnClaim,
) -> tuple[list[SameReceipts], list[Candidate]]:
    """Return the recorded money that may be the same, and the unpaid sales that it may be for.

    ``receipts`` are those of the candidates that may still stand for the payment.
    """
    by_id = {receipt.id: receipt for receipt in receipts}
    same = []
    unpaid = []
    for candidate in ranked:
        is_supported = candidate.is_named or is_identified(report, candidate)
        if claim is OwnClaim.INSTALMENT and not is_supported:
            continue
        if candidate.is_recorded:
            own = [receipt for key, receipt in by_id.items() if key in candidate.entry_ids]
            is_free = len(own) == len(candidate.entry_ids)
            has_same_way = method is None or all(is_same_way(each.method, method) for each in own)
            if candidate.is_likely and is_free and (has_same_way or is_supported):
                numbers = [entry.label for entry in candidate.entries]
                same.append(SameReceipts(own, numbers=numbers, payer=candidate.payer))
        elif _may_be_paid(candidate, method):
            unpaid.append(candidate)
    return same[:_MAX_SHOWN], unpaid[:_MAX_SHOWN]


def is_same_way(first: str, second: str) -> bool:
    """Compare only cash with the rest: a chat calls a QRIS or link payment a transfer too."""
    return (first == ManualMethod.CASH) == (second == ManualMethod.CASH)


def _may_be_paid(candidate: Candidate, method: ManualMethod | None) -> bool:
    """Check a sale that is not paid. The ranking doubts those for cash, which no bank reports."""
    if candidate.entries or candidate.is_repeat:
        return False
    if candidate.proposal:
        expects_cash = candidate.proposal.expects_cash
    elif all(order.is_payable for order in candidate.orders):
        expects_cash = all(order.is_paid_at_hand_over for order in candidate.orders)
    else:
        return False
    return candidate.is_likely or (expects_cash and method in (None, ManualMethod.CASH))
