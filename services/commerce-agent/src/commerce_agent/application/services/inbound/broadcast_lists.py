"""Files a message of a phone's broadcast list in a private chat, as context. Callers commit.

It needs no reply, ends no wait, and causes no event. Its file is downloaded only once
either side writes in the chat, because most such messages are never answered.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from commerce_agent.application.ports.conversations.message_store import (
    DEFERRED_MEDIA,
    MessageResolution,
    NewMessage,
)
from commerce_agent.application.ports.inbound import OUT_OF_ORDER_RETENTION, OutOfOrderEvent
from commerce_agent.application.services.conversations.assisted_chats import (
    apply_mode,
    awaits_other_side,
)
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.inbound.out_of_order_events import (
    apply_out_of_order_events,
)
from commerce_agent.application.services.inbound.private_contacts import PRIVATE
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.tasks import schedule_download
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.ai_modes import has_mode
from commerce_agent.domain.value_objects.ids import MessageId
from shared.channels.events import MessageEvent
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.ids import ChannelId, new_id


async def is_under_mode(uow: UnitOfWork, channel: Channel, addresses: Sequence[str]) -> bool:
    """Apply `has_mode` to addresses that may have no customer yet."""
    if has_mode(channel, None):
        return True
    return any(has_mode(channel, owner) for owner in await uow.customers.owners_of(addresses))


async def file_with_sender(
    uow: UnitOfWork,
    channel: Channel,
    event: MessageEvent,
    addresses: tuple[str, ...],
    *,
    sent_at: datetime,
) -> IngestResult:
    """Store a contact's broadcast as an unread message."""
    customer = await find_or_create_customer(
        uow, channel.tenant_id, addresses, push_name=event.push_name, as_of=event.sent_at
    )
    if customer.is_private:
        return ignored(PRIVATE)
    conversation = await uow.conversations.open(channel.id, customer.id, address=addresses[0])
    if not await _store(uow, channel, conversation, _to_json(event, sent_at)):
        return ignored("duplicate")

    now = await uow.now()
    await apply_mode(uow, conversation, at=now)
    conversation.record_activity(sent_at)
    conversation.mark_unread(now=now)
    return stored_result(conversation.id)


async def file_with_recipient(
    uow: UnitOfWork,
    channel: Channel,
    event: MessageEvent,
    addresses: tuple[str, ...],
    *,
    sent_at: datetime,
) -> IngestResult:
    """Store the shop's broadcast in a recipient's chat, or hold it until they have one."""
    owners = await uow.customers.find_by_addresses(addresses)
    if any(owner.is_private for owner in owners):
        return ignored(PRIVATE)
    body = _to_json(event, sent_at)
    for conversation in await uow.conversations.of_customers([owner.id for owner in owners]):
        if conversation.channel_id == channel.id:
            was_one_sided = await awaits_other_side(uow, conversation)
            is_new = await _store(uow, channel, conversation, body)
            if is_new and was_one_sided:  # its answer may have overtaken it
                await schedule_reading(uow, conversation, at=await uow.now())
            return stored_result(conversation.id) if is_new else ignored("duplicate")

    await hold_broadcast(uow, channel.id, addresses, body)
    return stored_result(None, "early")


async def hold_broadcast(
    uow: UnitOfWork, channel_id: ChannelId, addresses: tuple[str, ...], body: dict[str, Any]
) -> None:
    """Hold a broadcast, in the form of `_to_json`, until its recipient has a chat."""
    for address in addresses:
        held = OutOfOrderEvent(kind="broadcast", body=body, chat=address)
        await uow.out_of_order.add(channel_id, body["native_id"], held)


async def load_broadcasts(
    uow: UnitOfWork, channel: Channel, customer: Customer, conversation: Conversation
) -> None:
    """Add the held broadcasts and their files to a locked chat in which either side writes."""
    if not has_mode(channel, customer):
        return
    if not conversation.inbound_seq:  # later ones find the chat
        for body in await uow.out_of_order.take_broadcasts(customer.addresses, channel.id):
            await _store(uow, channel, conversation, body)

    released = await uow.messages.release_media(conversation.id, within=OUT_OF_ORDER_RETENTION)
    for message in released:
        await schedule_download(uow, message.id, message.content)


def _to_json(event: MessageEvent, sent_at: datetime) -> dict[str, Any]:
    content = {key: value for key, value in event.content.items() if key != QUOTED_MEDIA}
    if "media" in content:
        content[DEFERRED_MEDIA] = content.pop("media")
    return {
        "native_id": event.native_id,
        "own": event.from_me,
        "sender": event.sender,
        "content_type": event.content_type.value,
        "text": event.text,
        "content": content,
        "at": sent_at.isoformat(),
    }


async def _store(
    uow: UnitOfWork, channel: Channel, conversation: Conversation, body: Mapping[str, Any]
) -> bool:
    """Store a serialized message. Returns ``False`` if it is stored already."""
    own = body["own"]
    sent_at = datetime.fromisoformat(body["at"])
    message = NewMessage(
        id=MessageId(new_id()),
        channel_id=channel.id,
        conversation_id=conversation.id,
        direction="out" if own else "in",
        native_id=body["native_id"],
        sender=body["sender"],
        content_type=body["content_type"],
        body=body["text"],
        content=body["content"],
        answered_how=None if own else MessageResolution.NOTHING_TO_ANSWER,
        sent_at=sent_at,
        received_at=sent_at,  # or a held one would follow its answer
    )
    if not await uow.messages.add(message):
        return False
    await apply_out_of_order_events(
        uow, channel, conversation, message.id, message.native_id, own=own
    )
    return True
