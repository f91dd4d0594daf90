"""Routes for a shop's tax and service charge."""

from typing import Annotated

from fastapi import APIRouter, Depends

from commerce_agent.application.services.tenants.tenant_service import TenantService
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.discounts.tax import TaxBody
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/tax", tags=["tenants"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def get_tax(tenant: Reader, tenants: Service[TenantService]) -> TaxBody:
    """Get the tax and service charge."""
    return TaxBody.of((await tenants.get(tenant)).tax)


@router.put("")
async def set_tax(body: TaxBody, tenant: Writer, tenants: Service[TenantService]) -> TaxBody:
    """Replace the tax and service charge. Placed orders keep their totals."""
    return TaxBody.of(await tenants.set_tax(tenant, body.rule()))
