"""Routes for money that staff collect themselves: payment proofs, cash and COD."""

from collections.abc import Iterable
from datetime import datetime
from typing import Annotated, Unpack

from fastapi import Depends, Request, Response
from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.payment_checks import ProofOverview, UnmatchedOverview
from commerce_agent.application.services.orders.receipts import ReceiptService
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import ProofNotFound, ProofStatus
from commerce_agent.domain.services.payments.proof_matching import proof_method
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId
from gateway.crm.dependencies import Collector, CurrentCaller, PathTenant, Service, get_container
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.payments.recording import CurrentRecording
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_response
from gateway.interface.schemas import common
from gateway.interface.schemas.orders import OrderResponse, ParcelReturn, chosen_notify
from gateway.interface.schemas.receipts import ProofApproval
from gateway.wiring.container import Container
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.media.shop import ShopMedia


class ProofRejection(common.RequestBody):
    reason: str = Field(
        min_length=1, max_length=limits.REASON, description="The customer reads this."
    )


class PaymentProofResponse(common.ResponseBody):
    id: MessageId = Field(description="The id of the chat message that carried the file.")
    order_id: OrderId
    status: ProofStatus
    mimetype: str
    also_sent_for: list[OrderId] = Field(
        default=[], description="Other orders for which the same file was sent."
    )
    decided_by: str
    decided_at: datetime | None
    reason: str
    created_at: datetime
    read_amount: int | None = Field(
        default=None,
        description="What a model read, in minor units: unchecked, and the whole file's amount even"
        " if it is `also_sent_for` other orders.",
    )
    read_paid_at: datetime | None = Field(default=None, description="The time that it read.")

    @classmethod
    def of(cls, overview: ProofOverview) -> PaymentProofResponse:
        others = {"also_sent_for": list(overview.also_sent_for)}
        return cls.model_validate(overview.proof).model_copy(update=others)


class ProofAssignment(common.RequestBody):
    order_ids: list[OrderId] = Field(min_length=1, max_length=limits.PAID_ORDERS)


class UnmatchedProofResponse(common.ResponseBody):
    id: MessageId = Field(description="The id of the chat message that carried the file.")
    customer_id: CustomerId
    basket_id: OrderId | None = Field(
        description="The draft order that it was sent for, which gets it when it is confirmed."
    )
    mimetype: str
    also_sent_for: list[OrderId] = Field(
        default=[], description="Orders for which the same file was sent."
    )
    is_test: bool
    created_at: datetime
    read_amount: int | None = Field(description="What a model read, in minor units: unchecked.")
    read_paid_at: datetime | None = Field(description="The time that it read.")

    @classmethod
    def of(cls, overview: UnmatchedOverview) -> UnmatchedProofResponse:
        others = {"also_sent_for": list(overview.also_sent_for)}
        return cls.model_validate(overview.proof).model_copy(update=others)


router = tenant_router("", tag="payments")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]
Checker = Annotated[TenantId, Depends(Collector(Right.CHECK_PROOFS))]
Cashier = Annotated[TenantId, Depends(Collector(Right.TAKE_CASH))]


@router.get("/payment-proofs")
async def list_waiting_payment_proofs(
    tenant: Reader,
    request: Request,
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
    include_tests: common.IncludeTests = False,
) -> common.PageOf[PaymentProofResponse]:
    """List the proofs that wait for staff, oldest first."""
    page = await get_container(request).payment_checks.queue(
        tenant, limit=limit, cursor=cursor, include_tests=include_tests
    )
    return common.page_of(page, PaymentProofResponse.of)


@router.get(
    "/payment-proofs/{message_id}/file",
    response_class=Response,
    responses={200: {"content": {"*/*": {}}}},
)
async def get_payment_proof_file(
    message_id: MessageId, tenant: Checker, request: Request
) -> Response:
    """Download a proof's photo or PDF."""
    return await proof_file(get_container(request), tenant, message_id)


@router.get("/unmatched-proofs")
async def list_unmatched_payment_proofs(
    tenant: Reader, request: Request, limit: common.Limit = 50, cursor: common.Cursor = None
) -> common.PageOf[UnmatchedProofResponse]:
    """List the waiting proofs that are on no order, oldest first."""
    page = await get_container(request).payment_checks.unmatched(tenant, limit=limit, cursor=cursor)
    return common.page_of(page, UnmatchedProofResponse.of)


@router.post("/unmatched-proofs/{message_id}/assign", status_code=204, responses=errors(409))
async def assign_unmatched_payment_proof(
    message_id: MessageId, body: ProofAssignment, tenant: Checker, request: Request
) -> None:
    """Put a proof on orders of its customer, where it waits to be approved or rejected.

    Returns 409 `proof_not_unmatched` for a repeated request, and 422 `wrong_order_for_proof` for a
    draft or another customer's order.
    """
    await get_container(request).payment_proofs.assign(tenant, message_id, body.order_ids)


@router.post("/unmatched-proofs/{message_id}/dismiss", status_code=204, responses=errors(409))
async def dismiss_unmatched_payment_proof(
    message_id: MessageId, tenant: Checker, caller: CurrentCaller, request: Request
) -> None:
    """Close a proof that is on no order. The customer is not told.

    Returns 409 `proof_not_unmatched` for a repeated request.
    """
    proofs = get_container(request).payment_proofs
    await proofs.dismiss_unmatched(tenant, message_id, actor=caller.name)


@router.get("/orders/{order_id}/payment-proofs")
async def list_order_payment_proofs(
    order_id: OrderId, tenant: Reader, orders: Service[OrderQueries], request: Request
) -> common.PageOf[PaymentProofResponse]:
    """List all proofs of an order, oldest first."""
    await orders.get(tenant, order_id)
    proofs = await get_container(request).payment_checks.of_order(tenant, order_id)
    return common.PageOf(data=[PaymentProofResponse.of(each) for each in proofs])


@router.post("/orders/{order_id}/approve-proof", responses=errors(409))
async def approve_payment_proof(
    order_id: OrderId,
    tenant: Checker,
    caller: CurrentCaller,
    proofs: Service[PaymentProofService],
    receipts: Service[ReceiptService],
    recording: CurrentRecording,
    responses: Responses,
    body: ProofApproval | None = None,
) -> OrderResponse:
    """Accept an order's waiting proofs, and record the money that arrived.

    Returns 409 `no_proof_waiting` for a repeated request, and otherwise the errors of recording a
    payment. Use `as_unapplied` for an order that is paid, cancelled or sold out.
    """
    body = body or ProofApproval()
    if body.honour_voucher:
        caller.require(Scope.PAYMENTS_RECORD)
    overview = await recording.overviews.get(tenant, order_id)
    order = overview.order
    asked = overview.to_pay.due_now if order.due_now.amount else order.total
    amount = body.amount.money() if body.amount else asked

    async def book(claims: Iterable[OrderId], **options: Unpack[ReceiptOptions]) -> Order:
        debts = [key for key in claims if key != order_id]
        return await proofs.approve(
            tenant, order_id, actor=caller.name, amount=amount, other_debts=debts, **options
        )

    new = await recording.new_receipt(tenant, {order_id: None}, proof_method(order), amount)
    order = await receipts.record_with(new, book, **body.options())
    return await responses.one(order)


@router.post("/orders/{order_id}/dismiss-proof", responses=errors(409))
async def dismiss_payment_proof(
    order_id: OrderId,
    tenant: Checker,
    caller: CurrentCaller,
    request: Request,
    responses: Responses,
) -> OrderResponse:
    """Close an order's waiting files that are no receipt, or whose money is already booked.

    The customer is not told. Returns 409 `no_proof_waiting` if there is none.
    """
    order = await get_container(request).payment_proofs.dismiss(tenant, order_id, actor=caller.name)
    return await responses.one(order)


@router.post("/orders/{order_id}/reject-proof", responses=errors(409))
async def reject_payment_proof(
    order_id: OrderId,
    body: ProofRejection,
    tenant: Checker,
    caller: CurrentCaller,
    request: Request,
    responses: Responses,
) -> OrderResponse:
    """Reject an order's waiting proofs. The customer is told why, and gets new time to pay.

    Returns 409 `no_proof_waiting` if there is none.
    """
    order = await get_container(request).payment_proofs.reject(
        tenant, order_id, reason=body.reason, actor=caller.name
    )
    return await responses.one(order)


@router.post("/orders/{order_id}/hand-over", responses=errors(409))
async def hand_over_order(
    order_id: OrderId,
    tenant: Cashier,
    caller: CurrentCaller,
    request: Request,
    responses: Responses,
) -> OrderResponse:
    """Complete a cash, COD or part-paid order: mark it delivered and record what is due as cash.

    Returns 409 `already_paid` for a repeated request, and 409 `illegal_order_transition` for any
    other kind of order.
    """
    order = await get_container(request).cash_orders.hand_over(tenant, order_id, actor=caller.name)
    return await responses.one(order)


@router.post("/orders/{order_id}/return", responses=errors(409))
async def return_order(
    order_id: OrderId,
    body: ParcelReturn,
    tenant: Writer,
    caller: CurrentCaller,
    request: Request,
    responses: Responses,
) -> OrderResponse:
    """Restock an unpaid order that was refused or not collected, and cancel it.

    With `restock: false` it ends a lost parcel.

    Returns 409 `illegal_order_transition` unless it is unpaid and has left the shop.

    It completes the order's received returns and restocks only the other units. Returns 409
    `advance_unpaid` if the shop has refunded money that the courier still holds.
    """
    if body.keep_deposit:
        caller.require(Scope.PAYMENTS_RECORD)
    order = await get_container(request).cash_orders.take_back(
        tenant,
        order_id,
        actor=caller.name,
        reason=body.reason,
        notify=chosen_notify(body),
        keep_deposit=body.keep_deposit,
        restock=body.restock,
    )
    return await responses.one(order)


async def proof_file(container: Container, tenant_id: TenantId, proof_id: MessageId) -> Response:
    """Serve a proof's file. Raises `ProofNotFound`."""
    proof = await container.payment_checks.file_of(tenant_id, proof_id)
    data = await ShopMedia(container.media, tenant_id).find(proof.path)
    if data is None:
        raise ProofNotFound
    return file_response(data, proof.mimetype, None, wanted=None)
