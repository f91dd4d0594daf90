"""Routes for a shop's payment methods, and an order's choice among them."""

from dataclasses import replace
from typing import Annotated

from fastapi import APIRouter, Depends, Request

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from gateway.application.services.product_images import IMAGE_TYPES, ProductImageService
from gateway.crm.dependencies import PathTenant, Service, current_caller, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.http.uploads import file_body
from gateway.interface.schemas.orders import OrderResponse
from gateway.interface.schemas.paying.methods import (
    PaymentMethodChoice,
    PaymentMethodsBody,
    PaymentMethodsResponse,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}",
    tags=["payments"],
    route_class=ApiRoute,
    dependencies=FRESH_CALLER,
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_WRITE))]
OrderWriter = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.get("/payment-methods")
async def get_payment_methods(tenant: Reader, request: Request) -> PaymentMethodsResponse:
    """Get the shop's payment methods and their terms."""
    return _response(request, await get_container(request).payment_settings.get(tenant))


@router.put("/payment-methods")
async def set_payment_methods(
    body: PaymentMethodsBody, tenant: Writer, request: Request
) -> PaymentMethodsResponse:
    """Replace the shop's payment methods. The QRIS image stays.

    Returns 422 `bad_payment_settings` if bank transfer has no account or QRIS has no image, and 422
    `unknown_place` or `ambiguous_place` for the COD area. Returns 403 `confirmation_required` to a
    session that changes the bank accounts.
    """
    service = get_container(request).payment_settings
    current = await service.get(tenant)
    settings = body.settings(qris_image=current.qris_image)
    if settings.bank_accounts != current.bank_accounts:
        (await current_caller(request)).require_confirmation()
    return _response(request, await service.save(tenant, settings))


@router.put("/payment-methods/qris-image", openapi_extra=file_body(*IMAGE_TYPES))
async def set_qris_image(
    tenant: Writer, pictures: Service[ProductImageService], request: Request
) -> PaymentMethodsResponse:
    """Store the shop's static QRIS code. The request body is the file.

    Returns 422 `bad_picture` unless the file is a JPEG, PNG or WebP image, and 403
    `confirmation_required` to a session.
    """
    (await current_caller(request)).require_confirmation()
    path = await pictures.save(tenant, await request.body())
    service = get_container(request).payment_settings
    settings = replace(await service.get(tenant), qris_image=path)
    return _response(request, await service.save(tenant, settings))


@router.put(
    "/orders/{order_id}/payment-method", response_model=OrderResponse, responses=errors(409)
)
async def set_order_payment_method(
    order_id: OrderId, body: PaymentMethodChoice, tenant: OrderWriter, orders: Service[OrderService]
) -> Order:
    """Choose how a draft order is paid.

    If the method does not fit the order, such as COD above its limit, `show` replaces it with the
    shop's first that does. Returns 409 `payment_method_unavailable` if the shop does not offer it,
    and 409 `order_not_open` if the order can no longer be edited.
    """
    return await orders.set_payment_method(tenant, order_id, body.method)


def _response(request: Request, settings: PaymentSettings) -> PaymentMethodsResponse:
    return PaymentMethodsResponse.of(settings, get_container(request).addresses.base_url)
