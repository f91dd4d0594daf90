"""Read models of conversations, the inbox's views, and the sources of a reply."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from typing import Any, Final, Literal, Protocol, TypeAlias
from uuid import UUID

from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.services.text.message_text import (
    describe,
    describe_attachment,
    transcript_of,
)
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    ConversationStatus,
    Owner,
)
from commerce_agent.domain.value_objects.ids import CustomerId, LabelId, ReplyId, TurnId, UserId
from commerce_agent.domain.value_objects.replies import FactKind
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.channels.attention import Attention
from shared.kernel.errors import NotFound
from shared.kernel.ids import ChannelId, ConversationId, TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceRow:
    entry_id: UUID
    title: str
    text: str
    relevant: bool


class ReplyNotFound(NotFound):
    code = "reply_not_found"
    message = "There is no AI reply with this id."


@dataclass(frozen=True, slots=True, kw_only=True)
class ConversationFilter:
    """Filters for a list of conversations. ``None`` disables a filter."""

    owner: Owner | None = None
    status: ConversationStatus | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    team: str | None = None
    label_id: LabelId | None = None
    unread: bool | None = None
    text: str | None = None
    """Matches message text, the customer's name or number, or an order number."""
    needs_person: bool = False
    """Only the chats that are open work: staff owe a reply, an answer or a deal's decision."""
    unassigned: bool = False
    unassigned_is_work: bool = False
    """Leave the chats that need no person, such as the AI's, out of `InboxView.UNASSIGNED`."""
    ids: tuple[ConversationId, ...] | None = None
    involving: UserId | None = None
    """Only conversations that this member is assigned to or participates in.

    One in which the member has an unread mention counts as open, whatever its status.
    """


Speaker: TypeAlias = Literal["customer", "ai", "staff", "phone", "platform"]
"""``phone``: typed on the shop's phone; ``platform``: a notification or holding line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelSummary:
    """The fields of a label that lists show."""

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
    """The error code of what prevents the AI from answering, or ``None``."""
    handover: Mapping[str, Any] | None
    """``reason``, ``summary`` and ``team`` of the last hand-over."""
    unanswered: int
    first_unanswered_at: datetime | None
    last_message_at: datetime | None
    last_text: str | None
    """A preview of the latest message in either direction."""
    last_by: Speaker | None
    version: int
    created_at: datetime
    status: ConversationStatus
    priority: TicketPriority
    unread: int
    """The number of customer messages since staff last read the conversation."""
    waiting_since: datetime | None
    """The time since which neither staff nor the AI have answered."""
    assignee: UserId | None
    assignee_name: str | None
    team: str
    snoozed_until: datetime | None
    ai_returns_at: datetime | None
    labels: tuple[LabelSummary, ...]
    needs_person: bool = False
    is_test: bool = False
    is_assisted: bool = False
    is_stranger: bool = False
    """It is assisted, the shop has never answered it, and its contact has no order."""
    is_hand_over_unanswered: bool = False
    orders_to_fulfil: int = 0
    """The number of the customer's paid orders that have not left the shop yet."""
    customer_blocked: bool = False
    customer_is_private: bool = False
    last_attachment: str | None = None
    """The latest message's content type, if ``last_text`` begins with a description of it."""
    promised_at: datetime | None = None
    """Since when the customer waits for an answer that the AI promised."""
    has_agreed_order: bool = False
    """The customer agreed to order, and has left the AI's last question unanswered."""
    attention: tuple[Attention, ...] = ()
    question: Mapping[str, Any] | None = None
    """``type`` and ``text`` of the customer's last message, if the chat needs a person and ends
    with an automatic reply."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActivityRow:
    """A timeline entry, such as a takeover or an assignment.

    ``name`` and ``body`` are those of the domain event.
    """

    id: UUID
    name: str
    body: Mapping[str, Any]
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageRow:
    """One message of the thread, in either direction."""

    id: UUID
    direction: Literal["in", "out"]
    by: Speaker
    kind: Literal["message", "reaction"]
    content_type: str
    text: str | None
    content: Mapping[str, Any]
    state: str
    """For a customer's message, ``waiting`` or its resolution; for a send, its state."""
    ack: int | None
    """The receipt level: -1 error, 1 server, 2 device, 3 read, 4 played."""
    native_id: str | None
    reply_to: str | None
    """WhatsApp id of the message quoted or reacted to."""
    reply_id: ReplyId | None
    """For an AI message, the id for `get_turn`; for a customer's, the reply that answered it."""
    author: str | None
    error_code: str | None
    recovered: bool
    at: datetime
    edited_at: datetime | None
    revoked_at: datetime | None
    error_detail: str | None = None
    """The reason for a failed send, written for staff."""
    has_trace: bool = False
    """True for an AI reply and for the message that announces a hand-over."""
    silence_reason: str | None = None
    """Why the AI sent no reply to this message. Empty once the turn's journal is removed."""

    @property
    def description(self) -> str:
        """The text, preceded by a bracketed description of anything that is not text."""
        return describe(self.content_type, self.text, self.content)

    @property
    def is_staff_text(self) -> bool:
        """True for a text that a person wrote to the customer."""
        return (
            self.by in ("staff", "phone") and self.kind == "message" and self.content_type == "text"
        )

    @property
    def transcript(self) -> str | None:
        """The words of a transcribed voice note."""
        return transcript_of(self.content) or None

    @property
    def attachment(self) -> str:
        """A description of the part that is not text."""
        return describe_attachment(self.content_type, self.content)


@dataclass(frozen=True, slots=True, kw_only=True)
class StepRow:
    """One journal step: a message, model response, tool call, rejection or discarded draft."""

    step: int
    call: int
    kind: Literal["read", "model", "tool", "check", "discard"]
    name: str | None
    body: Mapping[str, Any]
    result: str | None
    milliseconds: int | None
    at: datetime
    passages: Sequence[Mapping[str, str]] | None = None
    """A model response's likely sources among the knowledge in its prompt."""
    action: str | None = None
    """This and the following fields are those of a `ToolResultStep`."""
    outcome: CallOutcome | None = None
    error: str | None = None
    details: Mapping[str, Any] = field(default_factory=dict)

    @property
    def sources(self) -> list[SourceRow]:
        """The knowledge passages that this step showed."""
        ids = [value for kind, value in self.body.get("facts", ()) if kind == FactKind.SOURCE]
        is_found = self.outcome is CallOutcome.DONE
        return [
            SourceRow(
                entry_id=UUID(entry_id),
                title=passage["title"],
                text=passage["text"],
                relevant=is_found,
            )
            for entry_id, passage in zip(ids, self.details.get("passages", ()), strict=False)
        ]


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnRow:
    """The trace of a reply: its turn, with all journal steps."""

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
    journal_removed_at: datetime | None = None
    """When retention removed the steps."""
    reason: str | None = None
    """The reason of a hand-over, or the `FallbackReason` of a fallback reply."""
    summary: str | None = None

    @property
    def sources(self) -> list[SourceRow]:
        """The knowledge passages that the model was shown, as they read at the time."""
        found = (source for step in self.steps for source in step.sources)
        sources = {(source.entry_id, source.text): source for source in found}
        for step in self.steps:
            for passage in step.passages or ():
                source = SourceRow(
                    entry_id=UUID(passage["entry_id"]),
                    title=passage["title"],
                    text=passage["text"],
                    relevant=True,
                )
                sources.setdefault((source.entry_id, source.text), source)
        return list(sources.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class ParticipantRow:
    member_id: UserId
    name: str
    added_by: str
    since: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftRow:
    """A member's draft reply."""

    text: str
    updated_at: datetime


NO_FILTER: Final = ConversationFilter()


class ConversationQueries(Protocol):
    """Read-only queries on a tenant's conversations."""

    async def get(self, tenant_id: TenantId, conversation_id: ConversationId) -> ConversationRow:
        """Raises `ConversationNotFound`."""
        ...

    async def messages(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[MessageRow]:
        """List the messages in both directions, newest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        ...

    async def get_turn(self, tenant_id: TenantId, reply_id: ReplyId) -> TurnRow:
        """Return the turn that produced a reply, with its journal. Raises `ReplyNotFound`."""
        ...


MAX_COUNT: Final = 100
"""Counting stops here, so that a count costs the same in a shop of any size."""


class InboxView(StrEnum):
    """A tab of the inbox."""

    NEEDS_PERSON = "needs_person"
    MINE = "mine"
    UNASSIGNED = "unassigned"
    ALL = "all"

    def narrow(self, which: ConversationFilter, member_id: UserId | None) -> ConversationFilter:
        """Limit a filter to this view. ``member_id`` is required for `MINE`."""
        assert member_id is not None or self is not InboxView.MINE
        is_unassigned = self is InboxView.UNASSIGNED
        is_work = self is InboxView.NEEDS_PERSON or (is_unassigned and which.unassigned_is_work)
        return replace(
            which,
            needs_person=is_work,
            unassigned=is_unassigned,
            involving=member_id if self is InboxView.MINE else None,
        )
