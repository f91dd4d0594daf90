"""WhatsApp over HTTP: sessions and sending."""

from typing import Annotated, Any
from uuid import UUID

from pydantic import ConfigDict, Field, model_validator

from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel.ids import ChannelId, ConversationId, SendId

Text = Annotated[str, Field(min_length=1, max_length=4096)]


class WhatsAppSessionResponse(ResponseBody):
    """``status`` is WAHA's own word in lower case; ``missing``: WAHA knows no such session."""

    channel_id: ChannelId
    session: str
    status: str
    phone: str | None = None
    engine: str | None = None
    next_step: str | None = Field(default=None, description="What to do, unless it is `working`.")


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
    """Either a conversation that exists, or a phone number, which finds or opens one."""

    to: str | None = Field(default=None, max_length=40, examples=["+628123456789"])
    conversation_id: UUID | None = None
    channel_id: UUID | None = Field(
        default=None, description="With `to`; may be left out if there is one active channel."
    )
    text: Text

    @model_validator(mode="after")
    def _one_recipient(self) -> "SendBody":
        if (self.to is None) == (self.conversation_id is None):
            raise ValueError("give either to or conversation_id")
        return self


class SentMessageResponse(ResponseBody):
    """Queued: each id is one bubble, sent in this order."""

    conversation_id: ConversationId
    send_ids: list[SendId]
    status: str = "queued"
