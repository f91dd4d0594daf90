"""The events of an outgoing message, which the messenger and the commerce agent both emit."""

from dataclasses import dataclass
from typing import ClassVar
from uuid import UUID

from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class SendEvent(DomainEvent):
    """The base event for a state change of an outgoing message."""

    send_id: UUID
    conversation_id: UUID
    channel_id: UUID
    kind: str
    error_code: str | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class SendSent(SendEvent):
    name: ClassVar[str] = "send.sent"


@dataclass(frozen=True, kw_only=True, slots=True)
class SendFailed(SendEvent):
    name: ClassVar[str] = "send.failed"


@dataclass(frozen=True, kw_only=True, slots=True)
class SendUnclear(SendEvent):
    name: ClassVar[str] = "send.unknown"


@dataclass(frozen=True, kw_only=True, slots=True)
class SendCancelled(SendEvent):
    name: ClassVar[str] = "send.cancelled"
