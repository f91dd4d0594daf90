"""Domain events of conversations, used by live streams, the console and webhooks."""

from datetime import datetime
from uuid import UUID

from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId


class ConversationEvent(DomainEvent):
    """Base class for conversation events."""

    conversation_id: ConversationId


class MessageReceived(ConversationEvent):
    """A customer wrote, or staff typed on the phone (``direction`` ``out``)."""

    name = "conversation.message_received"

    message_id: UUID
    direction: str
    recovered: bool = False
    was_unreadable: bool = False
    """True for the second event of a message that first arrived without its content."""


class MessageChanged(ConversationEvent):
    """A message was edited, revoked or reacted to; ``change`` says which."""

    name = "conversation.message_changed"

    change: str
    native_id: str


class ConversationReplied(ConversationEvent):
    """The AI's reply was committed and its parts were queued for sending."""

    name = "conversation.replied"

    turn_id: UUID
    reply_id: UUID
    bubbles: int
    lease_epoch: int
    """The lease epoch of the worker that committed the reply."""
    fence: int
    """The conversation's lease epoch at commit time. The audit compares the two."""


class StayedSilent(ConversationEvent):
    """The AI ended a turn without a reply, because these messages need none."""

    name = "conversation.stayed_silent"

    turn_id: UUID
    message_ids: tuple[UUID, ...]


class StaffReplied(ConversationEvent):
    """A staff member replied through the platform."""

    name = "conversation.staff_replied"

    reply_id: UUID
    actor: str


class ConversationTakenOver(ConversationEvent):
    """Staff took over the conversation."""

    name = "conversation.taken_over"

    actor: str
    owner_epoch: int


class ConversationPaused(ConversationEvent):
    """The AI was paused because staff typed on the phone, or for the whole shop."""

    name = "conversation.paused"

    owner_epoch: int
    whole_shop: bool = False
    cause: str = ""
    """The error's code, if the shop's model cannot answer."""


class ConversationAssisted(ConversationEvent):
    """The AI was paused because the mode of the number or contact leaves the chat to staff."""

    name = "conversation.assisted"

    owner_epoch: int


class ConversationReturned(ConversationEvent):
    """The conversation was returned to the AI."""

    name = "conversation.returned"

    actor: str
    owner_epoch: int
    note: str = ""
    """A note for the AI on what happened while it was not replying."""


class ConversationHandedOver(ConversationEvent):
    """The conversation was handed over to staff and the customer was notified."""

    name = "conversation.handed_over"

    reason: str
    owner_epoch: int
    is_outage: bool = False
    """The shop's model cannot answer, and `ConversationPaused` follows at once.

    Only programs need this event. Alerts, reports and the timeline go by the pause.
    """


class ConversationMoved(ConversationEvent):
    """The status changed. ``until`` is the latest end of a snooze."""

    name = "conversation.moved"

    actor: str
    before: str
    after: str
    until: datetime | None = None


class ConversationAssigned(ConversationEvent):
    """The assignee or team changed."""

    name = "conversation.assigned"

    actor: str
    assignee: UUID | None
    team: str


class NoteWritten(ConversationEvent):
    """A staff member wrote an internal note. ``mentions`` are the mentioned members."""

    name = "conversation.note_written"

    note_id: UUID
    actor: str
    mentions: tuple[UUID, ...]


class AnswerDelayed(ConversationEvent):
    """A reply is delayed because no model is available; ``cause`` is an error code for staff."""

    name = "conversation.answer_delayed"

    cause: str


class AttentionNeeded(ConversationEvent):
    """The conversation needs a person for a new ``reason``, a value of `Attention`."""

    name = "conversation.attention_needed"

    reason: str


class SendProgressed(ConversationEvent):
    """WhatsApp echoed an outbound message or reported its delivery status."""

    name = "conversation.send_progressed"

    send_id: UUID
    ack: int | None = None
    error_code: str | None = None
    """The reason, if WhatsApp reported that the message could not be delivered."""


class ConversationsMerged(ConversationEvent):
    """Another conversation with the same customer was merged into this one."""

    name = "conversation.merged"

    merged_id: UUID


class ParticipantJoined(ConversationEvent):
    """A member became a participant, and sees the conversation regardless of visibility."""

    name = "conversation.joined"

    member_id: UUID
    actor: str


class ParticipantLeft(ConversationEvent):
    """A member stopped being a participant."""

    name = "conversation.left"

    member_id: UUID
    actor: str
