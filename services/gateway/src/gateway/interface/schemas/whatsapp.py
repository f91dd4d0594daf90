"""Request and response schemas for WhatsApp sessions and sending."""

from typing import Annotated, Any
from uuid import UUID

from pydantic import ConfigDict, Field, model_validator

from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.channels.choices import (
    MAX_BUTTON_LENGTH,
    MAX_CHOICES,
    MAX_DESCRIPTION_LENGTH,
    MAX_ID_LENGTH,
    MAX_TITLE_LENGTH,
    Choice,
    Choices,
)
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId, SendId

Text = Annotated[str, Field(min_length=1, max_length=limits.MESSAGE)]


class WhatsAppSessionResponse(ResponseBody):
    """A WAHA session. `status` is WAHA's in lower case, or `missing` if WAHA does not have it."""

    channel_id: ChannelId
    session: str
    status: str
    phone: str | None = None
    engine: str | None = None
    next_step: str | None = Field(
        default=None, description="What to do next, unless the status is `working`."
    )
    warning: str | None = Field(
        default=None, description="After a start: why this server will not do everything."
    )


class PairingCodeRequest(RequestBody):
    phone: str = Field(max_length=limits.PHONE, examples=["+628123456789"])


class PairingCodeResponse(ResponseBody):
    code: str = Field(examples=["ABCD-ABCD"])


class PasskeyAssertion(RequestBody):
    """The JSON of a WebAuthn credential, as `credential.toJSON()` returns it."""

    model_config = ConfigDict(extra="ignore")

    id: str = Field(max_length=limits.PASSKEY_ID)
    raw_id: str = Field(alias="rawId", max_length=limits.PASSKEY_ID)
    type: str = Field(default="public-key", max_length=limits.PASSKEY_TYPE)
    response: dict[str, Any]


class QrResponse(ResponseBody):
    mimetype: str = "image/png"
    data: str = Field(description="Base64.")


class ChoiceBody(RequestBody):
    id: str = Field(
        max_length=MAX_ID_LENGTH, description="Returned as `content.row_id` of the answer."
    )
    title: str = Field(max_length=MAX_TITLE_LENGTH)
    description: str = Field(default="", max_length=MAX_DESCRIPTION_LENGTH)


class SendBody(RequestBody):
    """A message to an existing conversation, or to a phone number, which finds or opens one."""

    to: str | None = Field(default=None, max_length=limits.PHONE, examples=["+628123456789"])
    conversation_id: UUID | None = None
    channel_id: UUID | None = Field(
        default=None,
        description="Used with `to`. Optional if the shop has exactly one active channel.",
    )
    text: Text
    choices: list[ChoiceBody] = Field(
        default=[],
        max_length=MAX_CHOICES,
        description="Up to three short titles go as buttons, others as a list. A channel without "
        "buttons sends numbered lines.",
    )
    list_label: str = Field(
        default="Menu", max_length=MAX_BUTTON_LENGTH, description="The button that opens a list."
    )

    def offered(self) -> Choices | None:
        """Return the choices, if any. Raises `BadChoices`."""
        options = tuple(Choice(**each.model_dump()) for each in self.choices)
        return Choices(options, self.list_label) if options else None

    @model_validator(mode="after")
    def _one_recipient(self) -> SendBody:
        if (self.to is None) == (self.conversation_id is None):
            raise ValueError("give either to or conversation_id")
        return self


class SentMessageResponse(ResponseBody):
    """The queued messages, one id each, in sending order."""

    conversation_id: ConversationId
    send_ids: list[SendId]
    status: str = "queued"
