"""The messenger's domain: outgoing messages, pacing, timeouts and send events."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from random import Random
from typing import Any
from uuid import UUID

from shared.channels.capabilities import Capabilities, capabilities_of
from shared.channels.choices import Choices
from shared.channels.send_events import SendCancelled, SendEvent, SendFailed, SendSent, SendUnclear
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId

MEDIA_NOT_SUPPORTED = "media_not_supported"

_MAX_YIELD = timedelta(seconds=10)


class SendState(StrEnum):
    """``pending → sending → sent | failed | unknown``; ``cancelled`` before any call."""

    PENDING = "pending"
    SENDING = "sending"
    UNKNOWN = "unknown"
    SENT = "sent"
    FAILED = "failed"
    CANCELLED = "cancelled"


@dataclass(frozen=True, slots=True, kw_only=True)
class OutgoingMessage:
    """A snapshot of an outgoing message's database row."""

    tenant_id: TenantId
    id: SendId
    channel_id: ChannelId
    channel_kind: str
    conversation_id: ConversationId
    chat: str
    """The customer's address on this channel."""
    kind: str
    body: str
    media: Mapping[str, Any] | None
    """``{"type": "image", "path" | "url" | "data", "mimetype"?, "filename"?}``,
    ``{"type": "location", "latitude", "longitude", "title"?}``,
    ``{"type": "template", "name", "language", "components"}``, or ``None``: text alone."""
    reply_to: str | None
    state: SendState
    claim_no: int
    claimed_at: datetime | None
    since_claim: timedelta
    """By the database clock; zero if it was never claimed."""
    unknown_for: timedelta
    """Time in state ``unknown``. After an outage this starts long after the claim."""
    reserved_id: str | None
    echoed_id: str | None
    resent: bool
    age: timedelta
    doomed: bool
    """True if a claim would reject the message, so the typing indicator is skipped."""
    unread: tuple[str, ...]
    """Native ids of the customer's messages that get a read receipt, newest first."""
    choices: Choices | None = None
    """Buttons or a list. On a channel without buttons, ``body`` already lists them."""
    follows_unconfirmed: bool = False
    """The message before it went out moments ago and has not reached the phone yet."""
    quotes_own: bool = False
    """``reply_to`` is a message of the shop, not of the customer."""
    has_mode: bool = False
    """The chat has an AI mode, so the owner relies on her phone's unread marks and sounds."""
    needs_staff: bool = False
    """The customer waits for staff. It is read only for a chat that has a mode."""
    is_order_notification: bool = False
    """It outlives an outage, and leaves only while it matches its order."""
    awaits_history: bool = False
    """An automatic follow-up whose customer may have written what the number has yet to hear.

    It stops waiting once it would hold up a reply or a notice.
    """

    @property
    def capabilities(self) -> Capabilities:
        return capabilities_of(self.channel_kind)

    @property
    def attachment(self) -> Mapping[str, Any] | None:
        """``media`` unless it is a template, whose text a channel without templates sends."""
        return None if self.media is None or self.media.get("type") == "template" else self.media

    @property
    def is_template(self) -> bool:
        return self.media is not None and self.attachment is None

    @property
    def needs_caption(self) -> bool:
        """True for a reply or notification whose caption is needed even without the picture."""
        is_image = self.media is not None and self.media.get("type") == "image"
        return is_image and self.kind in ("ai", "notice") and bool(self.body)

    @property
    def is_broadcast(self) -> bool:
        return self.kind == "broadcast"

    @property
    def marks_read(self) -> bool:
        return bool(self.unread) if self.has_mode else not self.is_broadcast

    @property
    def marks_unread(self) -> bool:
        """True if the chat is marked unread afterwards, because sending may clear that mark."""
        return self.needs_staff and self.kind != "staff"

    @property
    def yields_to_replies(self) -> bool:
        """True if it takes no slot of the number's rate limit, and waits until all are free.

        It yields only briefly, so that a busy number does not hold a broadcast up for good.
        """
        return self.is_broadcast and self.age < _MAX_YIELD

    @property
    def is_confirmed(self) -> bool:
        """True if a status webhook has proved that the message went out.

        Where a send may be repeated, an echo may be that of an earlier call and proves less.
        """
        return self.echoed_id is not None and not self.capabilities.read_back

    @property
    def repeatable(self) -> bool:
        """True if the message may be resent after an unknown outcome.

        Notifications are resent once, if the channel could be asked for them first. Staff decide
        about their own and the AI's messages.
        """
        return self.kind == "notice" and not self.resent and self.capabilities.read_back


class ClaimOutcome(StrEnum):
    """A result of ``claim_send``, which otherwise returns the state of a non-pending message."""

    CLAIMED = "claimed"
    BLOCKED = "blocked"
    GONE = "gone"


@dataclass(frozen=True, slots=True)
class ClaimResult:
    """The result of a claim. ``number`` is the fencing token for later updates."""

    outcome: str
    number: int | None
    error_code: str | None = None
    replacement: OutgoingMessage | None = None
    """The template to send instead of the loaded message, because the window has closed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pace:
    """A channel's rate limit and simulated typing speed."""

    between_messages: timedelta
    typing_per_character: timedelta
    max_typing_time: timedelta

    def gap(self, random: Random, provider_limit: timedelta | None = None) -> timedelta:
        """Return the delay before the next message: the configured gap plus up to 50% jitter.

        A provider that states its limit needs neither the slow pace nor the jitter.
        """
        if provider_limit is not None:
            return min(provider_limit, self.between_messages)
        return self.between_messages * random.uniform(1.0, 1.5)

    def typing(self, text: str, random: Random) -> timedelta:
        """Return how long to show the typing indicator for this text."""
        duration = self.typing_per_character * len(text) * random.uniform(0.8, 1.2)
        return min(duration, self.max_typing_time)


@dataclass(frozen=True, slots=True)
class SendTimeouts:
    """The timeouts of a claim, a send call and an unknown outcome.

    ``claim + call`` is less than ``unknown``, so no call is still running when an unknown outcome
    is resolved.
    """

    unknown: timedelta
    """Time to wait for the echo of a call with an unknown outcome, counted from the claim."""
    call: timedelta
    """The timeout of a send call."""
    claim: timedelta
    """The maximum age of a claim when its call starts, on the process's clock."""

    @classmethod
    def of(cls, *, unknown: timedelta, call: timedelta) -> SendTimeouts:
        """Derive consistent timeouts, with at most 30 s for a call and 5 s for a claim."""
        return cls(
            unknown=unknown,
            call=min(call, timedelta(seconds=30), unknown / 2),
            claim=min(timedelta(seconds=5), unknown / 4),
        )


def resend_delay(age: timedelta, random: Random) -> timedelta:
    """Return the retry delay of an unsent message: half its age, 5 to 60 s, with jitter."""
    duration = min(max(age / 2, timedelta(seconds=5)), timedelta(seconds=60))
    return duration * random.uniform(0.8, 1.2)


class ChannelStateChanged(DomainEvent):
    """A channel disconnected or reconnected.

    The commerce agent emits the same event if a WAHA webhook reports the change first.
    """

    name = "channel.state_changed"

    channel_id: UUID
    state: str


class AttentionNeeded(DomainEvent):
    """A conversation needs a person. The commerce agent emits the same event."""

    name = "conversation.attention_needed"

    conversation_id: UUID
    reason: str


class ConversationReopened(DomainEvent):
    """The commerce agent's event for a change of status, as a failed message causes it."""

    name = "conversation.moved"

    conversation_id: UUID
    before: str
    after: str = "open"
    actor: str = "platform"
    until: datetime | None = None


EVENTS: Mapping[SendState, type[SendEvent]] = {
    SendState.SENT: SendSent,
    SendState.FAILED: SendFailed,
    SendState.UNKNOWN: SendUnclear,
    SendState.CANCELLED: SendCancelled,
}
