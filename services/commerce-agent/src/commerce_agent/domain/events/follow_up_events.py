"""Domain events of follow-ups. They belong to the follow-up's conversation."""

from commerce_agent.domain.events.conversation_events import ConversationEvent
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId


class FollowUpChanged(ConversationEvent):
    """A follow-up was created or entered another state."""

    name = "conversation.follow_up_changed"

    follow_up_id: FollowUpId
    kind: str
    state: str
    reason: str | None = None


class ConversationRated(ConversationEvent):
    """The customer answered a rating question about an order or, without one, about the chat."""

    name = "conversation.rated"

    follow_up_id: FollowUpId
    rating: int
    order_id: OrderId | None = None
