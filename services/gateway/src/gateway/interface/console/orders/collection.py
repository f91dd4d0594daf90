"""Money that staff collect themselves: checking proofs, and completing cash and COD orders."""

from collections.abc import Mapping
from typing import Annotated, Any, Final

from fastapi import Form
from pydantic import Field, NaiveDatetime
from starlette.responses import Response

from commerce_agent.application.queries.payment_checks import likely_total
from commerce_agent.domain.entities.payments.proof import (
    ProofStatus,
    WrongOrderForProof,
)
from commerce_agent.domain.services.payments.proof_matching import due_by_transfer, proof_method
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.orders.actions import CancelForm, order_dialog
from gateway.interface.console.orders.proof_lines import find_proof_lines
from gateway.interface.console.orders.recording import (
    Answers,
    RecordForm,
    account_names,
    record_receipt,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView
from gateway.interface.controllers.crm.payments.collection_controller import get_payment_proof_file
from gateway.interface.formatting.values import money_input
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_READ)
files_router = console_router("/console/payments/proofs")
_MAX_ORDERS: Final = 10


class ApproveForm(Answers):
    amount: str | None = Field(default=None, max_length=limits.AMOUNT)
    paid_at: NaiveDatetime | None = None
    paid_into: str = Field(default="", max_length=limits.NAME)
    as_unapplied: bool = False
    receipts: int | None = None


class AssignForm(FormModel):
    orders: list[OrderId] = Field(default=[], max_length=limits.PAID_ORDERS)


class RejectForm(FormModel):
    reason: str = Field(max_length=limits.REASON)


@files_router.get("/{proof_id:uuid}/file")
async def download_proof(view: CurrentView, proof_id: MessageId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    return await get_payment_proof_file(proof_id, view.tenant_id, view.request)


@files_router.get("/{proof_id:uuid}/assign")
async def assign_dialog(view: CurrentView, proof_id: MessageId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    proof = await view.services.payment_proofs.get_unmatched(view.tenant_id, proof_id)
    page = await view.services.order_queries.list(
        view.tenant_id, customer_id=proof.customer_id, limit=_MAX_ORDERS
    )
    placed = [order for order in page.data if order.number]
    placed.sort(key=lambda order: not order.is_payable)
    return view.fragment("console/payments/assign_proof.html", proof=proof, orders=placed)


@files_router.post("/{proof_id:uuid}/assign")
async def assign(
    view: CurrentView, proof_id: MessageId, form: Annotated[AssignForm, Form()]
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    with errors_on("orders", WrongOrderForProof):
        await view.services.payment_proofs.assign(view.tenant_id, proof_id, form.orders)
    return done(_("The proof is on the order. Check the payment next."))


@files_router.get("/{proof_id:uuid}/dismiss")
async def dismiss_unmatched_dialog(view: CurrentView, proof_id: MessageId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    proof = await view.services.payment_proofs.get_unmatched(view.tenant_id, proof_id)
    return view.fragment("console/payments/dismiss_proof.html", proof=proof)


@files_router.post("/{proof_id:uuid}/dismiss")
async def dismiss_unmatched(view: CurrentView, proof_id: MessageId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    await view.services.payment_proofs.dismiss_unmatched(
        view.tenant_id, proof_id, actor=view.caller.name
    )
    return done(_("The file is no longer waiting to be checked."))


@router.get("/approve-proof")
async def approve_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    overview = await view.services.order_overviews.get(view.tenant_id, order_id)
    order = overview.to_pay
    proofs = await view.services.payment_checks.of_order(view.tenant_id, order_id)
    waiting = [each for each in proofs if each.proof.status is ProofStatus.WAITING]
    row = waiting[-1] if waiting else None
    amount = likely_total(waiting, order)
    sent_at = row.likely_time(order) if row else None

    shared_with = list(row.also_sent_for) if row else []
    at_bank = await find_proof_lines(view, order, read_amount=amount, shared_with=shared_with)
    if at_bank.chosen is not None:
        amount = at_bank.chosen.money
        sent_at = at_bank.chosen.paid_at
    return view.fragment(
        "console/orders/dialogs/approve_proof.html",
        order=order,
        overview=overview,
        accounts=await account_names(view),
        row=row,
        waiting=waiting,
        at_bank=at_bank,
        amount=amount,
        due_by_transfer=due_by_transfer(order),
        sent_at=sent_at and f"{sent_at.astimezone(view.zone):%Y-%m-%dT%H:%M}",
    )


@router.post("/approve-proof")
async def approve(
    view: CurrentView, order_id: OrderId, form: Annotated[ApproveForm | None, Form()] = None
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    form = form or ApproveForm()
    overview = await view.services.order_overviews.get(view.tenant_id, order_id)
    order = overview.order

    async def record(
        claims: Mapping[OrderId, Money | None], *, method: ManualMethod, **more: Any
    ) -> None:
        debts = [key for key in claims if key != order_id]
        await view.services.payment_proofs.approve(
            view.tenant_id, order_id, other_debts=debts, **more
        )

    asked = overview.to_pay.due_now if order.due_now.amount else order.total
    receipt = RecordForm(
        method=proof_method(order),
        amount=money_input(asked) if form.amount is None else form.amount,
        **form.model_dump(exclude={"amount", "paid_at"}),
    )
    paid_at = form.paid_at and form.paid_at.replace(tzinfo=view.zone)
    return await record_receipt(
        view, receipt, [order], record=record, paid_at=paid_at, go_to=after_step(view)
    )


@router.get("/dismiss-proof")
async def dismiss_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    return await order_dialog(view, "dismiss_proof", order_id)


@router.post("/dismiss-proof")
async def dismiss(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    await view.services.payment_proofs.dismiss(view.tenant_id, order_id, actor=view.caller.name)
    return done(_("The file is no longer waiting to be checked."))


@router.get("/reject-proof")
async def reject_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    return await order_dialog(view, "reject_proof", order_id)


@router.post("/reject-proof")
async def reject(
    view: CurrentView, order_id: OrderId, form: Annotated[RejectForm, Form()]
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    with errors_on("reason", BadText):
        await view.services.payment_proofs.reject(
            view.tenant_id, order_id, reason=form.reason, actor=view.caller.name
        )
    return done(_("The proof is rejected."))


@router.get("/hand-over")
async def hand_over_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    overview = await view.services.order_overviews.get(view.tenant_id, order_id)
    return view.fragment("console/orders/dialogs/hand_over.html", overview=overview)


@router.post("/hand-over")
async def hand_over(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    await view.services.cash_orders.hand_over(
        view.tenant_id, order_id, actor=view.caller.name, uses_held=True
    )
    return done(_("The order is completed."))


class TakeBackForm(CancelForm):
    restock: bool = True


@router.get("/return")
async def return_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.ORDERS_WRITE)
    return await order_dialog(view, "return", order_id)


@router.post("/return")
async def take_back(
    view: CurrentView, order_id: OrderId, form: Annotated[TakeBackForm, Form()]
) -> Response:
    view.require(Scope.ORDERS_WRITE)
    if form.keep_deposit:
        view.require(Scope.PAYMENTS_RECORD)
    with errors_on("reason", BadText):
        await view.services.cash_orders.take_back(
            view.tenant_id, order_id, actor=view.caller.name, **dict(form)
        )
    if not form.restock:
        return done(_("The order is cancelled, and its items count as lost."))
    return done(_("The items are back in stock."))
