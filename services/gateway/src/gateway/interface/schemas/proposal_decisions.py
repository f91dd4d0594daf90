"""Request schemas for deciding a proposal."""

from dataclasses import fields, replace
from typing import Annotated, Any, Self
from uuid import UUID

from pydantic import AfterValidator, Field, model_validator

from commerce_agent.application.services.proposals.review import OtherTerms
from commerce_agent.application.services.proposals.targets import PaymentTarget
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    ProposalContent,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import BadProposalEdit
from commerce_agent.domain.services.payments.differences import Answer
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.interface.schemas.common import Moment, MoneyAmount, RequestBody, refuse
from gateway.interface.schemas.money import AmountInput, MoneyInput
from shared.kernel import limits


def _require_positive(money: MoneyAmount) -> MoneyAmount:
    if not money.amount:
        raise ValueError("must be more than zero")
    return money


_PositiveAmount = Annotated[AmountInput, AfterValidator(_require_positive)]
_MinorUnits = Annotated[int, Field(strict=True, ge=0, le=10**12), MoneyInput()]


class PaymentTargetBody(RequestBody):
    """What a payment is for. Without a field, it is booked as `review.plan` shows."""

    customer_id: UUID | None = Field(
        default=None, description="It pays this customer's debts, and the rest is kept for her."
    )
    order_ids: list[UUID] = Field(
        default=[], max_length=limits.PAID_ORDERS, description="Or these orders of one customer."
    )
    old_debt: _PositiveAmount | None = Field(
        default=None, description="A debt from before the books, to enter with the payment."
    )

    def to_target(self) -> PaymentTarget:
        old_debt = self.old_debt.money() if self.old_debt else None
        return self.build(PaymentTarget, order_ids=tuple(self.order_ids), old_debt=old_debt)


class ProposalEditBody(RequestBody):
    """Corrections of an expense, a refund or a payday. Fields that are left out stay."""

    goods: str = Field(default="", max_length=limits.PAYMENT_NOTE, description="An expense's.")
    category: ExpenseCategory = ExpenseCategory.STOCK_PURCHASE
    total: _PositiveAmount | None = Field(default=None, description="A new purchase's price.")
    paid: _PositiveAmount | None = Field(default=None, description="What the supplier got.")
    amount: _PositiveAmount | None = Field(default=None, description="A refund's.")
    cancels: bool = Field(default=False, description="The refund also cancels its order.")
    method: ManualMethod | None = None
    pay_by: Moment | None = None

    def apply(self, content: ProposalContent) -> AnyFurther:
        """Raises `BadProposalEdit`."""
        changes: dict[str, Any] = {
            name: value.money() if isinstance(value, MoneyAmount) else value
            for name, value in self.changes().items()
        }
        has_fields = changes.keys() <= {field.name for field in fields(content)}
        if not (isinstance(content, AnyFurther) and has_fields):
            raise BadProposalEdit(field="edit")
        edited = replace(content, **changes)
        if not (isinstance(edited, ProposedRefund) or edited.amount or edited.pay_by):
            raise BadProposalEdit(field="edit")
        return edited


class AcceptProposalBody(RequestBody):
    expected_total: _MinorUnits | None = Field(
        default=None, description="The `review.total` that was shown, in minor units."
    )
    notify: bool = Field(
        default=False,
        description="Send the customer the usual notifications, and how to pay an unpaid order.",
    )
    confirmed: bool = Field(
        default=False, description="Staff say that it happened as proposed, despite the doubt."
    )
    distinct_from: list[UUID] = Field(
        default=[], description="The `review.similar_ids` that are something else."
    )
    method: ManualMethod | None = Field(
        default=None, description="For money whose chat names none, or beside `amount`."
    )
    paid_into: str | None = Field(
        default=None, max_length=limits.NAME, description="A transfer's bank account."
    )
    on_credit: bool = Field(default=False, description="A purchase that may be paid is owed.")
    terms: OtherTerms | None = Field(
        default=None,
        description="Record it on the shop's `own` terms, as staff `stated` its total, as the"
        " customer `claimed`, or at the `current` prices instead of those of its message's time.",
    )
    corrects_stock: bool = Field(
        default=False, description="The shop has the goods, so a count that is too low is raised."
    )
    uses_held: bool | None = Field(
        default=None, description="Pay the order from the money that is held for its customer."
    )
    amount: _PositiveAmount | None = Field(
        default=None, description="A payment's amount, if the chat lacks it or has it wrong."
    )
    target: PaymentTargetBody | None = None
    answer: Answer | None = Field(
        default=None, description="What becomes of a payment's difference from what is due."
    )
    due: _MinorUnits | None = Field(
        default=None, description="What was due when `answer` was offered. A change is refused."
    )
    edit: ProposalEditBody | None = None

    @model_validator(mode="after")
    def _check_credit(self) -> Self:
        if self.on_credit and self.method:
            refuse("a purchase that is owed has no method", "on_credit")
        return self


class DismissProposalBody(RequestBody):
    same_as: UUID | None = Field(
        default=None, description="The one of `review.similar_ids` that stands for it."
    )
    target: PaymentTargetBody | None = Field(
        default=None, description="That of the `accept` whose question named `same_as`."
    )
    amount: _PositiveAmount | None = Field(default=None, description="That of the same `accept`.")


class ProposalSettingsBody(RequestBody):
    enabled: bool
