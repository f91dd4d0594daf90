"""Routes for a shop's tax and service charge."""

from typing import Annotated

from fastapi import APIRouter, Depends

from gateway.crm.dependencies import PathTenant, Tenants
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.discounts.tax import TaxBody
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/tax", tags=["tenants"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def get_tax(tenant: Reader, tenants: Tenants) -> TaxBody:
    """Get the tax and service charge."""
    return TaxBody.of((await tenants.get(tenant)).tax)


@router.put("")
async def set_tax(body: TaxBody, tenant: Writer, tenants: Tenants) -> TaxBody:
    """Replace the tax and service charge. Placed orders keep their totals."""
    return TaxBody.of(await tenants.set_tax(tenant, body.rule()))
