"""Routes for payments taken outside a provider: cash, bank transfer and static QRIS."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.application.services.orders.receipts import ReceiptService
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from gateway.crm.dependencies import Collector, CurrentCaller, PathTenant, Service, get_container
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.payments.recording import CurrentRecording
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import PageOf
from gateway.interface.schemas.orders import OrderResponse, chosen_notify
from gateway.interface.schemas.payments import PaymentResponse, PaymentReversal
from gateway.interface.schemas.receipts import (
    PaymentApplication,
    PaymentCorrection,
    PaymentRecord,
    SharedPaymentRecord,
    Waiver,
)
from shared.kernel.ids import TenantId

router = tenant_router("", tag="payments")

Recorder = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENTS_RECORD))]
Cashier = Annotated[TenantId, Depends(Collector(Right.TAKE_CASH))]


@router.post("/orders/{order_id}/record-payment", responses=errors(409))
async def record_payment(
    order_id: OrderId,
    body: PaymentRecord,
    tenant: Cashier,
    caller: CurrentCaller,
    receipts: Service[ReceiptService],
    recording: CurrentRecording,
) -> PaymentResponse:
    """Record a payment taken outside a provider. It pays the order and closes its payment link.

    Returns 409 `already_paid` for a paid order, 409 `nothing_to_pay` for a draft, cancelled or
    refunded order, 409 `out_of_stock` if the order expired and its items are gone, and 422
    `amount_too_low` or `amount_too_high` if the amount is not what is due. Send one of their
    `data.answers` as `answer`. Money that the shop keeps for the customer pays what is missing.
    Send an `Idempotency-Key` with `allow_partial` or `as_unapplied`, or a retry books
    the money again.

    A `fee` can be at most half of the amount plus the fee. A waiting proof counts as approved,
    unless the money settles a cash or COD order, or is cash that is a part, a balance or unapplied.
    An amount that a bank line confirmed for this order in the last week returns `already_paid`,
    unless the bank has a second line of it.

    For a COD parcel, more than its courier still holds returns 422 `payout_too_high`. Use
    `…/courier-payouts` if a payout has left money over. A `fee` on a booked parcel returns 422
    `fee_unclear` without `fee_includes_shipping`.
    """
    if not body.method.is_taken_at_counter or body.paid_into or body.fee or body.honour_voucher:
        caller.require(Scope.PAYMENTS_RECORD)
    new = await recording.new_receipt(tenant, {order_id: None}, body.method, body.amount.money())
    [payment] = await receipts.record(new, actor=caller.name, **body.options())
    return PaymentResponse.of(payment)


@router.post("/orders/{order_id}/reverse-payment", responses=errors(409))
async def reverse_recorded_payment(
    order_id: OrderId,
    body: PaymentReversal,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
) -> PaymentResponse:
    """Reverse a payment that was recorded by mistake.

    Every order that it paid waits for payment again. Returns 409 `nothing_to_reverse` if the order
    has no recorded payment or some of it has been refunded, and 409 `several_payments` if it has
    more than one and `payment_id` is missing.
    """
    payment = await get_container(request).manual_payments.reverse(
        tenant,
        order_id,
        reason=body.reason,
        actor=caller.name,
        payment_id=body.payment_id,
        notify=chosen_notify(body),
    )
    return PaymentResponse.of(payment)


@router.post("/orders/{order_id}/waive", responses=errors(409))
async def waive_rest(
    order_id: OrderId,
    body: Waiver,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
    responses: Responses,
) -> OrderResponse:
    """Give up the rest of a part-paid or sent order, which makes it paid.

    Returns 409 `cannot_waive` if nothing has been paid or sent, or a payment proof is waiting.
    """
    order = await get_container(request).manual_payments.waive(
        tenant, order_id, reason=body.reason, actor=caller.name
    )
    return await responses.one(order)


@router.post("/payments/record", responses=errors(409))
async def record_shared_payment(
    body: SharedPaymentRecord,
    tenant: Recorder,
    caller: CurrentCaller,
    receipts: Service[ReceiptService],
    recording: CurrentRecording,
) -> PageOf[PaymentResponse]:
    """Record one transfer or courier's remittance for several orders.

    Returns one payment for each customer. If any order cannot be paid, nothing is booked, and the
    error is that of recording a payment on it.

    With `allow_partial` the last order gets less. A fee is shared in proportion. A remittance for
    several customers cannot be overpaid.
    """
    new = await recording.new_receipt(tenant, body.claims(), body.method, body.amount.money())
    recorded = await receipts.record(new, actor=caller.name, **body.options())
    return PageOf(data=[PaymentResponse.of(each) for each in recorded], next_cursor=None)


@router.post("/payments/{payment_id}/apply", responses=errors(409))
async def apply_payment(
    payment_id: PaymentId,
    body: PaymentApplication,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
) -> PaymentResponse:
    """Pay an order, in full or in part, with a payment's unapplied money.

    Returns 409 `cannot_apply` if it has none or the order is another customer's, and 422
    `bad_application` or `amount_too_high` if the amount is more than is unapplied or due.
    """
    payment = await get_container(request).manual_payments.apply(
        tenant,
        payment_id,
        body.order_id,
        amount=body.amount.money() if body.amount else None,
        honour_voucher=body.honour_voucher,
        actor=caller.name,
    )
    return PaymentResponse.of(payment)


@router.post("/payments/{payment_id}/correct", responses=errors(409))
async def correct_payment(
    payment_id: PaymentId,
    body: PaymentCorrection,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
) -> PaymentResponse:
    """Correct a recorded payment's method, account, date or amount, and return its replacement.

    The payment is reversed and entered again today. Its orders keep their status, and the customer
    is not told. Its refunds move to the replacement. Returns 409 `cannot_correct` for a provider's
    or reversed payment, and 422 `not_near` for an amount that `accept_near` would not take.
    """
    amount = body.amount.money() if body.amount else None
    payment = await get_container(request).manual_payments.correct(
        tenant, payment_id, actor=caller.name, amount=amount, **body.model_dump(exclude={"amount"})
    )
    return PaymentResponse.of(payment)
