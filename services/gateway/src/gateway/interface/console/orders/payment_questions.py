"""The orders of which staff are asked whether they were paid, and the two answers."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.application.queries.order_queries import OrderOverviews, OrderQueries
from commerce_agent.application.services.payment_questions import PaymentQuestionService
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.work.kinds import PAYMENT_QUESTIONS
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import done
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.recording import (
    ReceiptFields,
    RecordForm,
    account_names,
    record_receipt,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import money_input
from gateway.interface.i18n.translations import _

router = console_router("/console/orders", Scope.ORDERS_READ)


class PaidForm(ReceiptFields):
    version: int


@router.get("/payment-questions")
async def questions_page(
    view: CurrentView, open_work: Service[SqlOpenWork], overviews: Service[OrderOverviews]
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    work = await open_work.list(view.tenant_id, PAYMENT_QUESTIONS)
    order_ids = [OrderId(item.id) for item in work.get(PAYMENT_QUESTIONS, ())]
    found = await overviews.get_many(view.tenant_id, order_ids)
    return await view.page(
        "console/orders/payment_questions.html",
        rows=[found[order_id] for order_id in order_ids],
        accounts=await account_names(view),
    )


@router.post("/{order_id:uuid}/payment-question/paid")
async def answer_paid(
    view: CurrentView,
    order_id: OrderId,
    form: Annotated[PaidForm, Form()],
    orders: Service[OrderQueries],
) -> Response:
    """Record the amount that the question named."""
    view.caller.require_may_collect(Right.TAKE_CASH)
    receipts = await receipts_of(view, order_id)
    order = await orders.get(view.tenant_id, order_id)
    expect_version(order.version, form.version)
    receipt = RecordForm(
        method=form.method,
        paid_into=form.paid_into,
        amount=money_input(order.due_now),
        receipts=len(receipts),
    )
    return await record_receipt(view, receipt, [order])


@router.post("/{order_id:uuid}/payment-question/unpaid")
async def answer_unpaid(
    view: CurrentView, order_id: OrderId, questions: Service[PaymentQuestionService]
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    await questions.answer_unpaid(view.tenant_id, order_id)
    return done(_("The order waits for payment as usual."))
