"""What has to be answered before a proposal is recorded, by a member or by a program."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import StrEnum
from typing import Any, Final, Literal, TypedDict

from commerce_agent.application.services.proposals.acceptance import Choices
from commerce_agent.application.services.proposals.orders import DifferenceKind
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposedExpense,
    ProposedMoney,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import PossibleDuplicate, ProposalAsks
from commerce_agent.domain.value_objects.payments import ManualMethod

type Way = tuple[ManualMethod | None, str]
"""How money moved, with its bank account if the shop has several."""


class QuestionKind(StrEnum):
    DUPLICATE = "duplicate"
    CLAIMED_MONEY = "claimed_money"
    CALLED_OFF = "called_off"
    UNSURE = "unsure"
    EXCEEDS_DEBT = "exceeds_debt"
    PARTIAL_REFUND = "partial_refund"
    TERMS = "terms"
    SHORTAGE = "shortage"
    HELD_MONEY = "held_money"
    METHOD = "method"
    TARGET = "target"
    DIFFERENCE = "difference"


_TEXTS: Final = {
    QuestionKind.DUPLICATE: "Something similar is recorded. Is it the same?",
    QuestionKind.CLAIMED_MONEY: "Staff have not written that this money came. Has it?",
    QuestionKind.CALLED_OFF: "Only the contact has taken this back. Does it still hold?",
    QuestionKind.UNSURE: "The chat does not prove this, or its amount. Is it right?",
    QuestionKind.EXCEEDS_DEBT: "This is more than the shop owes the supplier. Is it new?",
    QuestionKind.PARTIAL_REFUND: "The shop keeps the order's other money. Is that right?",
    QuestionKind.TERMS: "The chat and the prices allow several terms. Which hold?",
    QuestionKind.SHORTAGE: "The stock shows too little. Does the shop have the goods?",
    QuestionKind.HELD_MONEY: "The shop holds money of this customer. Does that pay the order?",
    QuestionKind.METHOD: "How was it paid?",
    QuestionKind.TARGET: "What is this money for?",
    QuestionKind.DIFFERENCE: "This is not the amount that is due. What about the difference?",
}


class QuestionAnswer(TypedDict):
    """A request that answers a question: its route, and the fields to add to its body."""

    action: Literal["accept", "dismiss"]
    body: dict[str, Any]


class ProposalQuestion(TypedDict):
    kind: QuestionKind
    text: str
    answers: list[QuestionAnswer]


_UNANSWERED: Final = Choices()
_DISMISS: Final = QuestionAnswer(action="dismiss", body={})


def open_questions(
    review: ProposalReview, choices: Choices = _UNANSWERED
) -> list[ProposalQuestion]:
    """List the questions that the choices leave open. An answer can raise a further one."""
    content = review.proposal.content
    if review.books.is_recorded or isinstance(content, ProposedReply):
        return []
    questions = list(_about_duplicates(review, choices))
    if not choices.confirmed and (doubt := _find_doubt(review)):
        questions.append(_ask(doubt, _accept(confirmed=True), _DISMISS))
    if isinstance(content, ProposedOrder):
        questions += _about_order(review, content, choices)
    if isinstance(content, ProposedMoney):
        questions += _about_way(review, content, choices)
    if isinstance(content, ProposedPayment):
        questions += _about_payment(review, content, choices)
    return questions


def require_answers(review: ProposalReview, choices: Choices) -> None:
    """Raise `PossibleDuplicate` or `ProposalAsks`, with the questions that are open."""
    if questions := open_questions(review, choices):
        is_similar = questions[0]["kind"] is QuestionKind.DUPLICATE
        raise (PossibleDuplicate if is_similar else ProposalAsks)(questions=questions)


def ways_to_pay(proposed: ProposedMoney, accounts: Sequence[str]) -> list[Way]:
    """List how money may have moved.

    Without a method, a purchase is owed, and a refund goes the way that its money came.
    """
    no_method: Way = (None, "")
    if isinstance(proposed, ProposedPayment):
        return _ways(proposed.method, list(ManualMethod), accounts)
    if isinstance(proposed, ProposedRefund):
        return _ways(proposed.method, [], accounts) or [no_method]
    ways = _ways(proposed.method, [ManualMethod.CASH, ManualMethod.BANK_TRANSFER], accounts)
    if proposed.paid:
        return ways
    return [*ways, no_method] if proposed.may_be_paid else [no_method]


def _ways(
    said: ManualMethod | None, usual: Sequence[ManualMethod], accounts: Sequence[str]
) -> list[Way]:
    ways: list[Way] = []
    for method in [said] if said else usual:
        has_choice = method is ManualMethod.BANK_TRANSFER and len(accounts) > 1
        ways += [(method, account) for account in (accounts if has_choice else [""])]
    return ways


def _about_duplicates(review: ProposalReview, choices: Choices) -> Iterator[ProposalQuestion]:
    books = review.books
    if all(key in choices.distinct_from for key in books.similar_ids):
        return
    same_ids = books.similar_ids
    if isinstance(review.proposal.content, ProposedPayment):
        same_ids = [same.receipts[0].id for same in books.same]
    same = [QuestionAnswer(action="dismiss", body={"same_as": key}) for key in same_ids]
    yield _ask(QuestionKind.DUPLICATE, _accept(distinct_from=books.similar_ids), *same)


def _find_doubt(review: ProposalReview) -> QuestionKind | None:
    content = review.proposal.content
    assert not isinstance(content, ProposedReply)
    if content.is_called_off:
        return QuestionKind.CALLED_OFF
    match content:
        case ProposedOrder() if _is_unsure_sale(review, content):
            return QuestionKind.UNSURE
        case ProposedPayment(is_question=True):
            return QuestionKind.CLAIMED_MONEY
        case FurtherContent(is_unsure=True):
            return QuestionKind.UNSURE
        case ProposedExpense() if review.problem is None and review.books.exceeds_debt(content):
            return QuestionKind.EXCEEDS_DEBT
    return QuestionKind.PARTIAL_REFUND if review.kept_by_refund else None


def _is_unsure_sale(review: ProposalReview, proposed: ProposedOrder) -> bool:
    """Check for a doubt that no choice of terms can settle."""
    sums = (DifferenceKind.TOTAL, DifferenceKind.GOODS_TOTAL)
    has_other_sum = any(each.kind in sums for each in review.differences)
    lacks_stated = has_other_sum and OtherTerms.STATED not in review.on_terms
    lacks_claimed = proposed.claimed is not None and OtherTerms.CLAIMED not in review.on_terms
    lacks_answer = proposed.is_unconfirmed or proposed.may_be_greeting
    return lacks_answer or proposed.has_unclear_amount or lacks_stated or lacks_claimed


def _about_order(
    review: ProposalReview, proposed: ProposedOrder, choices: Choices
) -> Iterator[ProposalQuestion]:
    has_other_terms = any(other is not review.offered for other in review.on_terms.values())
    if has_other_terms and choices.terms is None:
        totals = {OtherTerms.OWN: review, **review.on_terms}
        answers = [
            _accept(terms=terms, expected_total=priced.total.amount)
            for terms, priced in totals.items()
            if priced.total is not None
        ]
        yield _ask(QuestionKind.TERMS, *answers)
    if review.shortages and not choices.corrects_stock:
        yield _ask(QuestionKind.SHORTAGE, _accept(corrects_stock=True), _DISMISS)
    if review.held.credit and not proposed.replaces and choices.uses_held is None:
        yield _ask(QuestionKind.HELD_MONEY, _accept(uses_held=True), _accept(uses_held=False))


def _about_way(
    review: ProposalReview, proposed: ProposedMoney, choices: Choices
) -> Iterator[ProposalQuestion]:
    chosen = replace(proposed, method=choices.method_of(proposed))
    ways = ways_to_pay(chosen, () if choices.paid_into else review.accounts)
    if choices.method:
        ways = [way for way in ways if way[0] is not None]
    is_owed = choices.on_credit and (None, "") in ways
    if len(ways) > 1 and not is_owed:
        yield _ask(QuestionKind.METHOD, *(_accept_way(*way) for way in ways))


def _accept_way(method: ManualMethod | None, account: str) -> QuestionAnswer:
    if method is None:
        return _accept(on_credit=True)
    return _accept(method=method, paid_into=account) if account else _accept(method=method)


def _about_payment(
    review: ProposalReview, proposed: ProposedPayment, choices: Choices
) -> Iterator[ProposalQuestion]:
    if proposed.claimed_pay_by and choices.terms is None:
        terms = (OtherTerms.OWN, OtherTerms.CLAIMED)
        yield _ask(QuestionKind.TERMS, *(_accept(terms=each) for each in terms))

    method = choices.method_of(proposed)
    difference = review.money_difference(replace(proposed, method=method))
    is_left_over = review.plan is not None and review.plan.surplus and difference is None
    has_other_use = review.books.candidates or proposed.is_outside_books or is_left_over
    if has_other_use and choices.target is None:
        yield _ask(QuestionKind.TARGET, *(_accept(target=each) for each in _targets(review)))
    # What is due depends on the target, and the answers on the method.
    elif method and difference and not difference.is_instalment and choices.answer is None:
        answers = sorted(difference.answers, key=lambda each: each is not difference.default)
        due = difference.due.amount
        yield _ask(QuestionKind.DIFFERENCE, *(_accept(answer=each, due=due) for each in answers))


def _targets(review: ProposalReview) -> Iterator[dict[str, Any]]:
    yield {}
    for candidate in review.books.candidates:
        if candidate.orders:
            yield {"order_ids": [order.id for order in candidate.orders]}
    if review.old_debt:
        yield {"old_debt": review.old_debt.amount}


def _ask(kind: QuestionKind, *answers: QuestionAnswer) -> ProposalQuestion:
    return ProposalQuestion(kind=kind, text=_TEXTS[kind], answers=list(answers))


def _accept(**body: Any) -> QuestionAnswer:
    return QuestionAnswer(action="accept", body=body)
