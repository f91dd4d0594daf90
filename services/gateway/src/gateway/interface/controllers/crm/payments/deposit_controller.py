"""Routes for a shop's deposit terms, the rest of an order, and who owes what."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.queries.receivables import ReceivableQueries
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.payments.manual_payment_controller import Recorder
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import Cursor, Limit
from gateway.interface.schemas.deposits import (
    CollectLater,
    DepositSettingsBody,
    ReceivablesResponse,
    RestRequest,
)
from gateway.interface.schemas.orders import OrderResponse
from shared.kernel.ids import TenantId

router = tenant_router("", tag="payments")

ShopReader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
ShopWriter = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]
Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.get("/deposit-settings")
async def get_deposit_settings(
    tenant: ShopReader, deposits: Service[DepositService]
) -> DepositSettingsBody:
    """Get the shop's deposit terms."""
    return DepositSettingsBody.of(await deposits.settings(tenant))


@router.put("/deposit-settings")
async def set_deposit_settings(
    body: DepositSettingsBody, tenant: ShopWriter, deposits: Service[DepositService]
) -> DepositSettingsBody:
    """Replace the shop's deposit terms. Placed orders keep their deposits."""
    terms = body.settings(await deposits.settings(tenant))
    return DepositSettingsBody.of(await deposits.save_settings(tenant, terms))


@router.post("/orders/{order_id}/request-rest", responses=errors(409))
async def request_rest(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    deposits: Service[DepositService],
    responses: Responses,
    body: RestRequest | None = None,
) -> OrderResponse:
    """Send the customer what is still due on an order, and how to pay it.

    Returns 409 `cannot_request_rest` if the order is neither part-paid nor collected later, a proof
    is waiting, or the message would not be sent.
    """
    with_link = body is not None and body.with_link
    order = await deposits.request_rest(tenant, order_id, actor=caller.name, with_link=with_link)
    return await responses.one(order)


@router.post("/orders/{order_id}/collect-later", responses=errors(409))
async def collect_later(
    order_id: OrderId,
    tenant: Recorder,
    caller: CurrentCaller,
    deposits: Service[DepositService],
    responses: Responses,
    body: CollectLater | None = None,
) -> OrderResponse:
    """Let an order leave the shop before it is paid. A further request moves its due date.

    Returns 409 `illegal_order_transition` unless the order awaits payment, and 422 `bad_due_date`.
    """
    due_at = body.due_at if body else None
    order = await deposits.collect_later(tenant, order_id, actor=caller.name, due_at=due_at)
    return await responses.one(order)


@router.get("/receivables")
async def list_receivables(
    tenant: Reader,
    caller: CurrentCaller,
    receivables: Service[ReceivableQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    customer_id: CustomerId | None = None,
    overdue: bool = False,
) -> ReceivablesResponse:
    """List what the shop is owed, the earliest due date first.

    These are the orders that are part-paid or collected later, the cash orders that were handed
    over unpaid, and the delivered COD orders whose money a courier still holds. A member needs the
    right `manage_orders`.
    """
    caller.require_right(Right.MANAGE_ORDERS)
    found = await receivables.list(
        tenant, customer_id=customer_id, overdue_only=overdue, limit=limit, cursor=cursor
    )
    return ReceivablesResponse.of(found)
