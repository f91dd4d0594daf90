"""Checks a proposed expense, refund or day to pay against its chat and the earlier proposals."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.evidence import (
    NothingNew,
    amounts_in,
    answers,
    as_number,
    of_customer,
    of_staff,
)
from commerce_agent.domain.services.proposals.transcript import Lines
from shared.kernel.money import Money


def weigh_expense(
    expense: ProposedExpense, quoted: Lines, transcript: Lines, *, owed: Collection[Money]
) -> ProposedExpense:
    """Make it a question unless staff took part, and either side has typed its amounts.

    A payment may also be of an amount that is ``owed``.
    """
    has_total = _is_typed(expense.total, transcript)
    has_paid = expense.paid in (expense.total, *owed) or _is_typed(expense.paid, transcript)
    return replace(expense, is_unsure=not (of_staff(quoted) and has_total and has_paid))


def weigh_refund(
    refund: ProposedRefund, quoted: Lines, transcript: Lines, *, paid: Money | None
) -> ProposedRefund:
    """Make it a question unless staff wrote it, and its amount is typed, ``paid`` or all."""
    is_stated = any(line.has_words for line in of_staff(quoted))
    if refund.amount is None:
        has_amount = refund.cancels or refund.order_id is None
    else:
        has_amount = refund.amount == paid or _is_typed(refund.amount, of_staff(transcript))
    return replace(refund, is_unsure=not (is_stated and has_amount))


def weigh_payday(payday: ProposedPayday, quoted: Lines, transcript: Lines) -> ProposedPayday:
    """Make it a question unless staff have answered the customer's words."""
    return replace(payday, is_unsure=not answers(of_customer(quoted), quoted, transcript))


def find_renewed(
    content: FurtherContent, quoted: Lines, earlier: Sequence[Proposal]
) -> Proposal | None:
    """Find the open proposal that this one renews. Raises `NothingNew` for a mere repetition."""
    for proposal in reversed(earlier):
        own = [line for line in quoted if line.id not in proposal.quoted_ids]
        if len(own) == len(quoted) or not _is_same(content, proposal, has_own_lines=bool(own)):
            continue
        has_news = any(line.written_at > proposal.created_at for line in quoted)
        if proposal.is_open and has_news:
            return proposal
        if proposal.status is not ProposalStatus.DISMISSED or not has_news:
            raise NothingNew(
                "It is in <books>. Give only what is new, with its own messages:"
                " a later payment has no total."
            )
    return None


def _is_same(new: FurtherContent, proposal: Proposal, *, has_own_lines: bool) -> bool:
    """Compare two proposals that share a message, which may tell of several things."""
    match new, proposal.content:
        case ProposedExpense(), ProposedExpense() as old:
            if new.total or not has_own_lines:
                return new.amount == old.amount or not (has_own_lines or proposal.is_open)
            return (None, new.paid, new.pay_by) == (old.total, old.paid, old.pay_by)
        case ProposedRefund(), ProposedRefund() as old:
            return new.order_id == old.order_id and (new.amount == old.amount or not has_own_lines)
        case ProposedPayday(), ProposedPayday() as old:
            return new.order_id == old.order_id and (proposal.is_open or new.pay_by == old.pay_by)
    return False


def _is_typed(amount: Money | None, lines: Lines) -> bool:
    typed = (line for line in lines if not line.is_spoken)
    return amount is None or as_number(amount) in amounts_in(typed)
