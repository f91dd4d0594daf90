"""Routes that decide an order which waits because it has no prepayment."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import ExpectedVersion
from gateway.interface.schemas.orders import OrderResponse
from shared.kernel.ids import TenantId

router = tenant_router("/orders/{order_id}", tag="orders")

Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.post("/approve", responses=errors(409, 412))
async def approve_order(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    approvals: Service[OrderApprovalService],
    expected: ExpectedVersion,
    responses: Responses,
) -> OrderResponse:
    """Place a draft order that `awaits_approval`, and send the customer its confirmation.

    Returns 409 `no_approval_waiting`, and the errors of `confirm`.
    """
    check = caller.require_may_approve
    order = await approvals.approve(
        tenant, order_id, actor=caller.name, expected_version=expected, check=check
    )
    return await responses.one(order)


@router.post("/decline", responses=errors(409, 412))
async def decline_order(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    approvals: Service[OrderApprovalService],
    expected: ExpectedVersion,
    responses: Responses,
) -> OrderResponse:
    """Decline a draft order that `awaits_approval`. The customer is told, and may pay in advance.

    Returns 409 `no_approval_waiting`.
    """
    order = await approvals.decline(tenant, order_id, actor=caller.name, expected_version=expected)
    return await responses.one(order)
