"""Routes for a shop's delivery rules and its courier account."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.domain.services.delivery.couriers import CourierAccount
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.delivery import (
    CourierAccountBody,
    CourierAccountResponse,
    DeliveryRulesBody,
)
from shared.kernel.ids import TenantId

router = tenant_router("", tag="shipping")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("/delivery-rules")
async def get_delivery_rules(
    tenant: Reader, shipping: Service[DeliveryService]
) -> DeliveryRulesBody:
    """Get the delivery area, the zones and the lead time."""
    return DeliveryRulesBody.of(await shipping.settings.get(tenant))


@router.put("/delivery-rules")
async def set_delivery_rules(
    body: DeliveryRulesBody, tenant: Writer, shipping: Service[DeliveryService]
) -> DeliveryRulesBody:
    """Replace the delivery rules. Confirmed orders keep their fees.

    Returns 422 `unknown_place` or `ambiguous_place` for a name that is not exactly one place.
    """
    return DeliveryRulesBody.of(await shipping.settings.change(tenant, body.applied_to))


@router.get("/courier-account", response_model=CourierAccountResponse | None)
async def get_courier_account(
    tenant: Reader, shipping: Service[DeliveryService]
) -> CourierAccount | None:
    """Get the account for courier rates and bookings, without its key; `null` if there is none."""
    return (await shipping.settings.get(tenant)).account


@router.put("/courier-account", response_model=CourierAccountResponse, responses=errors(503))
async def set_courier_account(
    body: CourierAccountBody, tenant: Writer, shipping: Service[DeliveryService]
) -> CourierAccount:
    """Connect Biteship or the sandbox. Returns 422 `courier_key_refused` for a wrong key.

    A sandbox booking gets a tracking number that starts with `DEMO`. It is picked up after 10
    minutes and delivered after 20.
    """
    return await shipping.settings.connect(
        tenant,
        key=body.api_key.get_secret_value() if body.api_key else "",
        **body.model_dump(exclude={"api_key"}),
    )


@router.delete("/courier-account", status_code=204)
async def delete_courier_account(tenant: Writer, shipping: Service[DeliveryService]) -> None:
    """Stop using courier rates, bookings and tracking, and delete the key. Cancels no booking."""
    await shipping.settings.disconnect(tenant)
