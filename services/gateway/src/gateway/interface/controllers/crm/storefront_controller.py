"""Routes for the switch and the settings of a shop's public catalogue."""

from dataclasses import asdict
from typing import Annotated, Literal

from fastapi import Depends, Request
from pydantic import BaseModel, Field, StrictBool

from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.application.services.product_images import IMAGE_TYPES, ProductImageService
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_body
from gateway.interface.schemas.common import RequestBody
from shared.config.settings import PlatformSettings
from shared.kernel import limits
from shared.kernel.ids import TenantId


class StorefrontBody(RequestBody):
    enabled: StrictBool
    logo: Literal[""] = Field(default="", description="Removes the logo.")
    city: str = Field(default="", max_length=limits.NAME)
    shows_address: StrictBool = False
    first_products: list[ProductId] = Field(default=[], max_length=limits.FIRST_PRODUCTS)


class StorefrontResponse(BaseModel):
    enabled: bool
    url: str = Field(description="The page's address. It answers 404 while the page is off.")
    logo: str = Field(description="A path under `/media/`, or empty.")
    city: str = Field(description="If empty, the page shows the city of the shop's address.")
    shows_address: bool = Field(description="The page shows the whole address instead of the city.")
    first_products: list[ProductId] = Field(description="Listed before all others, in this order.")

    @classmethod
    def of(cls, tenant: Tenant, settings: PlatformSettings) -> StorefrontResponse:
        url = settings.http.browser_url + storefront_path(tenant.slug)
        return cls(enabled=tenant.storefront_enabled, url=url, **asdict(tenant.storefront))


router = tenant_router("/storefront", tag="tenants")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def get_storefront(
    tenant: Reader, tenants: Service[TenantService], settings: Service[PlatformSettings]
) -> StorefrontResponse:
    """Get the public catalogue's switch, address and settings."""
    return StorefrontResponse.of(await tenants.get(tenant), settings)


@router.put("")
async def set_storefront(
    body: StorefrontBody,
    tenant: Writer,
    tenants: Service[TenantService],
    settings: Service[PlatformSettings],
) -> StorefrontResponse:
    """Switch the public catalogue on or off, with immediate effect. Omitted fields stay.

    Returns 404 for an unknown id in `first_products`. One that is not on sale is not listed.
    """
    changed = await tenants.set_storefront(tenant, **body.model_dump(exclude_unset=True))
    return StorefrontResponse.of(changed, settings)


@router.put("/logo", openapi_extra=file_body(*IMAGE_TYPES))
async def set_storefront_logo(
    request: Request,
    tenant: Writer,
    tenants: Service[TenantService],
    product_images: Service[ProductImageService],
    settings: Service[PlatformSettings],
) -> StorefrontResponse:
    """Store the logo. The request body is the file. Returns 422 `bad_picture` for a non-image."""
    logo = await product_images.save(tenant, await request.body())
    return StorefrontResponse.of(await tenants.set_storefront(tenant, logo=logo), settings)
