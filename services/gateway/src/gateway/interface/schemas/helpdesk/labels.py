"""Request and response schemas for labels."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from pydantic import Field

from commerce_agent.application.services.label_service import AppliedLabels
from commerce_agent.domain.entities.label import AppliedBy
from commerce_agent.domain.value_objects.ids import LabelId
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import ConversationId

Name = Annotated[str, Field(min_length=1, max_length=limits.LABEL_NAME)]
Color = Annotated[str, Field(pattern=r"^#[0-9a-fA-F]{6}$", examples=["#e74c3c"])]
Text = Annotated[str, Field(max_length=limits.LABEL_TEXT)]
Labels = Annotated[list[LabelId], Field(min_length=1, max_length=limits.LABELS)]


class LabelCreate(RequestBody):
    name: Name
    color: Color
    description: Text = Field(
        default="", description="Tells staff and the AI when to use the label."
    )


class LabelUpdate(RequestBody):
    name: Name | None = None
    color: Color | None = None
    description: Text | None = None
    active: bool | None = Field(
        default=None, description="If false, the label can no longer be applied."
    )


class LabelResponse(ResponseBody):
    id: LabelId
    name: str
    color: str
    description: str
    active: bool
    version: int


class LabelWithCountResponse(LabelResponse):
    conversations: int = Field(description="The number of conversations with this label.")


class AppliedLabelResponse(ResponseBody):
    """A label on a conversation, with who applied it and why."""

    label_id: LabelId
    name: str
    color: str
    applied_by: AppliedBy
    actor: str
    reason: str
    confidence: float | None
    applied_at: datetime


class LabelApply(RequestBody):
    label_ids: Labels
    reason: Text = ""


class BatchApply(LabelApply):
    conversation_ids: list[ConversationId] = Field(min_length=1, max_length=limits.BULK_ITEMS)


class BatchUndo(RequestBody):
    batch_id: UUID


class LabelLinkResponse(ResponseBody):
    conversation_id: ConversationId
    label_id: LabelId


class LabelsAppliedResponse(ResponseBody):
    """The newly applied labels. Those that a conversation already had are not listed."""

    batch_id: UUID = Field(description="Pass this to `undo`.")
    applied: list[LabelLinkResponse]

    @classmethod
    def of(cls, applied: AppliedLabels) -> LabelsAppliedResponse:
        links = [LabelLinkResponse.model_validate(each) for each in applied.standing]
        return cls(batch_id=applied.batch_id, applied=links)


class LabelsUndoneResponse(ResponseBody):
    removed: list[LabelLinkResponse]
