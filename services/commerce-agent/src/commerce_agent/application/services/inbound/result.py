"""The result of ingesting an inbox event."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.ports.inbound import InboxState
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


def overall_result(results: Sequence[IngestResult]) -> IngestResult:
    """Return the result that stands for all events of a body: parked, else stored, else ignored."""
    order = (InboxState.PARKED, InboxState.STORED, InboxState.IGNORED)
    return min(results, key=lambda result: order.index(result.state))
