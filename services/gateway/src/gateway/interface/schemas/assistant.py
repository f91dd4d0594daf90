"""Request and response schemas of the staff assistant."""

from pydantic import Field

from gateway.interface.schemas.common import RequestBody, ResponseBody


class SummaryRequest(RequestBody):
    language: str | None = Field(
        default=None, max_length=20, description="A code such as `en`. Default: the shop's."
    )


class ImprovementRequest(RequestBody):
    text: str = Field(max_length=4096)


class TranslationRequest(ImprovementRequest):
    language: str | None = Field(
        default=None, max_length=20, description="A code such as `en`. Default: the customer's."
    )


class AssistantResponse(ResponseBody):
    text: str = Field(description="Written by a model and not checked. It has not been sent.")
