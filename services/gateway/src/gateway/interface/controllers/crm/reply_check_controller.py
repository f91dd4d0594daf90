"""Routes for the second model that checks a shop's AI replies."""

from typing import Annotated

from fastapi import APIRouter, Depends
from pydantic import Field

from commerce_agent.application.services.tenants import TenantService
from gateway.application.services.llm.configs import LLMConfigs, choose_checking_model
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import RequestBody
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}", tags=["tenants"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


class ReplyCheckBody(RequestBody):
    """The optional check of claims that code cannot verify."""

    llm_config_name: str | None = Field(
        pattern=r"^[^\x00-\x1f]{1,100}$",
        description="The model that checks policy, ingredient and delivery claims. Null: off.",
    )


@router.get("/reply-check")
async def get_reply_check(tenant: Reader, tenants: Service[TenantService]) -> ReplyCheckBody:
    """Get the model that checks the AI's replies."""
    return ReplyCheckBody(llm_config_name=(await tenants.get(tenant)).checking_model)


@router.put("/reply-check")
async def set_reply_check(
    body: ReplyCheckBody,
    tenant: Writer,
    tenants: Service[TenantService],
    models: Service[LLMConfigs],
) -> ReplyCheckBody:
    """Choose the model that checks the AI's replies.

    Returns 422 `bad_checking_model` for an unknown, inactive or offline model.
    """
    await choose_checking_model(tenants, models, tenant, body.llm_config_name)
    return body
