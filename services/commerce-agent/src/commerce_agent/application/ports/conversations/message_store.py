"""Port for stored messages: those from customers and those typed on the shop's phone."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final, Literal, Protocol

from commerce_agent.application.ports.channels import FileReference
from commerce_agent.domain.services.inbound.auto_replies import AutoReply, ChatLine, TextUse
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, ReplyId
from shared.channels.events import ContentType, MessageEvent
from shared.kernel.ids import ChannelId, ConversationId, InboxId

THROUGH_API: Final = "through_api"
"""Content key that marks an outgoing message as sent by a program, not from the phone."""
ORIGINAL_BODY: Final = "original_body"
"""Content key that holds the first text of a message that an edit has overwritten."""
EARLIER: Final = "earlier"
"""Content key that marks a message from before its number was linked. It is only context."""
DEFERRED_MEDIA: Final = "deferred_media"
"""Content key that holds ``media`` while its download is put off."""
ANSWERS_AI: Final = "answers_ai"
"""Content key that marks a message from the phone as the answer to the AI's question to staff."""
AUTOMATIC: Final = "automatic"
"""Key in the content of an automatic reply of WhatsApp Business; its value is an `AutoReply`."""


class MessageResolution(StrEnum):
    """The way in which a customer's message was answered or dismissed."""

    AI = "ai"
    PERSON = "person"
    HANDED_OVER = "handed_over"
    REVOKED = "revoked"
    RECOVERED = "recovered"
    REFUSED = "refused"
    NOTHING_TO_ANSWER = "nothing_to_answer"


@dataclass(frozen=True, slots=True, kw_only=True)
class NewMessage:
    """A message to store. It is unique by (channel, direction, kind, native id)."""

    id: MessageId
    channel_id: ChannelId
    conversation_id: ConversationId
    direction: Literal["in", "out"]
    native_id: str
    sender: str
    content_type: str
    sent_at: datetime
    received_at: datetime | None = None
    """The event's arrival time, which orders messages within a second. ``None`` means now."""
    kind: Literal["message", "reaction"] = "message"
    seq: int | None = None
    body: str | None = None
    content: Mapping[str, Any] = field(default_factory=dict)
    reply_to: str | None = None
    inbox_id: InboxId | None = None
    inbox_sequence: int | None = None
    recovered: bool = False
    answered_how: MessageResolution | None = None
    answered_by: ReplyId | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredMessage:
    """A message that is already stored."""

    id: MessageId
    conversation_id: ConversationId
    customer_id: CustomerId
    direction: str
    content_type: str
    original: str | None
    """The text as first received, before any edits."""
    body: str | None
    is_revoked: bool
    answered_how: MessageResolution | None
    answered_by: ReplyId | None
    native_id: str = ""
    edited_at: datetime | None = None
    edit_ids: tuple[str, ...] = ()
    """The readable edits of it that have been applied."""
    is_broadcast: bool = False
    """True if it came through a phone's broadcast list."""

    @property
    def is_stub(self) -> bool:
        """Whether it stands for a message whose content did not arrive."""
        is_empty = self.content_type == ContentType.UNKNOWN and self.body is None
        return is_empty and not self.is_revoked


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingMessage:
    """An unanswered customer message, as the AI reads it."""

    id: MessageId
    content_type: str
    body: str | None
    content: Mapping[str, Any]
    reply_to: str | None
    sent_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingAttachment:
    """An attachment that has not been downloaded yet."""

    channel_id: ChannelId
    conversation_id: ConversationId
    wanted: FileReference
    filename: str | None
    is_customer_voice_note: bool = False
    """False if the customer is blocked."""
    is_staff_voice_note: bool = False
    proof_from: CustomerId | None = None
    """The customer who sent it, if it is a photo or a document and they are not blocked."""
    caption: str = ""
    quoted: Mapping[str, str] | None = None
    """The sources of the file, if it is the image that the message points to."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingVoiceNote:
    """A downloaded voice note that has not been transcribed yet."""

    conversation_id: ConversationId
    native_id: str
    path: str
    mimetype: str
    is_from_customer: bool = True


@dataclass(frozen=True, slots=True)
class ReplyRecord:
    """The result of marking messages as dealt with by the AI."""

    count: int
    """The number of messages that the reply answers."""
    oldest_waiting: datetime | None
    """The arrival time of the oldest message that is still pending."""


class MessageStore(Protocol):
    """Messages of one tenant. Callers hold the conversation's lock when they write."""

    async def find(
        self, channel_id: ChannelId, native_id: str, *, direction: str | None = None
    ) -> StoredMessage | None:
        """Find the message (not a reaction) with this WhatsApp id."""
        ...

    async def find_quoted(
        self, conversation_id: ConversationId, native_id: str
    ) -> PendingMessage | None:
        """Find the chat's message or send with this WhatsApp id. A send's media is its ``file``."""
        ...

    async def add(self, message: NewMessage) -> bool:
        """Insert a message. Returns ``False``, and stores nothing, if it is a duplicate."""
        ...

    async def add_new(self, message: NewMessage) -> None:
        """Insert a message that `Intake.lock_chat` found to be new."""
        ...

    async def replace(self, message: NewMessage) -> None:
        """Overwrite the stored message that has this ``id``."""
        ...

    async def record_anomaly(
        self, *, channel_id: ChannelId, message_id: MessageId, inbox_id: InboxId, reason: str
    ) -> None:
        """Record for review that a known id arrived with another sender or other content."""
        ...

    async def present(self, ids: Sequence[MessageId]) -> Mapping[MessageId, PendingMessage]:
        """Return the current content of these messages, omitting revoked ones."""
        ...

    async def settle(
        self,
        conversation_id: ConversationId,
        how: MessageResolution,
        *,
        by: ReplyId | None = None,
        until: datetime | None = None,
        with_unclaimed: bool = False,
    ) -> int:
        """Mark pending messages as answered, all or those sent up to ``until``; return the count.

        ``with_unclaimed`` includes messages whose AI reply has not started sending. The new owner
        epoch will block that reply, and they must not become pending again.
        """
        ...

    async def answer(
        self,
        conversation_id: ConversationId,
        ids: Sequence[MessageId],
        *,
        by: ReplyId,
        how: MessageResolution = MessageResolution.AI,
    ) -> ReplyRecord:
        """Mark those of ``ids`` that are still pending as answered by the AI."""
        ...

    async def typed_since(
        self, conversation_id: ConversationId, sent_at: datetime, *, only_takeovers: bool = False
    ) -> MessageId | None:
        """Find a message typed on the phone after ``sent_at``. Its author saw all earlier ones."""
        ...

    async def recent_lines(
        self, conversation_id: ConversationId, *, since: datetime
    ) -> Sequence[ChatLine]:
        """List the customer's messages and those typed on the phone since then."""
        ...

    async def find_shop_reaction(
        self, conversation_id: ConversationId, native_id: str
    ) -> tuple[MessageId, datetime] | None:
        """Return the shop's reaction to a customer's message, and the time of that message."""
        ...

    async def text_use(
        self, channel_id: ChannelId, body: str, *, besides: ConversationId
    ) -> TextUse:
        """Look for this text among the latest messages sent from the shop's phone."""
        ...

    async def mark_automatic(
        self, conversation_id: ConversationId, message_id: MessageId, how: AutoReply
    ) -> None:
        """Mark a phone message as automatic. Messages that it had answered become pending again."""
        ...

    async def guessed_replies(
        self, channel_id: ChannelId
    ) -> Mapping[ConversationId, Sequence[ChatLine]]:
        """List each chat's recent messages that were only guessed to be automatic, oldest first."""
        ...

    async def confirm_automatic(self, ids: Sequence[MessageId]) -> None: ...

    async def unmark_automatic(self, message_id: MessageId) -> None: ...

    async def first_waiting_since(self, conversation_id: ConversationId) -> datetime | None:
        """Return the arrival time of the oldest pending message."""
        ...

    async def last_customer_message_at(
        self, conversation_id: ConversationId, *, within: timedelta
    ) -> datetime | None:
        """Return when the customer last wrote, or ``None`` if it is longer ago than ``within``."""
        ...

    async def edit(self, message_id: MessageId, body: str | None, *, at: datetime) -> None:
        """Overwrite a message's text, and forget the choice or rating that was read from it."""
        ...

    async def record_edit(self, message: StoredMessage, edit_id: str, *, at: datetime) -> None:
        """Record the id and the time of an edit, without changing the message's text."""
        ...

    async def list_edits(self, message: StoredMessage) -> Sequence[StoredMessage]:
        """List the edits of a message that are stored as messages of their own, oldest first."""
        ...

    async def revoke(self, message_id: MessageId, *, at: datetime) -> None:
        """Mark a message as revoked. It is then no longer pending."""
        ...

    async def dismiss_replaced_reactions(self, conversation_id: ConversationId) -> bool:
        """End the wait of changed or removed reactions. Returns whether there were any."""
        ...

    async def dismiss(self, message_id: MessageId) -> None:
        """Mark a message as leaving nothing to answer."""
        ...

    async def set_ack(self, channel_id: ChannelId, native_id: str, ack: int) -> bool:
        """Record the receipt level of a phone message. Returns ``False`` if there is none."""
        ...

    async def release_media(
        self, conversation_id: ConversationId, *, within: timedelta
    ) -> Sequence[PendingMessage]:
        """Make the chat's latest deferred files downloadable, and return their messages."""
        ...

    async def file_of(self, message_id: MessageId) -> PendingAttachment | None:
        """Return a message's attachment, or ``None`` if it has none left to download."""
        ...

    async def recent_from_customer(
        self, conversation_id: ConversationId, within: timedelta | None
    ) -> Sequence[PendingMessage]:
        """Return the customer's last messages, oldest first. ``None`` means the unanswered ones."""
        ...

    async def conversation_of(self, message_id: MessageId) -> ConversationId | None: ...

    async def has_file(self, message_id: MessageId, path: str) -> bool:
        """Check whether the message exists and still has this file."""
        ...

    async def record_download(self, message_id: MessageId, kept: Mapping[str, Any]) -> None:
        """Save the download's result on the message: the file's path, or a ``problem``."""
        ...

    async def reveal(self, message_id: MessageId, event: MessageEvent) -> None:
        """Give a view-once message the content that arrived after it."""
        ...

    async def add_content(self, message_id: MessageId, entries: Mapping[str, Any]) -> None:
        """Add entries to a message's content, or replace them."""
        ...

    async def pending_voice_note(self, message_id: MessageId) -> PendingVoiceNote | None:
        """Return the voice note if it awaits its transcript and is not revoked."""
        ...

    async def save_transcript(self, message_id: MessageId, transcript: Mapping[str, Any]) -> None:
        """Save a voice note's ``text``, its ``problem``, or that it is ``pending``."""
        ...
