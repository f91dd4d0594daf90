"""Routes for the model that checks a shop's AI replies."""

from typing import Annotated, Literal

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.tenants import TenantService
from gateway.application.services.llm.configs import (
    LLMConfigs,
    checking_model_in_effect,
    choose_checking_model,
)
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody
from shared.kernel.ids import TenantId

router = tenant_router("", tag="tenants")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


class ReplyCheckBody(RequestBody):
    """The model that checks what code cannot: policies, promises, actions and consent."""

    llm_config_name: str | None = Field(
        pattern=r"^[^\x00-\x1f]{1,100}$",
        description="The checking model; in a response, the one in effect. Null: none.",
    )
    mode: Literal["default", "chosen", "off"] | None = Field(
        default=None, description="`default` is the shop's chat model. A request needs none."
    )


async def _current(
    tenant_id: TenantId, tenants: TenantService, models: LLMConfigs
) -> ReplyCheckBody:
    tenant = await tenants.get(tenant_id)
    name = await checking_model_in_effect(models, tenant)
    return ReplyCheckBody(
        llm_config_name=name,
        mode="chosen" if tenant.checking_model else "off" if tenant.checking_off else "default",
    )


@router.get("/reply-check")
async def get_reply_check(
    tenant: Reader,
    tenants: Service[TenantService],
    models: Service[LLMConfigs],
) -> ReplyCheckBody:
    """Get the model that checks the AI's replies."""
    return await _current(tenant, tenants, models)


@router.delete("/reply-check")
async def reset_reply_check(
    tenant: Writer, tenants: Service[TenantService], models: Service[LLMConfigs]
) -> ReplyCheckBody:
    """Return to the default: the shop's chat model checks the AI's replies."""
    await tenants.set_checking_model(tenant, None, default=True)
    return await _current(tenant, tenants, models)


@router.put("/reply-check")
async def set_reply_check(
    body: ReplyCheckBody,
    tenant: Writer,
    tenants: Service[TenantService],
    models: Service[LLMConfigs],
) -> ReplyCheckBody:
    """Choose the model that checks the AI's replies, or switch the check off with null.

    Returns 422 `bad_checking_model` for an unknown, inactive or offline model.
    """
    if body != await _current(tenant, tenants, models):  # saving what was read changes nothing
        await choose_checking_model(tenants, models, tenant, body.llm_config_name)
    return await _current(tenant, tenants, models)
