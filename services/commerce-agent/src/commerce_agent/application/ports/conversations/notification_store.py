"""Port for the order notices that wait in a chat's outbox."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from shared.kernel.ids import ConversationId


class NotificationSubject(StrEnum):
    EVENT = "event"
    """One of the notifications that a shop can word itself, such as paid or shipped."""
    CONFIRMATION = "confirmation"
    PAYMENT_LINK = "payment_link"
    RETURN = "return"


@dataclass(frozen=True, slots=True)
class NotificationSource:
    """The data needed, besides the orders' present state, to write a notice again."""

    subject: NotificationSubject
    order_ids: tuple[OrderId, ...]
    details: Mapping[str, Any] = field(default_factory=dict)
    """JSON that only the subject's writer reads."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NotificationRecord:
    """The data stored with each message of a notice."""

    source: NotificationSource
    digest: str
    """Of the messages as they were written. The messenger may since have put a template in."""
    has_instructions: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingNotification:
    """A notice of which at least one message has not left."""

    reply_id: ReplyId
    author: str | None
    queued_at: datetime
    activity_id: UUID | None
    record: NotificationRecord


class NotificationStore(Protocol):
    """The order notices of one tenant. Callers hold the conversation's lock."""

    async def record(self, reply_id: ReplyId, record: NotificationRecord) -> None:
        """Store that a reply's waiting messages match its orders as they are saved now."""
        ...

    async def waiting(self, conversation_id: ConversationId) -> list[WaitingNotification]:
        """List a conversation's waiting notices in the order of their sending."""
        ...

    async def unchecked_replies(self, conversation_id: ConversationId) -> dict[ReplyId, str]:
        """Return the texts of the waiting AI replies that are no notice and ask for no choice."""
        ...

    async def release(self, notification: WaitingNotification) -> None:
        """Let a notice that is still true leave now, whatever its age."""
        ...

    async def drop(self, notification: WaitingNotification) -> bool:
        """Cancel a notice that is no longer true. `SendStore.has` then forgets it.

        Returns False if it no longer waits.
        """
        ...

    async def drop_caused_by(self, activity_id: UUID, *, except_for: Collection[OrderId]) -> None:
        """Drop an activity's messages that are unwritten or unsent. It needs no lock.

        With ``except_for``, only the notices of other orders are dropped.
        """
        ...

    async def fail(self, conversation_id: ConversationId, code: str) -> bool:
        """Fail a conversation's waiting notices, and return whether there were any."""
        ...
