"""Routes for WhatsApp templates and a conversation's 24-hour window."""

from typing import Annotated

from fastapi import APIRouter, Depends

from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.services.whatsapp_templates.chat_templates import ChatTemplates
from commerce_agent.application.services.whatsapp_templates.template_service import (
    WhatsAppTemplateService,
)
from commerce_agent.domain.entities.whatsapp_template import TemplateCategory
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import PageOf
from gateway.interface.schemas.whatsapp import SentMessageResponse
from gateway.interface.schemas.whatsapp_templates import (
    ServiceWindowResponse,
    StandardTemplatesBody,
    TemplateChannelBody,
    TemplateChoiceBody,
    TemplateValuesBody,
    WhatsAppTemplateCreate,
    WhatsAppTemplatePreviewResponse,
    WhatsAppTemplateResponse,
    WhatsAppTemplateUpdate,
)
from shared.kernel.ids import ChannelId, ConversationId, TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}", tags=["WhatsApp templates"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_WRITE))]
ChatReader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
ChatWriter = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]


@router.get("/whatsapp-templates")
async def list_whatsapp_templates(
    tenant: Reader, templates: Service[WhatsAppTemplateService], channel_id: ChannelId | None = None
) -> PageOf[WhatsAppTemplateResponse]:
    """List all templates by name, as of the last sync."""
    found = await templates.list(tenant, channel_id)
    return PageOf(data=[WhatsAppTemplateResponse.of(each) for each in found])


@router.post("/whatsapp-templates", status_code=201, responses=errors(409, 503))
async def create_whatsapp_template(
    body: WhatsAppTemplateCreate, tenant: Writer, templates: Service[WhatsAppTemplateService]
) -> WhatsAppTemplateResponse:
    """Submit a template to Meta for review. Returns 409 if its name and language are taken."""
    template = await templates.create(
        tenant,
        body.channel_id,
        name=body.name,
        language=body.language,
        category=TemplateCategory(body.category),
        content=body.content(),
        notification=body.notification,
    )
    return WhatsAppTemplateResponse.of(template)


@router.post("/whatsapp-templates/standard", responses=errors(409, 503))
async def create_standard_whatsapp_templates(
    body: StandardTemplatesBody, tenant: Writer, templates: Service[WhatsAppTemplateService]
) -> PageOf[WhatsAppTemplateResponse]:
    """Submit a ready-made template for each order notification that has none in this language."""
    created = await templates.create_standard(tenant, body.channel_id, body.language)
    return PageOf(data=[WhatsAppTemplateResponse.of(each) for each in created])


@router.post("/whatsapp-templates/sync", responses=errors(409, 503))
async def sync_whatsapp_templates(
    body: TemplateChannelBody, tenant: Writer, templates: Service[WhatsAppTemplateService]
) -> PageOf[WhatsAppTemplateResponse]:
    """Fetch a number's templates and their approval states from Meta now."""
    found = await templates.sync(tenant, body.channel_id)
    return PageOf(data=[WhatsAppTemplateResponse.of(each) for each in found])


@router.get("/whatsapp-templates/{whatsapp_template_id}")
async def get_whatsapp_template(
    whatsapp_template_id: WhatsAppTemplateId,
    tenant: Reader,
    templates: Service[WhatsAppTemplateService],
) -> WhatsAppTemplateResponse:
    """Get a template."""
    return WhatsAppTemplateResponse.of(await templates.get(tenant, whatsapp_template_id))


@router.patch("/whatsapp-templates/{whatsapp_template_id}", responses=errors(409))
async def update_whatsapp_template(
    whatsapp_template_id: WhatsAppTemplateId,
    body: WhatsAppTemplateUpdate,
    tenant: Writer,
    templates: Service[WhatsAppTemplateService],
) -> WhatsAppTemplateResponse:
    """Choose what fills a template's placeholders, and the notification that it stands for."""
    notification = body.notification
    if "notification" not in body.model_fields_set:
        notification = (await templates.get(tenant, whatsapp_template_id)).notification
    template = await templates.configure(
        tenant, whatsapp_template_id, fields=body.fields, notification=notification
    )
    return WhatsAppTemplateResponse.of(template)


@router.delete("/whatsapp-templates/{whatsapp_template_id}", status_code=204, responses=errors(503))
async def delete_whatsapp_template(
    whatsapp_template_id: WhatsAppTemplateId,
    tenant: Writer,
    templates: Service[WhatsAppTemplateService],
) -> None:
    """Delete a template, also at Meta."""
    await templates.delete(tenant, whatsapp_template_id)


@router.post("/whatsapp-templates/{whatsapp_template_id}/preview")
async def preview_whatsapp_template(
    whatsapp_template_id: WhatsAppTemplateId,
    body: TemplateValuesBody,
    tenant: Reader,
    templates: Service[WhatsAppTemplateService],
) -> WhatsAppTemplatePreviewResponse:
    """Render a template, with an example for each value that is not given."""
    template = await templates.get(tenant, whatsapp_template_id)
    missing = [name for name in template.variables if name not in body.values]
    return WhatsAppTemplatePreviewResponse(text=template.preview(body.values), missing=missing)


@router.get("/conversations/{conversation_id}/window")
async def get_service_window(
    conversation_id: ConversationId,
    tenant: ChatReader,
    chats: Service[ConversationQueries],
    templates: Service[ChatTemplates],
) -> ServiceWindowResponse:
    """Get the 24-hour window. Outside it, any message but a template fails as `window_closed`."""
    chat = await chats.get(tenant, conversation_id)
    window = await templates.window(tenant, chat.channel_id, chat.id)
    return ServiceWindowResponse.model_validate(window)


@router.post("/conversations/{conversation_id}/preview-template")
async def preview_template_in_conversation(
    conversation_id: ConversationId,
    body: TemplateChoiceBody,
    tenant: ChatWriter,
    templates: Service[ChatTemplates],
) -> WhatsAppTemplatePreviewResponse:
    """Render a template with the fields of this customer and order, without sending it."""
    preview = await templates.preview(tenant, conversation_id, body.choice())
    return WhatsAppTemplatePreviewResponse.model_validate(preview)


@router.post(
    "/conversations/{conversation_id}/send-template", status_code=202, responses=errors(409)
)
async def send_template(
    conversation_id: ConversationId,
    body: TemplateChoiceBody,
    tenant: ChatWriter,
    caller: CurrentCaller,
    templates: Service[ChatTemplates],
) -> SentMessageResponse:
    """Send an approved template as staff, which takes the conversation over from the AI.

    Returns 409 if the customer has opted out, or has not agreed to a marketing template.
    """
    sent = await templates.send(
        tenant, conversation_id, body.choice(), actor=caller.name, member_id=caller.member_id
    )
    return SentMessageResponse(conversation_id=conversation_id, send_ids=list(sent))
