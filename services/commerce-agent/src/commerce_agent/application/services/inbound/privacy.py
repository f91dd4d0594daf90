"""Decides whether the privacy rules of a mode apply to an event, and what is kept of its body."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.application.ports.inbound import InboxState, ReceivedEvent
from commerce_agent.application.services.conversations.masking import (
    mask_event,
    mask_webhook,
)
from commerce_agent.application.services.inbound.result import IngestResult, overall_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.services.ai_modes import has_mode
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


async def is_under_mode(uow: UnitOfWork, channel: Channel, addresses: Sequence[str]) -> bool:
    """Apply `has_mode` to addresses that may have no customer yet."""
    if has_mode(channel, None):
        return True
    return any(has_mode(channel, owner) for owner in await uow.customers.owners_of(addresses))


async def mask_under_mode[TextEvent: (MessageEvent, EditedEvent)](
    uow: UnitOfWork, channel: Channel, event: TextEvent, addresses: Sequence[str]
) -> TextEvent:
    """Mask an event's one-time codes if its chat has a mode."""
    masked = mask_event(event)
    return masked if masked != event and await is_under_mode(uow, channel, addresses) else event


async def body_to_keep(
    uow: UnitOfWork,
    arrival: ReceivedEvent,
    events: Sequence[ChannelEvent],
    results: Sequence[IngestResult],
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
    alternates = [getattr(event, "alternate", None) for event in events]
    addresses = [address for address in (*chats, *alternates) if address]
    channels = await uow.channels.all()
    named = [
        channel
        for channel in channels
        if channel.id == arrival.endpoint_id
        or any(channel.is_named(event.session) for event in events)
    ]
    for channel in named or channels:  # a body that was not parsed may be any number's
        if await is_under_mode(uow, channel, addresses):
            return masked if is_parked else b""
    return None
