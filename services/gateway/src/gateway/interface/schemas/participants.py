"""Request and response schemas for conversation participants, presence and drafts."""

from datetime import datetime

from pydantic import Field

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.conversations.presence import PresenceActivity
from gateway.interface.schemas.common import RequestBody, ResponseBody


class ParticipantResponse(ResponseBody):
    member_id: UserId
    name: str
    added_by: str
    since: datetime


class PresenceUpdate(RequestBody):
    doing: PresenceActivity = PresenceActivity.VIEWING


class PresenceResponse(ResponseBody):
    member_id: UserId
    name: str
    doing: PresenceActivity
    until: datetime = Field(description="When the presence expires unless renewed.")


class DraftUpdate(RequestBody):
    text: str = Field(max_length=10_000)


class DraftResponse(ResponseBody):
    text: str = ""
    updated_at: datetime | None = None
