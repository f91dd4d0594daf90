"""The result of ingesting an inbox event."""

from dataclasses import dataclass

from commerce_agent.application.ports.inbox import InboxState
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, slots=True)
class IngestResult:
    """An inbox event's final state, an optional reason code, and the conversation it changed."""

    state: InboxState
    reason: str | None = None
    conversation_id: ConversationId | None = None


def stored_result(
    conversation_id: ConversationId | None = None, reason: str | None = None
) -> IngestResult:
    return IngestResult(InboxState.STORED, reason, conversation_id)


def ignored(reason: str) -> IngestResult:
    return IngestResult(InboxState.IGNORED, reason)


def parked(reason: str) -> IngestResult:
    return IngestResult(InboxState.PARKED, reason)
