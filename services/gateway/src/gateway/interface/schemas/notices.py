"""What customers are told of their orders, over HTTP."""

from pydantic import Field

from commerce_agent.domain.services.customer_texts.order_notifications import (
    PLACEHOLDERS,
    NotificationKind,
)
from commerce_agent.domain.value_objects.language import Language
from gateway.interface.schemas.common import RequestBody, ResponseBody

_PLACES = ", ".join(PLACEHOLDERS)


class NotificationTemplateBody(RequestBody):
    text: str | None = Field(
        default=None,
        max_length=2000,
        description="Left out: the usual words. Places are written `{{ number }}`, or "
        f"`{{{{ tracking? }}}}` where there may be no value: {_PLACES}.",
    )
    is_sent: bool = Field(default=True, description="False: customers are not told of this.")


class NotificationTemplateResponse(ResponseBody):
    occasion: NotificationKind
    language: Language
    text: str
    is_sent: bool
    is_usual: bool = Field(description="The platform's words; the shop has none of its own.")


class NotificationTemplatesResponse(ResponseBody):
    data: list[NotificationTemplateResponse]


class PreviewBody(RequestBody):
    text: str = Field(max_length=2000)
    language: Language = Language.INDONESIAN
    values: dict[str, str | None] = Field(
        default={}, max_length=20, description="In place of the examples; null: there is none."
    )


class PreviewResponse(ResponseBody):
    text: str
