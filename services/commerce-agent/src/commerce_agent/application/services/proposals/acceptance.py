"""Staff's choices when they accept a proposal."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.proposals.payments import (
    answer_plan,
    choose_plan,
)
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.targets import NO_TARGET, PaymentTarget
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    ProposalRecorded,
    ProposalTotalChanged,
)
from commerce_agent.domain.services.proposals.payment_plans import PaymentUse
from commerce_agent.domain.services.proposals.plan_answers import CardAnswer
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Acceptance:
    """A member's acceptance of a proposal, with what they saw and chose."""

    actor: str
    authorize: Callable[[ProposalReview, ManualMethod | None], None]
    """Raises if they could not do the same by hand."""
    member_id: UserId | None = None
    expected_total: int | None = None
    distinct_from: Collection[UUID] = ()
    """The similar orders or receipts that they say are something else."""
    method: ManualMethod | None = None
    """For money whose chat does not name one. Without it, a purchase that may be paid is owed."""
    edited: AnyFurther | None = None
    """An expense, a refund or a day to pay as staff have corrected it."""
    paid_into: str | None = None
    notify: bool = False
    closes_proofs: bool = False
    """Also close the receipts that a payment quotes, which needs the right to check them."""
    terms: OtherTerms | None = None
    use: PaymentUse | None = None
    """``None`` for a payment's first plan."""
    answer: CardAnswer | None = None
    """``None`` leaves a rest due, and keeps a surplus for the customer."""
    amount: Money | None = None
    """A payment's amount, if staff correct the proposed one."""
    questions: bool = True
    """As in `ProposalReviews.of_chat`."""
    target: PaymentTarget | None = NO_TARGET
    """As `look_up` takes it."""
    corrects_stock: bool = False
    """As in `NewOrder`."""
    counts_held: bool = False
    """As in `ProposalReview`."""
    uses_held: bool = False
    """As in `NewOrder`."""

    def method_of(self, proposed: ProposedPayment) -> ManualMethod | None:
        """Return the chat's method. Staff who correct the amount may correct that too."""
        return self.method if self.amount else proposed.method or self.method


def as_chosen(review: ProposalReview, acceptance: Acceptance) -> ProposalReview:
    """Apply what staff chose. Raises `ProposalTotalChanged`, `AnswerNotOffered`."""
    content = review.proposal.content
    if isinstance(content, ProposedPayment):
        if acceptance.terms is OtherTerms.CLAIMED:
            content = replace(content, pay_by=content.claimed_pay_by or content.pay_by)
        content = replace(content, method=acceptance.method_of(content))
        planned = choose_plan(review, content, acceptance.amount, acceptance.use)
        return answer_plan(planned, content, acceptance.answer)
    if acceptance.terms is None:
        return review
    if acceptance.terms not in review.on_terms:
        raise ProposalTotalChanged
    return review.on_terms[acceptance.terms]


def require_new(books: InBooks, acceptance: Acceptance) -> None:
    if books.is_recorded:
        raise ProposalRecorded
    if any(each.id not in acceptance.distinct_from for each in books.similar):
        raise PossibleDuplicate
