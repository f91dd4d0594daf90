"""Port for the outbox of WhatsApp messages: committed here, sent by the messenger."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId, TurnId
from commerce_agent.domain.value_objects.questions import OpenQuestion
from shared.channels.choices import Choices
from shared.channels.events import StatusEvent
from shared.kernel.ids import ChannelId, ConversationId, SendId


class SendKind(StrEnum):
    """The origin of a send. AI replies and holding lines are dropped if the owner has changed."""

    AI = "ai"
    STAFF = "staff"
    NOTICE = "notice"
    HOLDING = "holding"
    FOLLOW_UP = "follow_up"
    """Checked again when it is claimed, and never resent."""
    BROADCAST = "broadcast"
    """Needs marketing consent, yields to other sends, and does not reorder the inbox."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MessagePart:
    """One message to send: text, or a media file with an optional caption."""

    body: str = ""
    media: Mapping[str, Any] | None = None
    fallback: MessagePart | None = None
    """Sent in place of the whole reply if the 24-hour window has closed by then."""
    choices: Choices | None = None
    """Buttons or a list below the text. A channel without buttons gets numbered lines."""
    is_generated: bool = False
    """True for a staff message that code wrote, such as payment details."""
    question: OpenQuestion | None = None
    """The question of code's own that this message asks."""
    is_last_question: bool = True
    """False if the reply asks something else too, so that an answer may be to either."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EchoedSend:
    """The send that an echo or a receipt refers to."""

    id: SendId
    conversation_id: ConversationId
    claimed_at: datetime | None = None
    is_template: bool = False
    """This and ``claimed_at`` are set only by `SendStore.find_reported`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UnannouncedOrder:
    """An unpaid or free order that was placed in a chat where no message has named it yet."""

    order_id: OrderId
    placed_at: datetime
    is_queued: bool
    """An AI reply names it and has not been sent yet."""


class SendStore(Protocol):
    """The outgoing messages of one tenant. Callers hold the conversation's lock when they write."""

    async def add(
        self,
        conversation: Conversation,
        parts: Sequence[MessagePart],
        *,
        kind: SendKind,
        reply_id: ReplyId,
        turn_id: TurnId | None = None,
        author: str | None = None,
        reply_to: str | None = None,
        quiet_from: datetime | None = None,
        activity_id: UUID | None = None,
    ) -> list[SendId]:
        """Append messages to the conversation's send queue, with the messenger's tasks.

        They are cancelled if they still wait at ``quiet_from``. A broadcast message or follow-up
        that waits ahead of them is woken, so that its claim can end it without delaying them.
        The undo of ``activity_id``, by default the current request's, cancels them while they wait.

        Nothing is queued for a private contact. A staff message then raises `ContactIsPrivate`.
        """
        ...

    async def has(self, reply_id: ReplyId) -> bool:
        """Check whether a reply with this id was already queued."""
        ...

    async def unannounced_orders(self, conversation: Conversation) -> list[UnannouncedOrder]:
        """List the orders placed in this conversation that its customer was not told of."""
        ...

    async def withdraw(self, conversation_id: ConversationId, reply_id: ReplyId) -> bool:
        """Withdraw an AI reply of which the messenger has claimed no part yet.

        Its sends are cancelled, the messages that it answered become pending again, and its turn
        reopens. Returns ``False`` if it is too late or there is no such reply.
        """
        ...

    async def find_conversation(
        self, channel_id: ChannelId, native_id: str
    ) -> ConversationId | None:
        """Find the conversation of the send with this WhatsApp id."""
        ...

    async def acknowledge(
        self, channel_id: ChannelId, native_id: str, ack: int
    ) -> list[EchoedSend]:
        """Record a receipt on the sends that have not failed, and return them.

        The highest level wins.
        """
        ...

    async def find_reported(self, channel_id: ChannelId, status: StatusEvent) -> EchoedSend | None:
        """Find the claimed send that a status is about, by its own id or its WhatsApp id."""
        ...

    async def record_charge(self, channel_id: ChannelId, status: StatusEvent) -> EchoedSend | None:
        """Keep a status's pricing and time of delivery, and return what `find_reported` does."""
        ...

    async def record_status(self, send_id: SendId, status: StatusEvent) -> bool:
        """Apply a status, and return ``False`` if it tells nothing new.

        Delivered and read outrank failed, which outranks sent. An unfinished send is woken so that
        the messenger completes it, and one that was given up as unknown becomes sent.
        """
        ...

    async def resend(
        self, send_id: SendId, failure: StatusEvent, *, delays: Sequence[timedelta]
    ) -> bool:
        """Queue a send again that was accepted and then failed, after the next of ``delays``.

        Returns ``False`` and changes nothing if the delays are used up, a later message has gone
        out, the message is no longer allowed, or the failure is nothing new.
        """
        ...

    async def undelivered(self, conversation_id: ConversationId) -> list[SendId]:
        """List the conversation's failed sends of the kinds whose failure needs a person."""
        ...

    async def asks_open_question(self, conversation: Conversation, native_id: str) -> bool:
        """Check that a send's reply has the basket's recap, or is the last and has a question."""
        ...

    async def find_last_choices(self, conversation_id: ConversationId) -> Choices | None:
        """Return the choices of the conversation's last sent message, if it has any."""
        ...

    async def echo(
        self, channel_id: ChannelId, native_id: str, *, call_window: timedelta
    ) -> EchoedSend | None:
        """Match an outgoing message to a send by its reserved or reported id, and record the echo.

        The echo completes a send whose outcome is unknown or that awaits a retry, but only if the
        last claim is older than ``call_window``: while a call may be running, its outcome decides.
        """
        ...

    async def echo_by_text(
        self,
        conversation_id: ConversationId,
        native_id: str,
        text: str,
        *,
        call_window: timedelta,
        memory: timedelta,
    ) -> EchoedSend | None:
        """Do as `echo` for an unknown id, matching by text.

        Candidates are sends whose call is running, or whose outcome is unknown or was unknown
        within ``memory``.
        """
        ...
