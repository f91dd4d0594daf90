"""Domain events of conversation labels."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.events.conversation_events import ConversationEvent
from commerce_agent.domain.value_objects.ids import LabelId


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationLabelled(ConversationEvent):
    """A label was applied. ``applied_by`` is ai, person or rule; ``actor`` identifies it."""

    name: ClassVar[str] = "conversation.labelled"

    label_id: LabelId
    applied_by: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class ConversationUnlabelled(ConversationEvent):
    name: ClassVar[str] = "conversation.unlabelled"

    label_id: LabelId
    actor: str
