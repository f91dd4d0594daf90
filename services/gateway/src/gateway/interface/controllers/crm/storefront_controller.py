"""Routes for the switch of a shop's public catalogue."""

from typing import Annotated

from fastapi import APIRouter, Depends
from pydantic import BaseModel, Field, StrictBool

from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import RequestBody
from shared.config.settings import PlatformSettings
from shared.kernel.ids import TenantId


class StorefrontBody(RequestBody):
    enabled: StrictBool


class StorefrontResponse(BaseModel):
    enabled: bool
    url: str = Field(description="The page's address. It answers 404 while the page is off.")

    @classmethod
    def of(cls, tenant: Tenant, settings: PlatformSettings) -> "StorefrontResponse":
        url = settings.http.browser_url + storefront_path(tenant.slug)
        return cls(enabled=tenant.storefront_enabled, url=url)


router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/storefront", tags=["tenants"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def get_storefront(
    tenant: Reader, tenants: Service[TenantService], settings: Service[PlatformSettings]
) -> StorefrontResponse:
    """Get the public catalogue's switch and address."""
    return StorefrontResponse.of(await tenants.get(tenant), settings)


@router.put("")
async def set_storefront(
    body: StorefrontBody,
    tenant: Writer,
    tenants: Service[TenantService],
    settings: Service[PlatformSettings],
) -> StorefrontResponse:
    """Switch the public catalogue on or off, with immediate effect."""
    changed = await tenants.set_storefront(tenant, enabled=body.enabled)
    return StorefrontResponse.of(changed, settings)
