"""Request and response schemas for conversations, messages and notes."""

from base64 import b64decode
from collections.abc import Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import Field, model_validator

from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.services.conversations.inbox_service import InboxChanges
from commerce_agent.application.services.inbound.attachments import BadFile
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import CustomerId, LabelId, NoteId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from gateway.interface.schemas.common import Moment, RequestBody, ResponseBody, read_fields
from gateway.interface.schemas.knowledge import SourceResponse
from shared.channels.attention import Attention
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId


class ConversationLabelResponse(ResponseBody):
    id: LabelId
    name: str
    color: str


class ConversationResponse(ResponseBody):
    """A chat with one customer on one number.

    The reasons in `attention` are:

    - `not_delivered`: a reply, a notification or a member's message failed for good.
    - `arrived_late`: a message was over two hours old or came from the history, so the AI did not
      answer it.
    - `unreadable`: a message arrived without its content.
    - `not_answered`: the AI resumed a handed-over conversation before any member had replied.
    - `cannot_pay`: the payment provider gave no link or code, and no other method fits.
    - `deal_waiting`: a deal waits for approval.

    A new reason reopens the conversation and emits `conversation.attention_needed`. The list is
    emptied when staff reply, resolve the conversation or return it to the AI. An undecided deal
    adds its reason again.
    """

    id: ConversationId
    channel_id: ChannelId
    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    owner: str = Field(description="Who replies: ai, person or paused.")
    owner_reason: str | None
    state: str
    trouble: str | None = Field(description="The problem that stops the AI from replying.")
    handover: Mapping[str, Any] | None
    unanswered: int
    first_unanswered_at: datetime | None
    last_message_at: datetime | None
    last_text: str | None
    last_by: str | None = Field(description="customer, ai, staff, phone or platform.")
    version: int
    created_at: datetime
    status: ConversationStatus
    priority: TicketPriority
    unread: int = Field(description="Customer messages that staff have not read.")
    waiting_since: datetime | None = Field(
        description="Since when the customer has waited for a reply."
    )
    assignee: UserId | None
    assignee_name: str | None
    team: str
    snoozed_until: datetime | None
    ai_returns_at: datetime | None = Field(
        description="When the AI takes over again unless staff reply."
    )
    labels: list[ConversationLabelResponse]
    needs_person: bool = Field(
        default=False,
        description="It has an `attention` reason, or the customer waits and the AI will not or"
        " cannot answer, or staff owe an answer or the decision on a deal.",
    )
    attention: list[Attention] = Field(
        default=[], description="Why it needs a person even if the AI goes on answering."
    )
    orders_to_fulfil: int = Field(
        default=0, description="The customer's paid orders that have not left the shop yet."
    )


class ConversationUpdate(RequestBody):
    """Changes to a conversation. Omitted fields keep their values.

    Assigning it to a member takes it over from the AI; resolving it returns it to the AI.
    """

    status: ConversationStatus | None = None
    snoozed_until: Moment | None = Field(
        default=None,
        description=(
            "Used with status `snoozed`. If omitted, the snooze lasts until the customer writes."
        ),
    )
    priority: TicketPriority | None = None
    assignee: UserId | None = Field(default=None, description="Null removes the assignee.")
    team: str | None = Field(default=None, max_length=limits.TEAM)
    read: bool = Field(
        default=False, description="Mark all messages, and the caller's mention, as read."
    )

    def wanted(self, reader: UserId | None = None) -> InboxChanges:
        values = read_fields(self, ConversationUpdate)
        return InboxChanges(**values, unassign="assignee" in self.model_fields_set, reader=reader)


class BulkUpdate(ConversationUpdate):
    conversation_ids: list[ConversationId] = Field(min_length=1, max_length=limits.ASSIGNED_CHATS)


class BulkUpdateResponse(ResponseBody):
    changed: list[ConversationId] = Field(description="The requested conversations that exist.")


class NoteCreate(RequestBody):
    text: str = Field(
        min_length=1,
        max_length=limits.PARAGRAPH,
        description="`@Ani` mentions the member with that name.",
    )


class NoteResponse(ResponseBody):
    id: NoteId
    author: str
    text: str
    mentions: list[UserId]
    created_at: datetime


class ActivityResponse(ResponseBody):
    id: UUID
    name: str = Field(examples=["conversation.taken_over"])
    body: Mapping[str, Any]
    at: datetime


class FileBody(RequestBody):
    data: str = Field(min_length=1, description="Base64; at most 16 MB.")
    name: str | None = Field(default=None, max_length=limits.NAME)

    def decoded(self) -> bytes:
        """Decode the base64 data. Raises `BadFile`."""
        try:
            return b64decode(self.data, validate=True)
        except ValueError as error:
            raise BadFile from error


class StaffMessage(RequestBody):
    text: str = Field(default="", max_length=limits.MESSAGE)
    file: FileBody | None = Field(
        default=None, description="An image, audio, video or document. `text` becomes its caption."
    )
    reply_to: str | None = Field(
        default=None, max_length=limits.MESSAGE_ID, description="WhatsApp id of a message to quote."
    )

    @model_validator(mode="after")
    def _require_content(self) -> StaffMessage:
        if not self.text and self.file is None:
            raise ValueError("a message needs a text, a file, or both")
        return self


class MessageResponse(ResponseBody):
    id: UUID
    direction: str
    by: str = Field(description="customer, ai, staff, phone or platform.")
    kind: str
    content_type: str = Field(
        description="`text`, `image`, `voice`, `video`, `document`, `sticker`, `location`, "
        "`contact`, `list_reply` (a tap on a choice), `order` (a catalogue cart), `product`, "
        "`view_once`, `unsupported` (such as a poll) or `unknown` (not readable)."
    )
    text: str | None
    content: Mapping[str, Any] = Field(
        description="The details, as far as they apply. `media` has a file's type, name, size and "
        "path, and `file.problem` says why it was not stored. A location has `latitude` and "
        "`longitude`. `row_id` is the tapped choice. `order` has a cart's `id`, `item_count`, "
        "`total` and `currency`. `title` names a product, and with `kind` describes unsupported "
        "content. `quoted` is the quoted message; `quoted.edit` marks an edit of it. "
        "`original_body` is the text before an edit overwrote it. `referral` describes an ad. "
        "`automatic` marks the phone's greeting or away message "
        "(`confirmed`, `instant` or `repeated`). "
        "`needs_no_reply` says why a late message needs none (`thanks`, `keyword` or `blocked`)."
    )
    state: str
    ack: int | None
    native_id: str | None
    reply_to: str | None
    reply_id: UUID | None
    author: str | None
    error_code: str | None
    error_detail: str | None = Field(default=None, description="Why a send failed.")
    silence_reason: str | None = Field(
        default=None,
        description="Why the AI sent no reply to this message. Empty after the retention period.",
    )
    description: str = Field(
        default="",
        description="The text, preceded by a bracketed description of any non-text content.",
    )
    transcript: str | None = Field(default=None, description="The words of a voice note.")
    recovered: bool
    at: datetime
    edited_at: datetime | None
    revoked_at: datetime | None


class TraceStepResponse(ResponseBody):
    step: int
    call: int
    kind: str
    name: str | None
    body: Mapping[str, Any]
    result: str | None
    milliseconds: int | None
    at: datetime
    action: str | None = Field(default=None, description="What a tool call asked for.")
    outcome: CallOutcome | None = Field(default=None, description="What came of a tool call.")
    error: str | None = Field(default=None, description="The code of a tool call's error.")


class ReplyTraceResponse(ResponseBody):
    id: UUID
    conversation_id: ConversationId
    state: str
    outcome: str | None
    reply_id: UUID | None
    discards: int
    llm_config_name: str | None
    model: str | None
    prompt_version: str | None
    tokens_in: int
    tokens_out: int
    started_at: datetime
    ended_at: datetime | None
    steps: list[TraceStepResponse]
    sources: list[SourceResponse] = []
    journal_removed_at: datetime | None = None
    reason: str | None = Field(default=None, description="Of a hand-over or a fallback reply.")
    explanations: list[str] = []
