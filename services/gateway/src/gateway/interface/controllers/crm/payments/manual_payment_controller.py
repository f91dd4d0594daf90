"""Routes for payments taken outside a provider: cash, bank transfer and static QRIS."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import CurrentCaller, PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.payments import PaymentRecord, PaymentResponse, PaymentReversal
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/orders", tags=["payments"], route_class=ApiRoute
)

Recorder = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENTS_RECORD))]


@router.post("/{order_id}/record-payment", responses=errors(409))
async def record_payment(
    order_id: OrderId,
    body: PaymentRecord,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
) -> PaymentResponse:
    """Record a payment taken outside a provider. It pays the order and closes its payment link.

    Returns 409 `already_paid` for a repeated request, 409 `nothing_to_pay` for a draft, cancelled
    or refunded order, 409 `out_of_stock` if the order expired and its items are gone, and 422
    `amount_too_low` or `amount_too_high` if the amount is not the order's total.
    """
    payment = await get_container(request).manual_payments.record(
        tenant,
        order_id,
        method=body.method,
        amount=body.amount.money(),
        actor=caller.name,
        note=body.note,
        allow_overpayment=body.allow_overpayment,
    )
    return PaymentResponse.of(payment)


@router.post("/{order_id}/reverse-payment", responses=errors(409))
async def reverse_recorded_payment(
    order_id: OrderId,
    body: PaymentReversal,
    tenant: Recorder,
    caller: CurrentCaller,
    request: Request,
) -> PaymentResponse:
    """Reverse a payment that was recorded by mistake.

    An order that has not been shipped waits for payment again. Returns 409 `nothing_to_reverse` if
    the order has no recorded payment, or some of it has been refunded.
    """
    payment = await get_container(request).manual_payments.reverse(
        tenant, order_id, reason=body.reason, actor=caller.name
    )
    return PaymentResponse.of(payment)
