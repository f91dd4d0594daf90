"""Routes for the rates at which a shop's costs are shown."""

from decimal import Decimal
from typing import Annotated, Self

from fastapi import Depends
from pydantic import BaseModel, Field

from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.value_objects.reports.cost_rates import RATE_NAMES, CostRates
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody
from shared.kernel.ids import TenantId


class CostRatesBody(RequestBody):
    """Prices in major units of the shop's currency: of a US dollar, and of a charged message."""

    usd: Decimal | None = Field(default=None, examples=["17000"])
    service: Decimal | None = Field(default=None, examples=["356.65"])
    utility: Decimal | None = None
    marketing: Decimal | None = None
    authentication: Decimal | None = None


class CostRatesResponse(BaseModel):
    currency: str
    entered: dict[str, Decimal] = Field(description="The shop's own rates.")
    effective: dict[str, Decimal | None] = Field(
        description="The shop's own rate, otherwise the estimate for its currency, otherwise null."
    )

    @classmethod
    def of(cls, rates: CostRates) -> Self:
        effective = {name: rates.rate(name) for name in RATE_NAMES}
        return cls(currency=rates.currency, entered=dict(rates.entered), effective=effective)


router = tenant_router("/cost-rates", tag="tenants")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def get_cost_rates(tenant: Reader, tenants: Service[TenantService]) -> CostRatesResponse:
    """Get the rates at which costs are shown."""
    return CostRatesResponse.of((await tenants.get(tenant)).rates)


@router.put("")
async def set_cost_rates(
    body: CostRatesBody, tenant: Writer, tenants: Service[TenantService]
) -> CostRatesResponse:
    """Replace the shop's own rates from today on. One that is left out returns to its estimate."""
    entered = body.model_dump(exclude_none=True)
    return CostRatesResponse.of(await tenants.set_cost_rates(tenant, entered))
