"""Response schemas for proposals."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Self
from uuid import UUID

from pydantic import Field

from commerce_agent.application.services.proposals.orders import DifferenceKind
from commerce_agent.application.services.proposals.questions import ProposalQuestion, open_questions
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    PaymentBasis,
    ProposalKind,
    ProposedExpense,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.proposals.payment_plans import PaymentPlan
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.proposals.queries import (
    QuotedMessage,
    UnreadFile,
)
from gateway.interface.schemas.common import (
    MoneyAmount,
    ResponseBody,
    from_attributes,
)
from gateway.interface.schemas.orders import LineResponse
from gateway.interface.schemas.proposal_sources import (
    ProposalSourceResponse,
    UnreadFileResponse,
)
from gateway.interface.schemas.units import PriceAmount, ShownUnit, UnitBody


class ProposedExpenseResponse(ResponseBody):
    """The shop's purchase from the chat's contact, or its payment for an earlier one."""

    goods: str
    category: ExpenseCategory
    total: MoneyAmount | None = Field(description="The price of a new purchase.")
    paid: MoneyAmount | None
    may_be_paid: bool = Field(description="The chat does not say whether it is.")


class ProposalLineResponse(LineResponse):
    label: str


class ProposalDifferenceResponse(ResponseBody):
    """An amount from the chat beside the one from the shop's own prices."""

    kind: DifferenceKind
    name: str
    said: PriceAmount
    computed: PriceAmount
    unit: ShownUnit = UnitBody()


class ProposalCandidateResponse(ResponseBody):
    """Another customer's unpaid orders, or her open proposal, that a payment may be for."""

    customer_id: UUID | None
    order_ids: list[UUID]
    proposal_id: UUID | None

    @classmethod
    def of(cls, candidate: Candidate) -> Self:
        return cls(
            customer_id=candidate.payer_id,
            order_ids=[order.id for order in candidate.orders],
            proposal_id=candidate.proposal.id if candidate.proposal else None,
        )


class PaymentPlanResponse(ResponseBody):
    order_ids: list[UUID] = Field(description="The orders that it pays, in turn.")
    rest: MoneyAmount | None = Field(description="What stays due on them.")
    surplus: MoneyAmount | None = Field(description="What stays the customer's.")

    @classmethod
    def of(cls, plan: PaymentPlan) -> Self:
        return from_attributes(cls, plan, order_ids=[order.id for order in plan.orders])


class ProposalReviewResponse(ResponseBody):
    """A preview of accepting the proposal now."""

    total: MoneyAmount | None
    lines: list[ProposalLineResponse]
    differences: list[ProposalDifferenceResponse]
    similar_ids: list[UUID] = Field(description="Recorded orders or payments that may be the same.")
    part_ids: list[UUID] = Field(description="The similar payments that are too small to be it.")
    candidates: list[ProposalCandidateResponse]
    obstacle: str | None = Field(description="The code of the error that accepting would return.")
    stated_total: MoneyAmount | None = Field(description="An order's total on the `stated` terms.")
    claimed_total: MoneyAmount | None = Field(description="Its total on the `claimed` terms.")
    current_total: MoneyAmount | None = Field(description="Its total at the `current` prices.")
    plan: PaymentPlanResponse | None = Field(description="How a payment is booked.")
    questions: list[ProposalQuestion] = Field(description="Accepting needs an answer to each.")
    warnings: list[str] = Field(description="The codes of what a card warns of, without asking.")
    sources: list[ProposalSourceResponse] = Field(description="Show these beside the amounts.")
    unread_files: list[UnreadFileResponse]

    @classmethod
    def of(
        cls,
        review: ProposalReview,
        quotes: Mapping[UUID, QuotedMessage],
        unread: Sequence[UnreadFile],
    ) -> Self:
        proposal = review.proposal
        offered = review.offered
        sources = [quotes[key] for key in proposal.source_ids if key in quotes]
        files = [file for file in unread if file.conversation_id == proposal.conversation_id]
        totals = {terms: other.total for terms, other in review.on_terms.items()}
        is_payment = proposal.content.kind is ProposalKind.PAYMENT
        return from_attributes(
            cls,
            review,
            total=offered.total,
            lines=list(offered.order.lines) if offered.order else [],
            similar_ids=review.books.similar_ids,
            part_ids=[each.id for each in review.books.parts] if is_payment else [],
            candidates=list(map(ProposalCandidateResponse.of, review.books.candidates)),
            obstacle=review.obstacle.code if review.obstacle else None,
            stated_total=totals.get(OtherTerms.STATED),
            claimed_total=totals.get(OtherTerms.CLAIMED),
            current_total=totals.get(OtherTerms.CURRENT),
            plan=review.plan and PaymentPlanResponse.of(review.plan),
            questions=open_questions(review),
            warnings=[warning.code for warning in review.warnings],
            sources=list(map(ProposalSourceResponse.of, sources)),
            unread_files=[from_attributes(UnreadFileResponse, file) for file in files],
        )


class ProposalResponse(ResponseBody):
    """Something to record or to send that the agent has read in a chat."""

    id: UUID = Field(description="An order that is made from it gets the same id.")
    conversation_id: UUID
    kind: ProposalKind
    status: ProposalStatus
    quoted_ids: list[UUID] = Field(description="The messages that it rests on.")
    text: str | None = Field(description="A reply's text.")
    order_id: UUID | None = Field(description="The recorded or proposed order that it concerns.")
    method: ManualMethod | None = Field(description="How its money moved, if the chat says.")
    basis: PaymentBasis | None = Field(description="Whose words a payment rests on.")
    pay_by: datetime | None = Field(description="The agreed day for what stays due.")
    claimed_pay_by: datetime | None = Field(description="That day on the `claimed` terms.")
    old_debt_total: MoneyAmount | None = Field(description="An old debt that it pays in part.")
    is_called_off: bool = Field(description="True if only the customer has taken it back.")
    is_unconfirmed: bool = Field(description="True for an order that the AI failed to place.")
    expense: ProposedExpenseResponse | None
    cancels: bool = Field(description="True for a refund that also cancels its order.")
    is_unsure: bool = Field(description="True for a further kind that staff should check.")
    recorded_as: UUID | None = Field(description="Its payment, or an order with another id.")
    review: ProposalReviewResponse | None = Field(description="Null once it is closed.")
    created_at: datetime
    decided_at: datetime | None

    @classmethod
    def of(cls, proposal: Proposal, review: ProposalReviewResponse | None = None) -> Self:
        content = proposal.content
        payment = content if isinstance(content, ProposedPayment) else None
        expense = content if isinstance(content, ProposedExpense) else None
        return from_attributes(
            cls,
            proposal,
            expense=expense and from_attributes(ProposedExpenseResponse, expense),
            cancels=isinstance(content, ProposedRefund) and content.cancels,
            is_unsure=isinstance(content, FurtherContent) and content.is_unsure,
            kind=content.kind,
            text=content.text if isinstance(content, ProposedReply) else None,
            order_id=getattr(content, "order_id", None),
            method=getattr(content, "method", None),
            basis=payment.basis if payment else None,
            pay_by=None if isinstance(content, ProposedOrder) else getattr(content, "pay_by", None),
            claimed_pay_by=payment.claimed_pay_by if payment else None,
            old_debt_total=payment.old_debt_total if payment else None,
            is_called_off=not isinstance(content, ProposedReply) and content.is_called_off,
            is_unconfirmed=isinstance(content, ProposedOrder) and content.is_unconfirmed,
            review=review,
        )
