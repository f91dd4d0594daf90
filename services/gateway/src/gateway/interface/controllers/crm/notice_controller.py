"""The shop's own words for what its customers are told of their orders."""

from typing import Annotated

from fastapi import APIRouter, Depends

from commerce_agent.application.ports.notice_templates import NotificationTemplate
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.language import Language
from gateway.crm.dependencies import NotificationTemplatesDep, PathTenant
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.notices import (
    NotificationTemplateBody,
    NotificationTemplateResponse,
    NotificationTemplatesResponse,
    PreviewBody,
    PreviewResponse,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/notices", tags=["orders"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def list_notification_templates(
    tenant: Reader, notices: NotificationTemplatesDep
) -> NotificationTemplatesResponse:
    """What customers are told, on which occasion and in which language."""
    found = await notices.list(tenant)
    return NotificationTemplatesResponse(
        data=[NotificationTemplateResponse.model_validate(each) for each in found]
    )


@router.post("/preview", response_model=PreviewResponse)
async def preview_notification_template(
    body: PreviewBody, _: Reader, notices: NotificationTemplatesDep
) -> PreviewResponse:
    """What a customer would read; nothing is kept or sent."""
    return PreviewResponse(text=notices.preview(body.text, body.language, body.values))


@router.put("/{occasion}/{language}", response_model=NotificationTemplateResponse)
async def set_notification_template(
    occasion: NotificationKind,
    language: Language,
    body: NotificationTemplateBody,
    tenant: Writer,
    notices: NotificationTemplatesDep,
) -> NotificationTemplate:
    """Say it in the shop's own words, or not at all."""
    return await notices.put(tenant, occasion, language, text=body.text, is_sent=body.is_sent)


@router.delete("/{occasion}/{language}", response_model=NotificationTemplateResponse)
async def reset_notification_template(
    occasion: NotificationKind,
    language: Language,
    tenant: Writer,
    notices: NotificationTemplatesDep,
) -> NotificationTemplate:
    """Go back to the usual words."""
    return await notices.reset(tenant, occasion, language)
