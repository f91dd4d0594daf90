"""What every part of a `Conversation` shares."""

from datetime import datetime
from typing import TypedDict

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, ConversationId, TenantId


class ChatBase(Aggregate):
    """The identity of a chat, and the time of its last message."""

    id: ConversationId
    tenant_id: TenantId
    channel_id: ChannelId
    customer_id: CustomerId
    last_message_at: datetime | None = None

    def record_activity(self, sent_at: datetime) -> None:
        """Update ``last_message_at``, the list's sort key, for a message in either direction."""
        self.last_message_at = max(sent_at, self.last_message_at or sent_at)

    def follow_customer(self, customer_id: CustomerId) -> None:
        """Belong to the customer that its own was merged into."""
        self.customer_id = customer_id

    def _event_fields(self, at: datetime) -> _EventFields:
        return {"tenant_id": self.tenant_id, "occurred_at": at, "conversation_id": self.id}


class _EventFields(TypedDict):
    """Fields common to all conversation events."""

    tenant_id: TenantId
    occurred_at: datetime
    conversation_id: ConversationId


def earliest(*times: datetime | None) -> datetime | None:
    return min(filter(None, times), default=None)


def latest(*times: datetime | None) -> datetime | None:
    return max(filter(None, times), default=None)
