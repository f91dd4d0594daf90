"""The answers to an order's decisions, and the list of the question "was it paid?"."""

from typing import Annotated, TypedDict

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.orders.decisions import Answer, Decision
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.text import BadText
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderOverviews
from commerce_agent.infrastructure.persistence.work.kinds.money import PAYMENT_QUESTIONS
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, done, errors_on
from gateway.interface.console.orders.corrections import ReviewedForm, approve_request
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.recording import RecordForm, account_names, record_receipt
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import money_input
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import NotFound

router = console_router("/console/orders", Scope.ORDERS_READ)


class AnswerForm(ReviewedForm):
    method: ManualMethod | None = None
    paid_into: str = Field(default="", max_length=limits.NAME)


class _Seen(TypedDict):
    actor: str
    expected_version: int


@router.get("/payment-questions")
async def questions_page(view: CurrentView) -> Response:
    view.caller.require_may_decide(Decision.PAYMENT_QUESTION)
    work = await view.helpdesk.open_work.list(view.tenant_id, PAYMENT_QUESTIONS)
    order_ids = [OrderId(item.id) for item in work.get(PAYMENT_QUESTIONS, ())]
    found = await view.services.order_overviews.get_many(view.tenant_id, order_ids)
    return await view.page(
        "console/orders/payment_questions.html",
        decision=Decision.PAYMENT_QUESTION,
        rows=[found[order_id] for order_id in order_ids],
        accounts=await account_names(view),
    )


@router.post("/{order_id:uuid}/decisions/{decision}/{answer}")
async def decide(
    view: CurrentView,
    order_id: OrderId,
    decision: Decision,
    answer: Answer,
    form: Annotated[AnswerForm, Form()],
) -> Response:
    """Pass an answer to its use case."""
    caller = view.caller
    caller.require_may_decide(decision)
    tenant_id = view.tenant_id
    seen = _Seen(actor=caller.name, expected_version=form.version)

    match decision, answer:
        case Decision.DEAL, Answer.APPROVE:
            await view.services.deals.approve(
                tenant_id, order_id, check=caller.require_may_approve, **seen
            )
            return done(_("Deal approved."))
        case Decision.DEAL, Answer.DECLINE:
            await view.services.deals.decline(tenant_id, order_id, **seen)
            return done(_("Deal declined."))
        case Decision.APPROVAL, Answer.APPROVE:
            await view.services.order_approvals.approve(
                tenant_id, order_id, check=caller.require_may_approve, **seen
            )
            return done(_("Order accepted. The customer gets the confirmation."))
        case Decision.APPROVAL, Answer.DECLINE:
            await view.services.order_approvals.decline(tenant_id, order_id, **seen)
            return done(_("Order declined. The customer is told."))
        case Decision.CORRECTION, Answer.APPROVE:
            return await approve_request(view, order_id, form)
        case Decision.CORRECTION | Decision.CANCELLATION, Answer.DECLINE:
            with errors_on("reason", BadText):
                await view.services.correction_requests.decline(
                    tenant_id, order_id, reason=form.reason, **seen
                )
            return done(_("The request is declined."))
        case Decision.PAYMENT_QUESTION, Answer.APPROVE:
            return await _record_paid(view, view.services.order_overviews, order_id, form)
        case Decision.PAYMENT_QUESTION, Answer.DECLINE:
            await view.services.payment_questions.answer_unpaid(tenant_id, order_id)
            return done(_("The order waits for payment as usual."))
    raise NotFound


async def _record_paid(
    view: View, overviews: SqlOrderOverviews, order_id: OrderId, form: AnswerForm
) -> Response:
    """Record the amount that the question named."""
    if form.method is None:
        raise FieldError("method", _("Fill in this field."))
    receipts = await receipts_of(view, order_id)
    overview = await overviews.get(view.tenant_id, order_id)
    order = overview.order
    expect_version(order.version, form.version)
    receipt = RecordForm(
        method=form.method,
        paid_into=form.paid_into,
        amount=money_input(overview.to_pay.due_now),
        receipts=len(receipts),
    )
    return await record_receipt(view, receipt, [order])
