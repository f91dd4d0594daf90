"""Request and response schemas for quick replies."""

from typing import Annotated, Any

from pydantic import Field

from commerce_agent.domain.entities.quick_reply import QuickReply, ReplyDraft
from commerce_agent.domain.value_objects.ids import QuickReplyId
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields
from shared.kernel.ids import ConversationId

Shortcut = Annotated[str, Field(min_length=1, max_length=33, examples=["/hello"])]
Content = Annotated[
    str, Field(min_length=1, max_length=4000, examples=["Halo {{customer.name}}, ada yang bisa?"])
]
ShortText = Annotated[str, Field(max_length=60)]
Image = Annotated[
    str, Field(max_length=300, description="Path of an image to send before the text.")
]


class QuickReplyCreate(RequestBody):
    shortcut: Shortcut
    content: Content
    category: ShortText = ""
    team: ShortText = Field(default="", description="If empty, all teams can use it.")
    image: Image = ""

    def draft(self) -> ReplyDraft:
        """Build a draft. Raises `BadShortcut`, `BadText`, `UnknownVariable`, `InvalidTemplate`."""
        return ReplyDraft(**self.model_dump())


class QuickReplyUpdate(RequestBody):
    shortcut: Shortcut | None = None
    content: Content | None = None
    category: ShortText | None = None
    team: ShortText | None = None
    image: Image | None = None
    active: bool | None = None

    def wanted(self) -> dict[str, Any]:
        return {name: value for name, value in self.changes().items() if value is not None}


class QuickReplyResponse(ResponseBody):
    id: QuickReplyId
    shortcut: str
    content: str
    category: str
    team: str
    image: str
    active: bool
    used: int = Field(description="The number of times it was sent.")
    version: int

    @classmethod
    def of(cls, reply: QuickReply) -> "QuickReplyResponse":
        state = {name: getattr(reply, name) for name in ("id", "active", "used", "version")}
        return cls(**read_fields(reply.draft, cls, but=state), **state)


class ExpandBody(RequestBody):
    text: Annotated[str, Field(min_length=1, max_length=4096)]
    conversation_id: ConversationId | None = Field(
        default=None, description="The conversation whose customer fills the variables."
    )


class ExpandedTextResponse(ResponseBody):
    text: str
    missing: list[str] = Field(description="Variables that had no value and were left blank.")
    image: str
