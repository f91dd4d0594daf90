"""Decides what is kept of a processed webhook's body."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.application.ports.inbound import InboxState, ReceivedEvent
from commerce_agent.application.services.conversations.masking import mask_webhook
from commerce_agent.application.services.inbound.result import IngestResult, overall_result
from shared.channels.events import (
    AckEvent,
    ChannelEvent,
    DownloadStartedEvent,
    EditedEvent,
    MessageEvent,
    ReactionEvent,
    RevokedEvent,
)

OWN_CHAT: Final = "own_chat"
"""The reason for which an event of the number's chat with itself is ignored."""
_IN_CHAT: Final = (
    AckEvent,
    DownloadStartedEvent,
    EditedEvent,
    MessageEvent,
    ReactionEvent,
    RevokedEvent,
)


def body_to_keep(
    arrival: ReceivedEvent, events: Sequence[ChannelEvent], results: Sequence[IngestResult]
) -> bytes | None:
    """Return the replacement for a processed webhook's body, or ``None`` if it stays.

    A parked body is masked rather than erased, because staff read its messages in the inbox.
    """
    is_parked = overall_result(results).state is InboxState.PARKED
    chats = [event.chat for event in events if isinstance(event, _IN_CHAT)]
    has_ignored = any(result.state is InboxState.IGNORED for result in results)
    # A deletion or a receipt without a chat may repeat the text of a note to herself.
    if not is_parked and (has_ignored or None in chats):
        return b""

    masked = mask_webhook(arrival.body)
    if masked == arrival.body:
        return None
    return masked if is_parked else b""
