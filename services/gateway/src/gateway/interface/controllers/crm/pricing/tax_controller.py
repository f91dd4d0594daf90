"""Routes for a shop's tax and service charge."""

from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.value_objects.pricing import Percent, TaxRule
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody
from shared.kernel import limits
from shared.kernel.ids import TenantId

Rate = Annotated[float, Field(strict=True, ge=0, le=100)]


class TaxBody(RequestBody):
    """Tax and service charge on the items after discounts.

    The service charge is taxed too; shipping and flat fees are not. Each amount is rounded half up
    to the minor unit, once per order.
    """

    name: str = Field(default="", max_length=limits.TAX_NAME, examples=["PB1"])
    percent: Rate = 0
    service_percent: Rate = 0
    included: bool = Field(default=False, description="The prices already contain both.")

    def rule(self) -> TaxRule:
        """Raises `BadPercent`, `BadText`."""
        return TaxRule(
            name=self.name,
            rate=Percent.parse(self.percent),
            service_rate=Percent.parse(self.service_percent),
            included=self.included,
        )

    @classmethod
    def of(cls, rule: TaxRule) -> TaxBody:
        return cls(
            name=rule.name,
            percent=rule.rate.number,
            service_percent=rule.service_rate.number,
            included=rule.included,
        )


router = tenant_router("/tax", tag="tenants")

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
