"""Routes for WhatsApp templates and a conversation's 24-hour window."""

from datetime import datetime
from typing import Annotated, Literal

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.whatsapp_templates import (
    ChatTemplates,
    TemplateChoice,
    WhatsAppTemplateService,
)
from commerce_agent.domain.entities.channels.template import (
    FIELD_EXAMPLES,
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId, WhatsAppTemplateId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.whatsapp_templates import MAX_BUTTONS, TemplateContent
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import PageOf, RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.whatsapp import SentMessageResponse
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId, TenantId

_Value = Annotated[str, Field(max_length=limits.TEMPLATE_BODY)]
_Values = Annotated[dict[str, _Value], Field(max_length=limits.TEMPLATE_VALUES)]
_NOTIFICATION = "The order notification that this template replaces outside the 24-hour window."
_FIELDS = 'The variable that fills each placeholder, such as `{"1": "name"}`.'


class TemplateChannelBody(RequestBody):
    channel_id: ChannelId


class StandardTemplatesBody(TemplateChannelBody):
    language: Language


class WhatsAppTemplateCreate(TemplateChannelBody):
    name: str = Field(
        max_length=limits.TEMPLATE_NAME, description="Lower-case letters, digits and underscores."
    )
    language: str = Field(
        max_length=limits.TEMPLATE_LANGUAGE, description="Meta's code, such as `id` or `en_US`."
    )
    category: Literal["utility", "marketing"] = "utility"
    body: str = Field(
        max_length=limits.TEMPLATE_BODY,
        description=(
            "The message, with variables such as `{{name}}`. These are filled automatically: "
            f"{', '.join(FIELD_EXAMPLES)}. Any other is given when sending."
        ),
    )
    header: str = Field(default="", max_length=limits.TEMPLATE_LINE)
    footer: str = Field(default="", max_length=limits.TEMPLATE_LINE)
    buttons: list[str] = Field(
        default=[], max_length=MAX_BUTTONS, description="Quick reply buttons."
    )
    notification: NotificationKind | None = Field(default=None, description=_NOTIFICATION)

    def content(self) -> TemplateContent:
        return TemplateContent(
            body=self.body, header=self.header, footer=self.footer, buttons=tuple(self.buttons)
        )


class WhatsAppTemplateUpdate(RequestBody):
    """Omitted fields keep their values. The text of a template is changed at Meta."""

    fields: _Values = Field(default={}, description=_FIELDS)
    notification: NotificationKind | None = Field(default=None, description=_NOTIFICATION)


class TemplateValuesBody(RequestBody):
    values: _Values = Field(default={}, description="Values by variable name.")


class TemplateChoiceBody(TemplateValuesBody):
    """`values` win over the fields of the customer and the order."""

    template_id: WhatsAppTemplateId
    order_id: OrderId | None = Field(default=None, description="One of this customer's orders.")

    def choice(self) -> TemplateChoice:
        return TemplateChoice(
            template_id=self.template_id, order_id=self.order_id, values=self.values
        )


class WhatsAppTemplateResponse(ResponseBody):
    id: WhatsAppTemplateId
    channel_id: ChannelId
    name: str
    language: str
    category: TemplateCategory
    status: TemplateStatus
    reason: str = Field(description="Meta's reason for a rejection.")
    is_sendable: bool = Field(description="It is approved and needs only text values.")
    text: str = Field(description="Header, body and footer, with the variables by name.")
    buttons: list[str]
    variables: list[str]
    fields: dict[str, str] = Field(description=_FIELDS)
    notification: NotificationKind | None = Field(description=_NOTIFICATION)

    @classmethod
    def of(cls, template: WhatsAppTemplate) -> WhatsAppTemplateResponse:
        return from_attributes(
            cls,
            template,
            buttons=list(template.content.buttons),
            fields={slot: template.variable_of(slot) for slot in template.content.slots},
        )


class WhatsAppTemplatePreviewResponse(ResponseBody):
    text: str
    missing: list[str] = Field(description="The variables that have no value.")


class ServiceWindowResponse(ResponseBody):
    applies: bool = Field(description="False on a number that has no window.")
    is_open: bool = Field(description="Any message can be sent; otherwise only a template.")
    closes_at: datetime | None


router = tenant_router("", tag="WhatsApp templates")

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
    """Submit a template to Meta for review. Returns 409 if its name and language are taken.

    If Meta's answer is lost, this returns 503 and the next sync finds the template. Choose its
    variables again then. A change of state emits `whatsapp_template.status_changed`.
    """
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
    chats: Service[SqlConversationQueries],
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
