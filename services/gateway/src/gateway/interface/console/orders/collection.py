"""Money that staff collect themselves: checking proofs, and completing cash and COD orders."""

from typing import Annotated, Final

from fastapi import Form
from pydantic import Field, NaiveDatetime
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.payment_checks import likely_total
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.domain.entities.payments.proof import (
    ProofStatus,
    WrongOrderForProof,
)
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.payments.debts import outstanding_of
from commerce_agent.domain.services.payments.deposits import deposit_shares
from commerce_agent.domain.services.payments.proof_matching import due_by_transfer
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.text import BadText
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.orders.actions import CancelForm, order_dialog
from gateway.interface.console.orders.proof_lines import find_proof_lines
from gateway.interface.console.orders.recording import account_names, other_debts
from gateway.interface.console.pricing.fields import parse_positive
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView
from gateway.interface.controllers.crm.payments.collection_controller import get_payment_proof_file
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.money import Money

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_READ)
files_router = console_router("/console/payments/proofs")
_MAX_ORDERS: Final = 10


_APPROVAL_ERRORS: Final = (
    AlreadyPaid,
    AmountTooHigh,
    AmountTooLow,
    BadReceipt,
    NothingToPay,
    OutOfStock,
    VoucherRefused,
)


class ApproveForm(FormModel):
    amount: str | None = Field(default=None, max_length=limits.AMOUNT)
    paid_at: NaiveDatetime | None = None
    paid_into: str = Field(default="", max_length=limits.NAME)
    allow_partial: bool = False
    allow_overpayment: bool = False
    pays_debts: bool = False
    as_unapplied: bool = False
    honour_voucher: bool = False


class AssignForm(FormModel):
    orders: list[OrderId] = Field(default=[], max_length=limits.PAID_ORDERS)


class RejectForm(FormModel):
    reason: str = Field(max_length=limits.REASON)


@files_router.get("/{proof_id:uuid}/file")
async def download_proof(view: CurrentView, proof_id: MessageId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    return await get_payment_proof_file(proof_id, view.tenant_id, view.request)


@files_router.get("/{proof_id:uuid}/assign")
async def assign_dialog(
    view: CurrentView,
    proof_id: MessageId,
    payment_proofs: Service[PaymentProofService],
    order_queries: Service[OrderQueries],
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    proof = await payment_proofs.get_unmatched(view.tenant_id, proof_id)
    page = await order_queries.list(
        view.tenant_id, customer_id=proof.customer_id, limit=_MAX_ORDERS
    )
    placed = [order for order in page.data if order.number]
    placed.sort(key=lambda order: not order.is_payable)
    return view.fragment("console/payments/assign_proof.html", proof=proof, orders=placed)


@files_router.post("/{proof_id:uuid}/assign")
async def assign(
    view: CurrentView,
    proof_id: MessageId,
    form: Annotated[AssignForm, Form()],
    payment_proofs: Service[PaymentProofService],
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    with errors_on("orders", WrongOrderForProof):
        await payment_proofs.assign(view.tenant_id, proof_id, form.orders)
    return done(_("The proof is on the order. Check the payment next."))


@files_router.get("/{proof_id:uuid}/dismiss")
async def dismiss_unmatched_dialog(
    view: CurrentView, proof_id: MessageId, payment_proofs: Service[PaymentProofService]
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    proof = await payment_proofs.get_unmatched(view.tenant_id, proof_id)
    return view.fragment("console/payments/dismiss_proof.html", proof=proof)


@files_router.post("/{proof_id:uuid}/dismiss")
async def dismiss_unmatched(
    view: CurrentView, proof_id: MessageId, payment_proofs: Service[PaymentProofService]
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    await payment_proofs.dismiss_unmatched(view.tenant_id, proof_id, actor=view.caller.name)
    return done(_("The file is no longer waiting to be checked."))


@router.get("/approve-proof")
async def approve_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    order = await view.order_queries.get(view.tenant_id, order_id)
    proofs = await view.payment_checks.of_order(view.tenant_id, order_id)
    waiting = [each for each in proofs if each.proof.status is ProofStatus.WAITING]
    row = waiting[-1] if waiting else None
    debts = await other_debts(view, [order])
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
        accounts=await account_names(view),
        row=row,
        waiting=waiting,
        other_debts=outstanding_of(debts) if debts else None,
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
    if form.honour_voucher:
        view.require(Scope.PAYMENTS_RECORD)
    order = await view.order_queries.get(view.tenant_id, order_id)
    amount = None
    if form.amount is not None:
        amount = Money(parse_positive("amount", form.amount, order.currency), order.currency)
    covers_deposit = amount is not None and deposit_shares([order], amount.amount) is not None
    debts = await other_debts(view, [order])
    try:
        await view.payment_proofs.approve(
            view.tenant_id,
            order_id,
            actor=view.caller.name,
            amount=amount,
            accept_near=not form.allow_overpayment,
            accept_earlier=not form.allow_overpayment,
            allow_partial=form.allow_partial or covers_deposit,
            other_debts=[debt.id for debt in debts if form.pays_debts],
            allow_overpayment=form.allow_overpayment,
            as_unapplied=form.as_unapplied,
            honour_voucher=form.honour_voucher,
            paid_at=form.paid_at and form.paid_at.replace(tzinfo=view.zone),
            paid_into=form.paid_into or None,
        )
    except _APPROVAL_ERRORS as error:
        raise _approval_error(error, offers_debts=bool(debts) and not form.pays_debts) from error
    return done(_("The payment is recorded."), go_to=after_step(view))


def _approval_error(error: DomainError, *, offers_debts: bool) -> FieldError:
    """Explain a refused approval, beside the choice that books the money anyway."""
    keep = _("Tick “Keep it as the customer's money” to refund it or use it for another order.")
    match error:
        case AmountTooLow():
            message = _("This is less than is due. Correct it, or tick “It is a part payment”.")
            return FieldError("allow_partial", message)
        case AmountTooHigh() if offers_debts:
            message = _(
                "This is more than is due. Correct it, or use the rest for the other debts."
            )
            return FieldError("pays_debts", message)
        case AmountTooHigh():
            message = _("This is more than is due. Correct it, or tick “They paid too much”.")
            return FieldError("allow_overpayment", message)
        case BadReceipt():
            return FieldError(str(error.data["field"]), error_message(error))
        case OutOfStock():
            cause = _("This order expired and its items have sold out. Add stock, then try again.")
            return FieldError("as_unapplied", f"{cause} {keep}")
    return FieldError("as_unapplied", f"{error_message(error)} {keep}")


@router.get("/dismiss-proof")
async def dismiss_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    return await order_dialog(view, "dismiss_proof", order_id)


@router.post("/dismiss-proof")
async def dismiss(
    view: CurrentView, order_id: OrderId, payment_proofs: Service[PaymentProofService]
) -> Response:
    view.caller.require_may_collect(Right.CHECK_PROOFS)
    await payment_proofs.dismiss(view.tenant_id, order_id, actor=view.caller.name)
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
        await view.payment_proofs.reject(
            view.tenant_id, order_id, reason=form.reason, actor=view.caller.name
        )
    return done(_("The proof is rejected."))


@router.get("/hand-over")
async def hand_over_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    return await order_dialog(view, "hand_over", order_id)


@router.post("/hand-over")
async def hand_over(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    await view.cash_orders.hand_over(view.tenant_id, order_id, actor=view.caller.name)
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
        await view.cash_orders.take_back(
            view.tenant_id,
            order_id,
            actor=view.caller.name,
            reason=form.reason,
            notify=form.notify,
            keep_deposit=form.keep_deposit,
            restock=form.restock,
        )
    if not form.restock:
        return done(_("The order is cancelled, and its items count as lost."))
    return done(_("The items are back in stock."))
