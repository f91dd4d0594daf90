"""Staff's choices when they accept a proposal."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.proposals.payments import (
    answer_plan,
    replan,
)
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.targets import PaymentTarget
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    ProposedMoney,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    ProposalRecorded,
    ProposalTotalChanged,
)
from commerce_agent.domain.services.proposals.plan_answers import CardAnswer
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """The answers to a proposal's questions. Each default leaves its question open."""

    confirmed: bool = False
    """It happened as proposed, although the chat or the books leave a doubt."""
    distinct_from: Collection[UUID] = ()
    """The similar records that are something else."""
    method: ManualMethod | None = None
    """For money whose chat does not name one. Without it, a purchase that may be paid is owed."""
    paid_into: str | None = None
    on_credit: bool = False
    """A purchase that may be paid is not."""
    terms: OtherTerms | None = None
    answer: CardAnswer | None = None
    """``None`` leaves a rest due, and keeps a surplus for the customer."""
    amount: Money | None = None
    """A payment's amount, if staff correct the proposed one."""
    target: PaymentTarget | None = None
    corrects_stock: bool = False
    """As in `NewOrder`."""
    uses_held: bool | None = None
    """As in `NewOrder`."""

    def method_of(self, proposed: ProposedMoney) -> ManualMethod | None:
        """Return the chat's method. Staff who correct the amount may correct that too."""
        if self.amount:
            return self.method or proposed.method
        return proposed.method or self.method


@dataclass(frozen=True, slots=True, kw_only=True)
class Acceptance(Choices):
    """A member's or a program's acceptance of a proposal, with what they saw and chose."""

    actor: str
    authorize: Callable[[ProposalReview, ManualMethod | None], None]
    """Raises if they could not do the same by hand."""
    member_id: UserId | None = None
    saw_card: bool = False
    """True for a card's button, whose tap answers the questions that the card showed."""
    expected_total: int | None = None
    edited: AnyFurther | None = None
    """An expense, a refund or a day to pay as staff have corrected it."""
    notify: bool = False
    closes_proofs: bool = False
    """Also close the receipts that a payment quotes, which needs the right to check them."""


def as_chosen(review: ProposalReview, acceptance: Acceptance) -> ProposalReview:
    """Apply what staff chose. Raises `ProposalTotalChanged`, `AnswerNotOffered`."""
    content = review.proposal.content
    if isinstance(content, ProposedPayment):
        if acceptance.terms is OtherTerms.CLAIMED:
            content = replace(content, pay_by=content.claimed_pay_by or content.pay_by)
        content = replace(content, method=acceptance.method_of(content))
        planned = replan(review, content, acceptance.amount)
        return answer_plan(planned, content, acceptance.answer)
    if acceptance.terms is None:
        return review.offered
    if acceptance.terms is OtherTerms.OWN:
        return review
    if acceptance.terms not in review.on_terms:
        raise ProposalTotalChanged
    return review.on_terms[acceptance.terms]


def require_new(books: InBooks, acceptance: Acceptance) -> None:
    if books.is_recorded:
        raise ProposalRecorded
    if any(key not in acceptance.distinct_from for key in books.similar_ids):
        raise PossibleDuplicate
