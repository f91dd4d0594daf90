"""Request and response schemas for order notification templates."""

from pydantic import Field

from commerce_agent.domain.services.customer_texts.order_notifications import (
    PLACEHOLDERS,
    NotificationKind,
)
from commerce_agent.domain.value_objects.language import Language
from gateway.interface.schemas.common import RequestBody, ResponseBody

_PLACEHOLDER_NAMES = ", ".join(PLACEHOLDERS)


class NotificationTemplateBody(RequestBody):
    text: str | None = Field(
        default=None,
        max_length=2000,
        description=(
            f"If omitted, the default text is used. Write placeholders as `{{{{ number }}}}`, or "
            f"as `{{{{ tracking? }}}}` if it may be missing. Available: {_PLACEHOLDER_NAMES}."
        ),
    )
    is_sent: bool = Field(default=True, description="If false, this notification is not sent.")


class NotificationTemplateResponse(ResponseBody):
    occasion: NotificationKind
    language: Language
    text: str
    is_sent: bool
    is_usual: bool = Field(description="The shop uses the platform's default text.")


class NotificationTemplatesResponse(ResponseBody):
    data: list[NotificationTemplateResponse]


class PreviewBody(RequestBody):
    text: str = Field(max_length=2000)
    language: Language = Language.INDONESIAN
    values: dict[str, str | None] = Field(
        default={},
        max_length=20,
        description=(
            "Values to use instead of the examples. Null means that the value is missing."
        ),
    )


class PreviewResponse(ResponseBody):
    text: str
