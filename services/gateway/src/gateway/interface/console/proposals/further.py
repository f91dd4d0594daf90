"""``/console/proposals/{id}/edit``: correcting a proposed expense, refund or day to pay."""

from dataclasses import replace
from datetime import date, datetime
from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.proposals.acceptance import Acceptance
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import ProposalNotFound, ProposalWaits
from commerce_agent.domain.value_objects.delivery import END_OF_DAY
from commerce_agent.domain.value_objects.ids import ProposalId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.application.services.conversations.proposal_rights import (
    require_may_accept,
    require_may_decide,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, parse_money
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/proposals/{proposal_id:uuid}/edit", Scope.CONVERSATIONS_WRITE)


class FurtherForm(FormModel):
    total: str = Field(default="", max_length=limits.AMOUNT)
    paid: str = Field(default="", max_length=limits.AMOUNT)
    way: str = Field(default="", max_length=limits.NAME)
    """A method, or the bank account of a transfer."""
    goods: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    category: ExpenseCategory = ExpenseCategory.STOCK_PURCHASE
    pay_by: date | None = None
    cancels: bool = False
    distinct_from: list[UUID] = []

    @property
    def account(self) -> str | None:
        return None if self.way in ("", *ManualMethod) else self.way

    @property
    def method(self) -> ManualMethod | None:
        if not self.way:
            return None
        return ManualMethod.CASH if self.way == ManualMethod.CASH else ManualMethod.BANK_TRANSFER


@router.get("")
async def edit_dialog(view: CurrentView, proposal_id: ProposalId) -> Response:
    review = await view.helpdesk.proposals.review(view.tenant_id, proposal_id)
    require_may_decide(view.caller, review.proposal)
    if not review.proposal.is_further:
        raise ProposalNotFound
    content = review.proposal.content
    has_moved = isinstance(content, ProposedRefund) or (
        isinstance(content, ProposedExpense) and content.paid
    )
    return await _dialog(view, review, way=getattr(content, "method", None) if has_moved else None)


async def _dialog(view: View, review: ProposalReview, *, way: str | None) -> Response:
    return view.fragment(
        "console/proposals/edit.html",
        review=review,
        chosen_way=way,
        categories=ExpenseCategory,
        accounts=await account_names(view),
    )


@router.post("")
async def record_edited(
    view: CurrentView, proposal_id: ProposalId, form: Annotated[FurtherForm, Form()]
) -> Response:
    proposals = view.helpdesk.proposals
    review = await proposals.review(view.tenant_id, proposal_id)
    require_may_decide(view.caller, review.proposal)
    if isinstance(review.problem, ProposalWaits):
        raise review.problem
    edited = _edited(view, review.proposal.content, form)
    review = await proposals.reviews.as_edited(review, edited)
    if any(key not in form.distinct_from for key in review.books.similar_ids):
        return await _dialog(view, review, way=form.way)
    acceptance = Acceptance(
        actor=view.caller.name,
        authorize=partial(require_may_accept, view.caller),
        saw_card=True,
        edited=edited,
        paid_into=form.account,
        distinct_from=form.distinct_from,
    )
    await proposals.accept(view.tenant_id, proposal_id, acceptance)
    return done(_("Recorded."))


def _edited(view: View, content: object, form: FurtherForm) -> AnyFurther:
    total = _amount(view, "total", form.total)
    paid = _amount(view, "paid", form.paid)
    pay_by = datetime.combine(form.pay_by, END_OF_DAY, view.zone) if form.pay_by else None
    match content:
        case ProposedExpense():
            if not (total or paid or pay_by):
                raise FieldError("total", _("Enter more than zero."))
            if paid and form.method is None:
                raise FieldError("way", _("Choose how you paid."))
            if form.method and not paid:
                raise FieldError("paid", _("Enter more than zero."))
            return replace(
                content,
                goods=form.goods,
                category=form.category,
                total=total,
                paid=paid,
                method=form.method,
                on_credit=True,
                pay_by=pay_by,
            )
        case ProposedRefund():
            if paid is None:
                raise FieldError("paid", _("Enter more than zero."))
            return replace(content, amount=paid, method=form.method, cancels=form.cancels)
        case ProposedPayday():
            if pay_by is None:
                raise FieldError("pay_by", _("Choose a day."))
            return replace(content, pay_by=pay_by)
    raise ProposalNotFound


def _amount(view: View, field: str, text: str) -> Money | None:
    money = parse_money(field, text, view.shop.currency) if text.strip() else None
    return money if money and money.amount else None
