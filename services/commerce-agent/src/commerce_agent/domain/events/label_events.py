"""Domain events of conversation labels."""

from commerce_agent.domain.events.conversation_events import ConversationEvent
from commerce_agent.domain.value_objects.ids import LabelId


class ConversationLabelled(ConversationEvent):
    """A label was applied. ``applied_by`` is ai, person or rule; ``actor`` identifies it."""

    name = "conversation.labelled"

    label_id: LabelId
    applied_by: str
    actor: str


class ConversationUnlabelled(ConversationEvent):
    name = "conversation.unlabelled"

    label_id: LabelId
    actor: str
