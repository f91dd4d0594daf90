"""The events of an outgoing message, which the messenger and the commerce agent both emit."""

from uuid import UUID

from shared.kernel.events import DomainEvent


class SendEvent(DomainEvent):
    """The base event for a state change of an outgoing message."""

    send_id: UUID
    conversation_id: UUID
    channel_id: UUID
    kind: str
    error_code: str | None = None


class SendSent(SendEvent):
    name = "send.sent"


class SendFailed(SendEvent):
    name = "send.failed"


class SendUnclear(SendEvent):
    name = "send.unknown"


class SendCancelled(SendEvent):
    name = "send.cancelled"
