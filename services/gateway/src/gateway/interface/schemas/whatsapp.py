"""Request and response schemas for WhatsApp sessions and sending."""

from typing import Annotated, Any
from uuid import UUID

from pydantic import ConfigDict, Field, model_validator

from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel.ids import ChannelId, ConversationId, SendId

Text = Annotated[str, Field(min_length=1, max_length=4096)]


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


class PairingCodeRequest(RequestBody):
    phone: str = Field(max_length=40, examples=["+628123456789"])


class PairingCodeResponse(ResponseBody):
    code: str = Field(examples=["ABCD-ABCD"])


class PasskeyAssertion(RequestBody):
    """The JSON of a WebAuthn credential, as `credential.toJSON()` returns it."""

    model_config = ConfigDict(extra="ignore")

    id: str = Field(max_length=2000)
    raw_id: str = Field(alias="rawId", max_length=2000)
    type: str = Field(default="public-key", max_length=40)
    response: dict[str, Any]


class QrResponse(ResponseBody):
    mimetype: str = "image/png"
    data: str = Field(description="Base64.")


class SendBody(RequestBody):
    """A message to an existing conversation, or to a phone number, which finds or opens one."""

    to: str | None = Field(default=None, max_length=40, examples=["+628123456789"])
    conversation_id: UUID | None = None
    channel_id: UUID | None = Field(
        default=None,
        description="Used with `to`. Optional if the shop has exactly one active channel.",
    )
    text: Text

    @model_validator(mode="after")
    def _one_recipient(self) -> "SendBody":
        if (self.to is None) == (self.conversation_id is None):
            raise ValueError("give either to or conversation_id")
        return self


class SentMessageResponse(ResponseBody):
    """The queued messages, one id each, in sending order."""

    conversation_id: ConversationId
    send_ids: list[SendId]
    status: str = "queued"
