"""Routes that change a draft order's price: its voucher, discount, shipping fee and deal."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.entities.orders.decisions import Decision
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import ExpectedVersion
from gateway.interface.schemas.orders import OrderResponse
from gateway.interface.schemas.pricing import DiscountBody, ShippingFeeBody, VoucherCode
from shared.kernel.ids import TenantId

router = tenant_router("/orders/{order_id}", tag="orders")

Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.put("/voucher", responses=errors(409))
async def apply_order_voucher(
    order_id: OrderId,
    body: VoucherCode,
    tenant: Writer,
    adjustments: Service[OrderAdjustmentService],
    responses: Responses,
) -> OrderResponse:
    """Put a voucher on a draft order, in place of any other. Confirming the order takes a use.

    Returns 404 `voucher_not_found`, and 409 `voucher_not_started`, `voucher_ended`,
    `voucher_used_up`, `voucher_already_used`, `voucher_min_spend`, `voucher_not_for_products` or
    `order_not_open`.

    Confirming returns the same 409 codes if the voucher has ended or been used up since the recap.
    The next `show` drops such a voucher, and names it in `adjustments.lapsed_code`.
    """
    order = await adjustments.apply_voucher(tenant, order_id, body.code)
    return await responses.one(order)


@router.delete("/voucher", responses=errors(409))
async def remove_order_voucher(
    order_id: OrderId,
    tenant: Writer,
    adjustments: Service[OrderAdjustmentService],
    responses: Responses,
) -> OrderResponse:
    """Take the voucher off a draft order."""
    order = await adjustments.remove_voucher(tenant, order_id)
    return await responses.one(order)


@router.put("/discount", responses=errors(409))
async def set_order_discount(
    order_id: OrderId,
    body: DiscountBody,
    tenant: Writer,
    caller: CurrentCaller,
    adjustments: Service[OrderAdjustmentService],
    tenants: Service[TenantQueries],
    responses: Responses,
) -> OrderResponse:
    """Give a discount on a draft order, on top of its voucher.

    It holds while the subtotal stays at or above the current one. Returns 403 `right_missing` to an
    agent if the shop does not let agents give discounts, and 422 `discount_too_large`.
    """
    caller.require_right(Right.DISCOUNT)
    given = body.given_by(caller.name, (await tenants.get(tenant)).currency)
    order = await adjustments.give_discount(tenant, order_id, given)
    return await responses.one(order)


@router.delete("/discount", responses=errors(409))
async def remove_order_discount(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    adjustments: Service[OrderAdjustmentService],
    responses: Responses,
) -> OrderResponse:
    """Take the staff discount off a draft order."""
    caller.require_right(Right.DISCOUNT)
    order = await adjustments.remove_discount(tenant, order_id)
    return await responses.one(order)


@router.put("/shipping-fee", responses=errors(409))
async def set_order_shipping_fee(
    order_id: OrderId,
    body: ShippingFeeBody,
    tenant: Writer,
    caller: CurrentCaller,
    adjustments: Service[OrderAdjustmentService],
    tenants: Service[TenantQueries],
    responses: Responses,
) -> OrderResponse:
    """Set a draft order's shipping fee, also for an address outside the delivery area.

    It holds until the address changes. Returns 409 `not_shipped` if the order has no address, and
    403 `right_missing` to an agent if the shop does not let agents give discounts.
    """
    caller.require_right(Right.DISCOUNT)
    fee = body.set_by(caller.name, (await tenants.get(tenant)).currency)
    order = await adjustments.set_shipping_fee(tenant, order_id, fee)
    return await responses.one(order)


@router.delete("/shipping-fee", responses=errors(409))
async def remove_order_shipping_fee(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    adjustments: Service[OrderAdjustmentService],
    responses: Responses,
) -> OrderResponse:
    """Let the shop's rules set a draft order's shipping fee again."""
    caller.require_right(Right.DISCOUNT)
    order = await adjustments.remove_shipping_fee(tenant, order_id)
    return await responses.one(order)


@router.post("/deal/approve", responses=errors(409, 412))
async def approve_order_deal(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    deals: Service[DealService],
    expected: ExpectedVersion,
    responses: Responses,
) -> OrderResponse:
    """Give the discount, shipping fee and terms of payment of an order's waiting `deal`.

    The customer gets the recap once the AI has the chat. Returns 409 `no_deal_waiting`, 422
    `discount_too_large`, and 403 `right_missing` to an agent who may not give discounts.

    While a deal waits, `show` returns 409 `deal_waiting`. A `pay_on` needs `payments:record`.
    """
    caller.require_may_decide(Decision.DEAL)
    check = caller.require_may_approve
    order = await deals.approve(
        tenant, order_id, actor=caller.name, expected_version=expected, check=check
    )
    return await responses.one(order)


@router.post("/deal/decline", responses=errors(409, 412))
async def decline_order_deal(
    order_id: OrderId,
    tenant: Writer,
    caller: CurrentCaller,
    deals: Service[DealService],
    expected: ExpectedVersion,
    responses: Responses,
) -> OrderResponse:
    """Decline an order's waiting `deal`. The customer is told, and gets the recap without it.

    Returns 409 `no_deal_waiting`, and 403 `right_missing` to an agent who may not give discounts.
    """
    caller.require_may_decide(Decision.DEAL)
    order = await deals.decline(tenant, order_id, actor=caller.name, expected_version=expected)
    return await responses.one(order)
