"""What customers are told of their orders, over HTTP."""

from pydantic import Field

from commerce_agent.domain.services.customer_texts.order_notifications import PLACES, Occasion
from commerce_agent.domain.value_objects.language import Language
from gateway.interface.schemas.common import Answer, RequestBody

_PLACES = ", ".join(PLACES)


class NoticeBody(RequestBody):
    text: str | None = Field(
        default=None,
        max_length=2000,
        description="Left out: the usual words. Places are written `{{ number }}`, or "
        f"`{{{{ tracking? }}}}` where there may be no value: {_PLACES}.",
    )
    is_sent: bool = Field(default=True, description="False: customers are not told of this.")


class NoticeAnswer(Answer):
    occasion: Occasion
    language: Language
    text: str
    is_sent: bool
    is_usual: bool = Field(description="The platform's words; the shop has none of its own.")


class NoticesAnswer(Answer):
    data: list[NoticeAnswer]


class PreviewBody(RequestBody):
    text: str = Field(max_length=2000)
    language: Language = Language.INDONESIAN
    values: dict[str, str | None] = Field(
        default={}, max_length=20, description="In place of the examples; null: there is none."
    )


class PreviewAnswer(Answer):
    text: str
