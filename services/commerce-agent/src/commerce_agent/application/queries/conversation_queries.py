"""What screens and REST show of conversations."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final, Literal, Protocol, TypeAlias
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.services.text.message_text import describe, describe_attachment
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    ConversationStatus,
    Owner,
)
from commerce_agent.domain.value_objects.ids import CustomerId, LabelId, ReplyId, TurnId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel.errors import NotFound
from shared.kernel.ids import ChannelId, ConversationId, TenantId


class ReplyNotFound(NotFound):
    """No turn made this reply."""

    code = "reply_not_found"
    message = "No turn made this reply."


@dataclass(frozen=True, slots=True, kw_only=True)
class ConversationFilter:
    """What a list is narrowed to; ``None`` leaves it as wide as it is."""

    owner: Owner | None = None
    status: ConversationStatus | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    team: str | None = None
    label_id: LabelId | None = None
    unread: bool | None = None
    text: str | None = None
    """Stands in a message, in the customer's name or number, or in the number of an order."""


Speaker: TypeAlias = Literal["customer", "ai", "staff", "phone", "platform"]
"""``phone``: typed on the shop's phone; ``platform``: a notice or holding line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelSummary:
    """As much of a label as a list shows."""

    id: LabelId
    name: str
    color: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ConversationRow:
    id: ConversationId
    channel_id: ChannelId
    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    address: str
    owner: Owner
    owner_reason: str | None
    state: ConversationState
    trouble: str | None
    """Code of what keeps the AI from answering; ``None``: nothing does."""
    handover: Mapping[str, Any] | None
    """``reason``, ``summary`` and ``team`` of the last hand-over."""
    unanswered: int
    first_unanswered_at: datetime | None
    last_message_at: datetime | None
    last_text: str | None
    """The latest message in either direction, in short."""
    last_by: Speaker | None
    version: int
    created_at: datetime
    status: ConversationStatus
    priority: TicketPriority
    unread: int
    """What the customer has written since staff last looked."""
    waiting_since: datetime | None
    """Since when nobody at all has answered."""
    assignee: UserId | None
    assignee_name: str | None
    team: str
    snoozed_until: datetime | None
    ai_returns_at: datetime | None
    labels: tuple[LabelSummary, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ActivityRow:
    """A line between the messages: who took over, assigned, labelled, resolved. ``name`` and
    ``body`` are the event's."""

    id: UUID
    name: str
    body: Mapping[str, Any]
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageRow:
    """One bubble of the thread, whoever sent it."""

    id: UUID
    direction: Literal["in", "out"]
    by: Speaker
    kind: Literal["message", "reaction"]
    content_type: str
    text: str | None
    content: Mapping[str, Any]
    state: str
    """Of a customer's message ``waiting`` or how it was answered; of a send its state."""
    ack: int | None
    """How far it came: -1 error, 1 server, 2 device, 3 read, 4 played."""
    native_id: str | None
    reply_to: str | None
    """WhatsApp id of the message quoted or reacted to."""
    reply_id: ReplyId | None
    """Of an AI bubble: leads to `why`. Of a customer's message: what answered it."""
    author: str | None
    error_code: str | None
    recovered: bool
    at: datetime
    edited_at: datetime | None
    revoked_at: datetime | None
    error_detail: str | None = None
    """Why a send failed, for staff to read."""

    @property
    def description(self) -> str:
        """The text, preceded by a bracketed description of anything that is not text."""
        return describe(self.content_type, self.text, self.content)

    @property
    def attachment(self) -> str:
        """A description of the part that is not text."""
        return describe_attachment(self.content_type, self.content)


@dataclass(frozen=True, slots=True, kw_only=True)
class StepRow:
    """One step of a journal: what was read, said, asked of a tool, refused or thrown away."""

    step: int
    call: int
    kind: Literal["read", "model", "tool", "check", "discard"]
    name: str | None
    body: Mapping[str, Any]
    result: str | None
    milliseconds: int | None
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnRow:
    """Why a reply says what it says."""

    id: TurnId
    conversation_id: ConversationId
    state: str
    outcome: str | None
    reply_id: ReplyId | None
    discards: int
    llm_config_name: str | None
    model: str | None
    prompt_version: str | None
    tokens_in: int
    tokens_out: int
    started_at: datetime
    ended_at: datetime | None
    steps: tuple[StepRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class ParticipantRow:
    member_id: UserId
    name: str
    added_by: str
    since: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftRow:
    """What one member has begun to write."""

    text: str
    updated_at: datetime


NO_FILTER: Final = ConversationFilter()


class ConversationQueries(Protocol):
    """Reads of one tenant's conversations."""

    async def get(self, tenant_id: TenantId, conversation_id: ConversationId) -> ConversationRow:
        """Raises `ConversationNotFound`."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        which: ConversationFilter = NO_FILTER,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ConversationRow]:
        """A page, the latest message first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def messages(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[MessageRow]:
        """Both sides of the thread, the latest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        ...

    async def activity(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ActivityRow]:
        """What happened between the messages, the latest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        ...

    async def notes(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Note]:
        """What staff wrote to each other, the latest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        ...

    async def participants(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> Sequence[ParticipantRow]:
        """Who takes part beside the one who has it, by name. Raises `ConversationNotFound`."""
        ...

    async def draft(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId
    ) -> DraftRow | None:
        """What this member has begun to write there. Raises `ConversationNotFound`."""
        ...

    async def why(self, tenant_id: TenantId, reply_id: ReplyId) -> TurnRow:
        """The turn that made a reply, with its journal. Raises `ReplyNotFound`."""
        ...
