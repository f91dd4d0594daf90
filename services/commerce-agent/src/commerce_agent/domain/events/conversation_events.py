"""Domain events of conversations, used by live streams, the console and webhooks."""

from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar
from uuid import UUID

from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationEvent(DomainEvent):
    """Base class for conversation events."""

    conversation_id: ConversationId


@dataclass(frozen=True, kw_only=True, slots=True)
class MessageReceived(ConversationEvent):
    """A customer wrote, or staff typed on the phone (``direction`` ``out``)."""

    name: ClassVar[str] = "conversation.message_received"

    message_id: UUID
    direction: str
    recovered: bool = False
    was_unreadable: bool = False
    """True for the second event of a message that first arrived without its content."""


@dataclass(frozen=True, kw_only=True, slots=True)
class MessageChanged(ConversationEvent):
    """A message was edited, revoked or reacted to; ``change`` says which."""

    name: ClassVar[str] = "conversation.message_changed"

    change: str
    native_id: str


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationReplied(ConversationEvent):
    """The AI's reply was committed and its parts were queued for sending."""

    name: ClassVar[str] = "conversation.replied"

    turn_id: UUID
    reply_id: UUID
    bubbles: int
    lease_epoch: int
    """The lease epoch of the worker that committed the reply."""
    fence: int
    """The conversation's lease epoch at commit time. The audit compares the two."""


@dataclass(frozen=True, kw_only=True, slots=True)
class StayedSilent(ConversationEvent):
    """The AI ended a turn without a reply, because these messages need none."""

    name: ClassVar[str] = "conversation.stayed_silent"

    turn_id: UUID
    message_ids: tuple[UUID, ...]


@dataclass(frozen=True, kw_only=True, slots=True)
class StaffReplied(ConversationEvent):
    """A staff member replied through the platform."""

    name: ClassVar[str] = "conversation.staff_replied"

    reply_id: UUID
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationTakenOver(ConversationEvent):
    """Staff took over the conversation."""

    name: ClassVar[str] = "conversation.taken_over"

    actor: str
    owner_epoch: int


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationPaused(ConversationEvent):
    """The AI was paused because staff typed on the phone, or for the whole shop."""

    name: ClassVar[str] = "conversation.paused"

    owner_epoch: int
    whole_shop: bool = False
    cause: str = ""
    """The error's code, if the shop's model cannot answer."""


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationAssisted(ConversationEvent):
    """The AI was paused because the mode of the number or contact leaves the chat to staff."""

    name: ClassVar[str] = "conversation.assisted"

    owner_epoch: int


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationReturned(ConversationEvent):
    """The conversation was returned to the AI."""

    name: ClassVar[str] = "conversation.returned"

    actor: str
    owner_epoch: int
    note: str = ""
    """A note for the AI on what happened while it was not replying."""


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationHandedOver(ConversationEvent):
    """The conversation was handed over to staff and the customer was notified."""

    name: ClassVar[str] = "conversation.handed_over"

    reason: str
    owner_epoch: int
    is_outage: bool = False
    """The shop's model cannot answer, and `ConversationPaused` follows at once.

    Only programs need this event. Alerts, reports and the timeline go by the pause.
    """


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationMoved(ConversationEvent):
    """The status changed. ``until`` is the latest end of a snooze."""

    name: ClassVar[str] = "conversation.moved"

    actor: str
    before: str
    after: str
    until: datetime | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationAssigned(ConversationEvent):
    """The assignee or team changed."""

    name: ClassVar[str] = "conversation.assigned"

    actor: str
    assignee: UUID | None
    team: str


@dataclass(frozen=True, kw_only=True, slots=True)
class NoteWritten(ConversationEvent):
    """A staff member wrote an internal note. ``mentions`` are the mentioned members."""

    name: ClassVar[str] = "conversation.note_written"

    note_id: UUID
    actor: str
    mentions: tuple[UUID, ...]


@dataclass(frozen=True, kw_only=True, slots=True)
class AnswerDelayed(ConversationEvent):
    """A reply is delayed because no model is available; ``cause`` is an error code for staff."""

    name: ClassVar[str] = "conversation.answer_delayed"

    cause: str


@dataclass(frozen=True, kw_only=True, slots=True)
class AttentionNeeded(ConversationEvent):
    """The conversation needs a person for a new ``reason``, a value of `Attention`."""

    name: ClassVar[str] = "conversation.attention_needed"

    reason: str


@dataclass(frozen=True, kw_only=True, slots=True)
class SendProgressed(ConversationEvent):
    """WhatsApp echoed an outbound message or reported its delivery status."""

    name: ClassVar[str] = "conversation.send_progressed"

    send_id: UUID
    ack: int | None = None
    error_code: str | None = None
    """The reason, if WhatsApp reported that the message could not be delivered."""


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationsMerged(ConversationEvent):
    """Another conversation with the same customer was merged into this one."""

    name: ClassVar[str] = "conversation.merged"

    merged_id: UUID


@dataclass(frozen=True, kw_only=True, slots=True)
class ParticipantJoined(ConversationEvent):
    """A member became a participant, and sees the conversation regardless of visibility."""

    name: ClassVar[str] = "conversation.joined"

    member_id: UUID
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class ParticipantLeft(ConversationEvent):
    """A member stopped being a participant."""

    name: ClassVar[str] = "conversation.left"

    member_id: UUID
    actor: str
