"""Route for the circuit breakers of a tenant's models."""

from typing import Annotated

from fastapi import Depends
from pydantic import Field

from gateway.application.services.llm.configs import LLMConfigs
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import PageOf, ResponseBody
from shared.kernel.ids import TenantId

router = tenant_router("", tag="models")


class BreakerResponse(ResponseBody):
    config_name: str
    model: str
    state: str = Field(description="`closed` (working), `open` (paused), `half_open` or `unused`.")
    cause: str | None = Field(description="The code of the error that opened the breaker.")
    retry_in_seconds: float | None


@router.get("/breakers")
async def list_breakers(
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.MODELS_READ))], models: Service[LLMConfigs]
) -> PageOf[BreakerResponse]:
    """List the circuit breaker state of each model that the shop can use."""
    data = [BreakerResponse.model_validate(each) for each in await models.breakers(tenant)]
    return PageOf(data=data, next_cursor=None)
