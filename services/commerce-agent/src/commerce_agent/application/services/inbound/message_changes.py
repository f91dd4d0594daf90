"""Events about existing messages: edits, deletions, reactions and delivery receipts."""

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from commerce_agent.application.ports.conversations.message_store import NewMessage, StoredMessage
from commerce_agent.application.ports.inbound import (
    InboxState,
    OutOfOrderEvent,
    OutOfOrderKind,
    ReceivedEvent,
)
from commerce_agent.application.services.conversations.readings import (
    has_reading_or_card,
    schedule_reading,
)
from commerce_agent.application.services.conversations.waiting import settle_waiting
from commerce_agent.application.services.inbound.customer_edits import CustomerEdit
from commerce_agent.application.services.inbound.customer_messages import schedule_turn
from commerce_agent.application.services.inbound.out_of_order_events import (
    reaction_from_json,
    reaction_to_json,
)
from commerce_agent.application.services.inbound.phone_replies import answer_by_reaction
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.services.inbound.send_statuses import apply_ack
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.events.conversation_events import MessageChanged, SendProgressed
from commerce_agent.domain.services.turn_rules import BufferRule, is_recovered
from shared.channels.attention import Attention
from shared.channels.events import AckEvent, EditedEvent, ReactionEvent, RevokedEvent
from shared.kernel.ids import InboxId, new_id


@dataclass(frozen=True, slots=True)
class MessageChanges:
    """Applies events to messages, or stores them until the message arrives. Callers commit."""

    buffer: BufferRule

    async def edit(
        self,
        uow: UnitOfWork,
        channel: Channel,
        event: EditedEvent,
        addresses: tuple[str, ...],
        *,
        arrival: ReceivedEvent | None = None,
    ) -> IngestResult:
        """Apply an edit. `CustomerEdit` says what that of a customer's message does.

        In all methods, ``addresses`` are those of the chat's customer. ``arrival`` is the webhook.
        """
        if event.from_me and event.text is None:
            return ignored("unreadable_edit")
        now = await uow.now()
        edit = CustomerEdit(self.buffer, channel, arrival or _arrival_now(channel, now), event)
        found = await _find_and_lock(uow, channel, event.native_id, own=event.from_me)
        if found is None:
            if not event.from_me and edit.cannot_wait:
                return await edit.store_without_original(uow, addresses)
            body = {"text": event.text, "at": edit.at.isoformat(), "own": event.from_me}
            return await _store_out_of_order(
                uow, channel, "edited", event.native_id, body, addresses
            )

        conversation, message = found
        if not await _same_chat(uow, conversation, addresses):
            return ignored("other_chat")
        if message is None:
            return await _record_change(uow, conversation, "own_send_edited", event.native_id, now)
        if message.is_revoked:
            return ignored("revoked_before")
        if edit.id in message.edit_ids:
            return ignored("duplicate")
        if message.edited_at and edit.at < message.edited_at:
            return ignored("edited_since")

        if message.is_broadcast:
            await uow.messages.edit(message.id, event.text or message.body, at=edit.at)
            return stored_result(conversation.id)
        # WhatsApp also reports a new link preview as an edit.
        is_same = event.text == message.body and not await uow.messages.list_edits(message)
        if event.from_me:
            await uow.messages.edit(message.id, event.text, at=edit.at)
        else:
            result = await edit.apply(uow, conversation, message)
            if result.state is not InboxState.STORED:
                return result
        return await _record_change(
            uow, conversation, "edited", event.native_id, now, may_matter=not is_same
        )

    async def revoke(
        self, uow: UnitOfWork, channel: Channel, event: RevokedEvent, addresses: tuple[str, ...]
    ) -> IngestResult:
        """Apply a "delete for everyone".

        Whether a reply to the message may still be sent is decided when the messenger claims that
        reply.
        """
        found = await _find_and_lock(uow, channel, event.native_id, own=event.from_me)
        now = await uow.now()  # read under the lock, like the time of a send's claim
        if found is None:
            body = {"at": now.isoformat(), "own": event.from_me}
            return await _store_out_of_order(
                uow, channel, "revoked", event.native_id, body, addresses
            )
        conversation, message = found
        if not await _same_chat(uow, conversation, addresses):
            return ignored("other_chat")
        if message is None:
            return await _record_change(uow, conversation, "own_send_revoked", event.native_id, now)
        versions = [message, *await uow.messages.list_edits(message)]
        for version in versions:
            await uow.messages.revoke(version.id, at=now)
        if message.is_broadcast:
            return stored_result(conversation.id)
        if message.direction == "in" and any(each.answered_how is None for each in versions):
            await settle_waiting(uow, conversation)
        return await _record_change(uow, conversation, "revoked", event.native_id, now)

    async def react(
        self, uow: UnitOfWork, channel: Channel, event: ReactionEvent, addresses: tuple[str, ...]
    ) -> IngestResult:
        """Store a reaction. It needs a reply only if it answers a question."""
        now = await uow.now()
        body = reaction_to_json(event, min(event.sent_at or now, now))
        found = await _find_and_lock(uow, channel, event.target_id)
        if found is None:
            return await _store_out_of_order(
                uow, channel, "reaction", event.target_id, body, addresses
            )
        conversation, _ = found
        if not await _same_chat(uow, conversation, addresses):
            return ignored("other_chat")
        reaction = reaction_from_json(conversation, body)
        if not await _store_reaction(uow, conversation, reaction, self.buffer, now=now):
            return ignored("duplicate")
        if event.from_me and event.emoji:
            await answer_by_reaction(uow, conversation, event.target_id, now=now)
        # A removed reaction can only take away what a reading has built on it.
        may_matter = bool(event.emoji) or await has_reading_or_card(uow, conversation)
        return await _record_change(
            uow, conversation, "reaction", event.target_id, now, may_matter=may_matter
        )

    async def acknowledge(self, uow: UnitOfWork, channel: Channel, event: AckEvent) -> IngestResult:
        """Record a delivery or read receipt of an outgoing message. The highest level wins."""
        sends = await apply_ack(uow, channel, event.native_id, event.level)
        if sends:
            for send in sends:
                uow.tx.record(
                    SendProgressed(
                        tenant_id=channel.tenant_id,
                        conversation_id=send.conversation_id,
                        occurred_at=await uow.now(),
                        send_id=send.id,
                        ack=event.level,
                    )
                )
            return stored_result(sends[0].conversation_id)
        if await uow.messages.set_ack(channel.id, event.native_id, event.level):
            return stored_result()
        if not event.from_me:
            return ignored("not_ours")
        return await _store_out_of_order(
            uow, channel, "ack", event.native_id, {"level": event.level}
        )


def _arrival_now(channel: Channel, now: datetime) -> ReceivedEvent:
    """Describe the arrival of an event that did not come through the inbox."""
    return ReceivedEvent(
        id=InboxId(new_id()),
        sequence=0,
        endpoint_id=channel.id,
        body=b"",
        received_at=now,
        is_settled=True,
    )


async def _find_and_lock(
    uow: UnitOfWork,
    channel: Channel,
    native_id: str,
    *,
    own: bool | None = None,
    is_alone: bool = False,
) -> tuple[Conversation, StoredMessage | None] | None:
    """Lock a message's conversation and read the message under that lock.

    Returns ``None`` if the id is unknown, and ``(conversation, None)`` if it belongs to one of the
    platform's sends. ``own`` restricts the search to the shop's or the customer's messages, because
    both may have chosen the same id.
    """
    direction = None if own is None else "out" if own else "in"
    message = await uow.messages.find(channel.id, native_id, direction=direction)
    conversation_id = None if message is None else message.conversation_id
    if message is None and own is not False:
        conversation_id = await uow.sends.find_conversation(channel.id, native_id)
    if conversation_id is None:
        if is_alone:
            return None
        await uow.out_of_order.lock(channel.id, native_id)  # it may be arriving concurrently
        return await _find_and_lock(uow, channel, native_id, own=own, is_alone=True)
    conversation = await uow.conversations.find(conversation_id)
    if conversation is None:  # concurrently merged into another
        return await _find_and_lock(uow, channel, native_id, own=own, is_alone=is_alone)
    return conversation, await uow.messages.find(channel.id, native_id, direction=direction)


async def _same_chat(
    uow: UnitOfWork, conversation: Conversation, addresses: tuple[str, ...]
) -> bool:
    """Check that an event comes from the conversation's own chat.

    Senders choose message ids, so an id alone must not give access to another chat. An event that
    names no chat is trusted.
    """
    if not addresses:
        return True
    known = await uow.customers.find_by_addresses(addresses)
    return any(customer.id == conversation.customer_id for customer in known)


async def _store_out_of_order(
    uow: UnitOfWork,
    channel: Channel,
    kind: OutOfOrderKind,
    native_id: str,
    body: dict[str, Any],
    addresses: tuple[str, ...] = (),
) -> IngestResult:
    chat = addresses[0] if addresses else ""
    await uow.out_of_order.add(
        channel.id, native_id, OutOfOrderEvent(kind=kind, body=body, chat=chat)
    )
    return stored_result(None, "early")


async def _record_change(
    uow: UnitOfWork,
    conversation: Conversation,
    change: str,
    native_id: str,
    at: datetime,
    *,
    may_matter: bool = True,
) -> IngestResult:
    if may_matter:
        await schedule_reading(uow, conversation, at=at)
    uow.tx.record(
        MessageChanged(
            tenant_id=conversation.tenant_id,
            conversation_id=conversation.id,
            occurred_at=at,
            change=change,
            native_id=native_id,
        )
    )
    return stored_result(conversation.id)


async def _store_reaction(
    uow: UnitOfWork,
    conversation: Conversation,
    reaction: NewMessage,
    buffer: BufferRule,
    *,
    now: datetime,
) -> bool:
    """Store a reaction in a locked conversation. Returns ``False`` if it is stored already.

    A reaction to an open question counts as the same emoji typed in reply.
    """
    if not await _is_on_open_question(uow, conversation, reaction):
        return await uow.messages.add(reaction)

    is_late = is_recovered(sent_at=reaction.sent_at, now=now)
    if reaction.body and not is_late:
        reaction = replace(reaction, answered_how=None, seq=conversation.inbound_seq + 1)
    if not await uow.messages.add(reaction):
        return False

    if reaction.answered_how is None:
        conversation.record_inbound(sent_at=reaction.sent_at, now=now)
        await schedule_turn(uow, conversation, buffer, now=now)
    elif reaction.body:
        conversation.need_attention(Attention.ARRIVED_LATE, at=now)
    if await uow.messages.dismiss_replaced_reactions(conversation.id):
        await settle_waiting(uow, conversation)
    return True


async def _is_on_open_question(
    uow: UnitOfWork, conversation: Conversation, reaction: NewMessage
) -> bool:
    if reaction.direction == "out" or reaction.reply_to is None:
        return False
    if not await uow.sends.asks_open_question(conversation, reaction.reply_to):
        return False
    customer = await uow.customers.get(conversation.customer_id)
    return not customer.blocked
