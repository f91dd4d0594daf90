"""The shop's own words for what its customers are told of their orders."""

from typing import Annotated

from fastapi import APIRouter, Depends

from commerce_agent.application.ports.notice_templates import NoticeTemplate
from commerce_agent.domain.services.customer_texts.order_notifications import Occasion
from commerce_agent.domain.value_objects.language import Language
from gateway.crm.dependencies import Notices, TenantFor
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.notices import (
    NoticeAnswer,
    NoticeBody,
    NoticesAnswer,
    PreviewAnswer,
    PreviewBody,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/notices", tags=["orders"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(TenantFor(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(TenantFor(Scope.TENANT_WRITE))]


@router.get("")
async def list_notices(tenant: Reader, notices: Notices) -> NoticesAnswer:
    """What customers are told, on which occasion and in which language."""
    found = await notices.list(tenant)
    return NoticesAnswer(data=[NoticeAnswer.model_validate(each) for each in found])


@router.post("/preview", response_model=PreviewAnswer)
async def preview_notice(body: PreviewBody, _: Reader, notices: Notices) -> PreviewAnswer:
    """What a customer would read; nothing is kept or sent."""
    return PreviewAnswer(text=notices.preview(body.text, body.language, body.values))


@router.put("/{occasion}/{language}", response_model=NoticeAnswer)
async def set_notice(
    occasion: Occasion, language: Language, body: NoticeBody, tenant: Writer, notices: Notices
) -> NoticeTemplate:
    """Say it in the shop's own words, or not at all."""
    return await notices.put(tenant, occasion, language, text=body.text, is_sent=body.is_sent)


@router.delete("/{occasion}/{language}", response_model=NoticeAnswer)
async def reset_notice(
    occasion: Occasion, language: Language, tenant: Writer, notices: Notices
) -> NoticeTemplate:
    """Go back to the usual words."""
    return await notices.reset(tenant, occasion, language)
