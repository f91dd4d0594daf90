"""The sources of a proposal's amounts, and the files that its reading lacked."""

from typing import Self
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.services.proposals.transcript import UnreadReason
from commerce_agent.infrastructure.persistence.proposals.queries import QuotedMessage
from gateway.interface.schemas.common import ResponseBody, from_attributes


class ProposalSourceResponse(ResponseBody):
    """A message that gives an amount which cannot be proved. Its `file` route serves the file."""

    message_id: UUID
    is_from_customer: bool
    transcript: str | None = Field(description="The words of a voice note.")
    post: str | None = Field(
        description="The shop's Status or group post, as the message quotes it."
    )
    has_picture: bool
    has_audio: bool

    @classmethod
    def of(cls, message: QuotedMessage) -> Self:
        return from_attributes(
            cls,
            message,
            message_id=message.id,
            transcript=message.text if message.is_spoken else None,
        )


class UnreadFileResponse(ResponseBody):
    """A message of the chat whose file the model did not get."""

    message_id: UUID
    is_from_customer: bool
    content_type: str
    reason: UnreadReason
