"""Routes for payment links, payments, refunds and reconciliations."""

from contextlib import suppress
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentId, RefundId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from gateway.crm.dependencies import CallerTenant, CurrentCaller, Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.currency import REQUEST_CURRENCY
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from gateway.interface.schemas.payments import (
    PaymentResponse,
    ReconciliationResponse,
    Refund,
    RefundReversal,
)
from shared.kernel import limits
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm", tags=["payments"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.ORDERS_WRITE))]


@router.post("/orders/{order_id}/payment", responses=errors(409, 503))
async def start_payment(
    order_id: OrderId, tenant: Writer, payments: Service[PaymentService]
) -> PaymentResponse:
    """Create a payment link for an order, or return its open one.

    The link closes at least two minutes before the order's reservation ends. Its reference, such as
    `KB-2611-0042-7XKQ-A`, is the order's number, four random characters and the attempt.

    Returns 409 `nothing_to_pay` if the order is not awaiting payment, 409 `no_payment_account` if
    the shop has no account to use, 409 `payment_too_late` if the reservation is about to expire,
    and 503 `payment_provider_unavailable` if the provider cannot be reached.
    """
    return PaymentResponse.of(await payments.start(tenant, order_id))


@router.post("/orders/{order_id}/refund", responses=errors(409, 503))
async def refund_order(
    order_id: OrderId,
    body: Refund,
    tenant: Writer,
    payments: Service[PaymentService],
    caller: CurrentCaller,
    orders: Service[OrderService],
) -> PaymentResponse:
    """Refund an order's money in full or in part, from as many of its payments as it takes.

    Returns the first of those payments. A paid order becomes `refunded` once none of its money is
    left, or nothing is left to send. Returns 409 `not_paid` if no money came for the order, and
    otherwise the same errors as refunding a payment. A delivered COD order can be refunded while
    its courier holds the money.
    """
    caller.require_right(Right.REFUND)
    if body.items:
        body.cap_items(await orders.get(tenant, order_id))
    request = RefundRequest(actor=caller.name, **body.terms())
    return PaymentResponse.of(await payments.refund_order(tenant, order_id, request))


@router.get("/payments")
async def list_payments(
    tenant: Reader,
    payments: Service[SqlPaymentQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    order_id: OrderId | None = None,
    status: PaymentStatus | None = None,
    reference: Annotated[str | None, Query(max_length=limits.PAYMENT_REFERENCE)] = None,
    unapplied: Annotated[
        bool, Query(description="Only payments with money that is not applied to an order.")
    ] = False,
    customer_id: CustomerId | None = None,
) -> PageOf[PaymentResponse]:
    """List payments, newest first. An order's include those of other orders that paid it."""
    page = await payments.list(
        tenant,
        limit=limit,
        cursor=cursor,
        order_id=order_id,
        status=status,
        reference=reference,
        unapplied=unapplied,
        customer_id=customer_id,
    )
    return page_of(page, PaymentResponse.of)


@router.get("/payments/{payment_id}")
async def get_payment(
    payment_id: PaymentId, tenant: Reader, payments: Service[SqlPaymentQueries]
) -> PaymentResponse:
    """Get a payment."""
    return PaymentResponse.of(await payments.get(tenant, payment_id))


async def _use_currency_of_payment(
    request: Request, tenant: Writer, payments: Service[SqlPaymentQueries]
) -> None:
    """Read the body's amount in the currency that was paid, which may not be the shop's."""
    with suppress(ValueError, NotFound):  # the route reports a bad id
        payment = await payments.get(tenant, PaymentId(UUID(request.path_params["payment_id"])))
        REQUEST_CURRENCY.set(payment.balance.currency)


@router.post(
    "/payments/{payment_id}/refund",
    responses=errors(409, 503),
    dependencies=[Depends(_use_currency_of_payment)],
)
async def refund_payment(
    payment_id: PaymentId,
    body: Refund,
    tenant: Writer,
    payments: Service[PaymentService],
    caller: CurrentCaller,
    orders: Service[OrderService],
    queries: Service[SqlPaymentQueries],
) -> PaymentResponse:
    """Refund a payment in full, by an amount or by items.

    Items are refunded at what the customer paid for them, with their share of discounts and tax.
    Returns 422 `bad_refund_items` for units that are not left to refund, and 422
    `nothing_to_restock` for `restock` with only a part of the order's amount.

    Returns 409 `refund_under_way` while another refund is pending, 422 `bad_refund` if the amount
    cannot be refunded, 422 `payment_refused` if the provider rejects it and 503
    `payment_provider_unavailable` if the provider cannot be reached. Returns 403 `right_missing`
    to an agent if the shop does not let agents refund.

    Returns 422 `virtual_account_refund` for a virtual account: send the money yourself and use
    `by_hand`. Returns 422 `bad_receipt` for `method` or `paid_from` if a provider pays all of it,
    and 409 `surplus_first` if another order's payment still holds unapplied money. Returns 409
    `return_under_way` for units of an open return.
    """
    caller.require_right(Right.REFUND)
    if body.items:
        payment = await queries.get(tenant, payment_id)
        body.cap_items(await orders.get(tenant, payment.order_id))
    refunded = await payments.refund(tenant, payment_id, actor=caller.name, **body.terms())
    return PaymentResponse.of(refunded)


@router.post("/payments/{payment_id}/refunds/{refund_id}/reverse", responses=errors(409))
async def reverse_refund(
    payment_id: PaymentId,
    refund_id: RefundId,
    body: RefundReversal,
    tenant: Writer,
    payments: Service[ManualPaymentService],
    caller: CurrentCaller,
) -> PaymentResponse:
    """Reverse one of a payment's `recorded_refunds`, with a new entry of today.

    The money, the order, its stock and its return are as before the refund. The customer is not
    told. Returns 409 `cannot_reverse_refund` with the cause if that is no longer possible, and 403
    `right_missing` to an agent if the shop does not let agents refund.

    It is refused if the restocked units were sold, a later refund ended the order, the order's fees
    have been refunded or used since, the customer was erased, a provider paid a part, or the
    payment is disputed or reversed. A refund that is not in `recorded_refunds` cannot be reversed.
    """
    caller.require_right(Right.REFUND)
    payment = await payments.reverse_refund(
        tenant, payment_id, refund_id, reason=body.reason, actor=caller.name
    )
    return PaymentResponse.of(payment)


@router.post("/payments/{payment_id}/check", responses=errors(409, 503))
async def check_payment(
    payment_id: PaymentId, tenant: Writer, payments: Service[PaymentService]
) -> PaymentResponse:
    """Fetch a payment's status from its provider now, and apply it."""
    return PaymentResponse.of(await payments.check(tenant, payment_id))


@router.get("/reconciliations")
async def list_reconciliations(
    tenant: Reader, payments: Service[SqlPaymentQueries], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[ReconciliationResponse]:
    """List the daily reconciliations of payments with the providers, newest first."""
    page = await payments.reconciliations(tenant, limit=limit, cursor=cursor)
    return page_of(page, ReconciliationResponse.model_validate)
