"""Request and response schemas for proposals."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Annotated, Final, Self
from uuid import UUID

from pydantic import Field

from commerce_agent.application.services.proposals.orders import DifferenceKind
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.targets import PaymentTarget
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
from commerce_agent.domain.services.proposals.payment_plans import PaymentUse
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.proposals.queries import (
    QuotedMessage,
    UnreadFile,
)
from gateway.interface.schemas.common import (
    MoneyAmount,
    RequestBody,
    ResponseBody,
    from_attributes,
)
from gateway.interface.schemas.money import AmountInput, MoneyInput
from gateway.interface.schemas.orders import LineResponse
from gateway.interface.schemas.proposal_sources import (
    ProposalSourceResponse,
    UnreadFileResponse,
)
from gateway.interface.schemas.units import PriceAmount, ShownUnit, UnitBody
from shared.kernel import limits

QUESTIONS_HELP: Final = (
    "Include unsure payments, money for no known order and orders that the AI failed to place, and"
    " let a payment pay the customer's other debts and move their day to pay."
)
SHOP_WIDE_HELP: Final = (
    "Treat payments as the console does, which includes `questions`. Money without an order is"
    " compared with the whole shop's books. By default it is kept for its customer."
)
ALL_KINDS_HELP: Final = (
    "Take the kinds `expense`, `refund` and `payday`. This also sets `questions`."
)


class ProposedExpenseResponse(ResponseBody):
    """The shop's purchase from the chat's contact, or its payment for an earlier one."""

    goods: str
    category: ExpenseCategory
    total: MoneyAmount | None = Field(description="The price of a new purchase.")
    paid: MoneyAmount | None
    may_be_paid: bool = Field(
        description="The chat does not say. Accept it with a `method` if it is, or else it is owed."
    )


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


class ProposalReviewResponse(ResponseBody):
    """A preview of accepting the proposal now."""

    total: MoneyAmount | None
    lines: list[ProposalLineResponse]
    differences: list[ProposalDifferenceResponse]
    similar_ids: list[UUID] = Field(description="Recorded orders or payments that may be the same.")
    part_ids: list[UUID] = Field(description="The similar payments that are too small to be it.")
    candidates: list[ProposalCandidateResponse] = Field(description="Only with `shop_wide`.")
    obstacle: str | None = Field(description="The code of the error that accepting would return.")
    stated_total: MoneyAmount | None = Field(description="An order's total on the `stated` terms.")
    claimed_total: MoneyAmount | None = Field(description="Its total on the `claimed` terms.")
    current_total: MoneyAmount | None = Field(description="Its total at the `current` prices.")
    uses: list[PaymentUse] = Field(description="The ways to book a payment, the default first.")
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
        sources = [quotes[key] for key in proposal.source_ids if key in quotes]
        files = [file for file in unread if file.conversation_id == proposal.conversation_id]
        totals = {terms: other.total for terms, other in review.on_terms.items()}
        is_payment = proposal.content.kind is ProposalKind.PAYMENT
        return from_attributes(
            cls,
            review,
            lines=list(review.order.lines) if review.order else [],
            similar_ids=[each.id for each in review.books.similar],
            part_ids=[each.id for each in review.books.parts] if is_payment else [],
            candidates=list(map(ProposalCandidateResponse.of, review.books.candidates)),
            obstacle=review.obstacle.code if review.obstacle else None,
            stated_total=totals.get(OtherTerms.STATED),
            claimed_total=totals.get(OtherTerms.CLAIMED),
            current_total=totals.get(OtherTerms.CURRENT),
            uses=[plan.use for plan in review.plans],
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


class PaymentTargetBody(RequestBody):
    customer_id: UUID | None = Field(
        default=None, description="It pays this customer's debts, and the rest is kept for her."
    )
    order_ids: list[UUID] = Field(
        default=[], max_length=limits.PAID_ORDERS, description="Or these orders of one customer."
    )
    old_debt: AmountInput | None = Field(
        default=None, description="A debt from before the books, to enter with the payment."
    )

    def to_target(self) -> PaymentTarget:
        old_debt = self.old_debt.money() if self.old_debt else None
        return self.build(PaymentTarget, order_ids=tuple(self.order_ids), old_debt=old_debt)


class AcceptProposalBody(RequestBody):
    expected_total: Annotated[int, Field(strict=True, ge=0, le=10**12), MoneyInput()] | None = (
        Field(default=None, description="The `review.total` that was shown, in minor units.")
    )
    distinct_from: list[UUID] = Field(
        default=[], description="The `review.similar_ids` that are something else."
    )
    method: ManualMethod | None = Field(default=None, description="For a payment that has none.")
    paid_into: str | None = Field(
        default=None, max_length=limits.NAME, description="A transfer's bank account."
    )
    notify: bool = Field(
        default=False,
        description="Send the customer the usual notifications, and how to pay an unpaid order.",
    )
    terms: OtherTerms | None = Field(
        default=None,
        description="Record an order as staff `stated` its total, as the customer `claimed`, or at"
        " the `current` prices instead of those of its message's time.",
    )
    questions: bool = Field(default=False, description=QUESTIONS_HELP)
    use: PaymentUse | None = Field(default=None, description="One of `review.uses`.")
    shop_wide: bool = Field(default=False, description=SHOP_WIDE_HELP)
    all_kinds: bool = Field(default=False, description=ALL_KINDS_HELP)
    target: PaymentTargetBody | None = Field(
        default=None, description="What a payment is for, if not as in its chat. Sets `shop_wide`."
    )


class DismissProposalBody(RequestBody):
    same_as: UUID | None = Field(
        default=None, description="The one of `review.similar_ids` that stands for it."
    )
    questions: bool = Field(
        default=False, description="Keep an order's proposed payments as money for no known order."
    )
    shop_wide: bool = Field(
        default=False, description="`same_as` may be another customer's, but none of `part_ids`."
    )
    all_kinds: bool = Field(default=False, description=ALL_KINDS_HELP)


class ProposalSettingsBody(RequestBody):
    enabled: bool
