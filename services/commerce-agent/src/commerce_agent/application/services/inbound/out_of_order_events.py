"""Out-of-order events: edits, deletions, reactions and acks that precede their message."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from commerce_agent.application.ports.conversations.message_store import (
    MessageResolution,
    NewMessage,
)
from commerce_agent.application.ports.inbound import OutOfOrderEvent
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.value_objects.ids import MessageId
from shared.channels.events import ReactionEvent
from shared.kernel.ids import new_id


async def apply_out_of_order_events(
    uow: UnitOfWork,
    channel: Channel,
    conversation: Conversation,
    message_id: MessageId,
    native_id: str,
    *,
    own: bool = False,
) -> bool:
    """Apply the events that were waiting for a newly stored message; return if it was revoked."""
    events = await take_early_events(uow, channel, conversation, native_id, own=own)
    return await apply_early_events(uow, conversation, message_id, native_id, events)


async def take_early_events(
    uow: UnitOfWork,
    channel: Channel,
    conversation: Conversation,
    native_id: str,
    *,
    own: bool = False,
) -> list[OutOfOrderEvent]:
    """Remove the events that were waiting for a message, and return those that count.

    Only events from the message's chat count, and only its author may edit or revoke it. ``own``
    marks a message of the shop.
    """
    waiting = await uow.out_of_order.take(channel.id, native_id)
    return [event for event in waiting if await _applies_to(uow, conversation, event, own=own)]


def newest_edit(events: Sequence[OutOfOrderEvent]) -> Mapping[str, Any] | None:
    """Return the body of the newest readable edit. Each address of a customer may have one."""
    edits = (event.body for event in events if event.kind == "edited" and event.body["text"])
    return max(edits, key=lambda edit: datetime.fromisoformat(edit["at"]), default=None)


async def apply_early_events(
    uow: UnitOfWork,
    conversation: Conversation,
    message_id: MessageId,
    native_id: str,
    events: Sequence[OutOfOrderEvent],
) -> bool:
    """Apply the result of `take_early_events` to its message; return whether it was revoked."""
    if edit := newest_edit(events):
        await uow.messages.edit(message_id, edit["text"], at=datetime.fromisoformat(edit["at"]))

    is_revoked = False
    for event in events:
        if event.kind == "revoked":
            is_revoked = True
            await uow.messages.revoke(message_id, at=datetime.fromisoformat(event.body["at"]))
        elif event.kind == "reaction":
            await uow.messages.add(reaction_from_json(conversation, event.body))
        elif event.kind == "ack":
            await uow.messages.set_ack(conversation.channel_id, native_id, event.body["level"])
    return is_revoked


async def _applies_to(
    uow: UnitOfWork, conversation: Conversation, event: OutOfOrderEvent, *, own: bool
) -> bool:
    if event.kind in ("edited", "revoked") and event.body["own"] != own:
        return False
    if not event.chat:
        return True
    customer = await uow.customers.get(conversation.customer_id)
    return event.chat in customer.addresses


def reaction_to_json(event: ReactionEvent, sent_at: datetime) -> dict[str, Any]:
    """Serialize a reaction, so that it can wait for its message."""
    return {
        "native_id": event.native_id,
        "target": event.target_id,
        "emoji": event.emoji,
        "from_me": event.from_me,
        "sender": "me" if event.from_me else str(event.chat),
        "at": sent_at.isoformat(),
    }


def reaction_from_json(conversation: Conversation, body: Mapping[str, Any]) -> NewMessage:
    """Build the message row of a serialized reaction. It needs no reply."""
    own = body["from_me"]
    return NewMessage(
        id=MessageId(new_id()),
        channel_id=conversation.channel_id,
        conversation_id=conversation.id,
        direction="out" if own else "in",
        kind="reaction",
        native_id=body["native_id"],
        sender=body["sender"],
        content_type="reaction",
        body=body["emoji"],
        reply_to=body["target"],
        sent_at=datetime.fromisoformat(body["at"]),
        answered_how=None if own else MessageResolution.NOTHING_TO_ANSWER,
    )
