"""Request and response schemas for WhatsApp templates and the 24-hour window."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from commerce_agent.application.services.whatsapp_templates.chat_templates import TemplateChoice
from commerce_agent.domain.entities.whatsapp_template import (
    FIELD_EXAMPLES,
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId, WhatsAppTemplateId
from commerce_agent.domain.value_objects.language import Language
from commerce_agent.domain.value_objects.template_content import TemplateContent
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields
from shared.kernel.ids import ChannelId

_Values = Annotated[dict[str, Annotated[str, Field(max_length=1024)]], Field(max_length=50)]
_NOTIFICATION = "The order notification that this template replaces outside the 24-hour window."
_FIELDS = 'The variable that fills each placeholder, such as `{"1": "name"}`.'


class TemplateChannelBody(RequestBody):
    channel_id: ChannelId


class StandardTemplatesBody(TemplateChannelBody):
    language: Language


class WhatsAppTemplateCreate(TemplateChannelBody):
    name: str = Field(max_length=512, description="Lower-case letters, digits and underscores.")
    language: str = Field(max_length=6, description="Meta's code, such as `id` or `en_US`.")
    category: Literal["utility", "marketing"] = "utility"
    body: str = Field(
        max_length=1024,
        description=(
            "The message, with variables such as `{{name}}`. These are filled automatically: "
            f"{', '.join(FIELD_EXAMPLES)}. Any other is given when sending."
        ),
    )
    header: str = Field(default="", max_length=60)
    footer: str = Field(default="", max_length=60)
    buttons: list[str] = Field(default=[], max_length=3, description="Quick reply buttons.")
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
    def of(cls, template: WhatsAppTemplate) -> "WhatsAppTemplateResponse":
        return cls(
            **read_fields(template, cls, but=("buttons", "fields")),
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
