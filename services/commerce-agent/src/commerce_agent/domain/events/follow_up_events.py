"""Domain events of follow-ups. They belong to the follow-up's conversation."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.events.conversation_events import ConversationEvent
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId


@dataclass(frozen=True, kw_only=True, slots=True)
class FollowUpChanged(ConversationEvent):
    """A follow-up was created or entered another state."""

    name: ClassVar[str] = "conversation.follow_up_changed"

    follow_up_id: FollowUpId
    kind: str
    state: str
    reason: str | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationRated(ConversationEvent):
    """The customer answered a rating question about an order or, without one, about the chat."""

    name: ClassVar[str] = "conversation.rated"

    follow_up_id: FollowUpId
    rating: int
    order_id: OrderId | None = None
