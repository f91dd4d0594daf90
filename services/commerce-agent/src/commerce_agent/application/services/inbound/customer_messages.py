"""Ingestion of customer messages: stores each one once and schedules the AI's turn."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Final, NamedTuple

from commerce_agent.application.ports.conversations.message_store import (
    ORIGINAL_BODY,
    MessageResolution,
    NewMessage,
)
from commerce_agent.application.ports.inbound import ReceivedEvent
from commerce_agent.application.services.conversations.ai_modes import follow_mode
from commerce_agent.application.services.conversations.earlier_messages import (
    request_earlier_messages,
)
from commerce_agent.application.services.conversations.out_of_hours import send_out_of_hours_reply
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.services.conversations.ticket_replies import reopen_resolved_tickets
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.inbound.auto_replies import correct_early_auto_replies
from commerce_agent.application.services.inbound.broadcast_lists import load_broadcasts
from commerce_agent.application.services.inbound.keywords import (
    Keywords,
    apply_keywords,
    read_keywords,
)
from commerce_agent.application.services.inbound.out_of_order_events import (
    apply_early_events,
    newest_edit,
    take_early_events,
)
from commerce_agent.application.services.inbound.phone_replies import (
    answer_by_reaction,
    is_closing_thanks,
)
from commerce_agent.application.services.inbound.privacy import OWN_CHAT
from commerce_agent.application.services.inbound.private_contacts import PRIVATE
from commerce_agent.application.services.inbound.references import resolve_references
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.services.inbound.unreadable_messages import ask_to_resend
from commerce_agent.application.tasks import schedule_download, schedule_matching, turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.events.conversation_events import MessageReceived
from commerce_agent.domain.services.inbound.alias_rules import former_addresses, reply_address
from commerce_agent.domain.services.inbound.auto_replies import ChatLine
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.intents.thanks import is_courtesy
from commerce_agent.domain.services.turn_rules import BufferRule, is_recovered
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.channels.attention import Attention
from shared.channels.events import ContentType, MessageEvent
from shared.kernel.ids import new_id

_NEEDS_NO_REPLY: Final = "needs_no_reply"
"""The key in a late message's content that says why it needs neither a reply nor a person."""


class _Incoming(NamedTuple):
    """A message to store, with its sender and locked conversation."""

    channel: Channel
    arrival: ReceivedEvent
    event: MessageEvent
    conversation: Conversation
    customer: Customer
    now: datetime

    @property
    def sent_at(self) -> datetime:
        return effective_sent_at(self.event, self.arrival)

    def edited_to(self, text: str) -> _Incoming:
        """Return the message as it reads after an edit that arrived before it."""
        content = {**self.event.content, ORIGINAL_BODY: self.event.text}
        return self._replace(event=replace(self.event, text=text, content=content))


@dataclass(frozen=True, slots=True)
class CustomerMessageIngestor:
    """Stores incoming customer messages. Callers commit."""

    buffer: BufferRule

    async def take(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        """Store a message unless it is stored already. ``addresses`` are the sender's."""
        chat = await uow.intake.lock_chat(channel.id, addresses, event.native_id)
        if chat.is_known_id:
            return await self._handle_known_id(uow, channel, arrival, event, addresses)
        customer = await find_or_create_customer(
            uow,
            channel.tenant_id,
            addresses,
            push_name=event.push_name,
            chat=chat,
            as_of=event.sent_at,
            in_test_chat=channel.is_test,
        )
        if customer.is_private:  # since the handler looked, which it does without a lock
            return ignored(PRIVATE)
        if channel.is_own(customer.addresses):
            return ignored(OWN_CHAT)
        locked = chat.conversation or await uow.conversations.create(
            channel.id, customer.id, address=addresses[0]
        )
        conversation = await open_conversation(uow, channel, customer, addresses, locked=locked)
        # if the lock was taken only now, the time was read too early
        now = chat.now if locked else await uow.now()
        await request_earlier_messages(uow, channel, customer, conversation)
        await load_broadcasts(uow, channel, customer, conversation)
        _note_language(customer, event.text or "", chat.shop_language)
        incoming = _Incoming(channel, arrival, event, conversation, customer, now)
        await self._store(uow, incoming, has_out_of_order_events=chat.has_early_events)
        return stored_result(conversation.id)

    async def take_edit(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        conversation: Conversation,
    ) -> IngestResult:
        """Store an edit as a message of its own, once, in a conversation that is locked."""
        customer = await uow.customers.get(conversation.customer_id)
        known = await uow.messages.find(channel.id, event.native_id, direction="in")
        if known is None:
            incoming = _Incoming(channel, arrival, event, conversation, customer, await uow.now())
            await self._store(uow, incoming, has_out_of_order_events=False)
            return stored_result(conversation.id)
        if known.conversation_id == conversation.id and known.is_stub and event.answerable:
            addresses = (conversation.address,)
            return await self._replace_stub(uow, channel, arrival, event, addresses, customer)
        return ignored("duplicate")

    async def _handle_known_id(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        """Handle a known message id: a duplicate, a message decrypted late, or a forged id."""
        senders = await uow.customers.find_by_addresses(addresses)
        # It may reveal that two addresses are one person's, but not bring back a former number.
        if senders and len(addresses) > 1 and not former_addresses(senders, addresses):
            senders = (await find_or_create_customer(uow, channel.tenant_id, addresses),)
        known = await uow.messages.find(channel.id, event.native_id, direction="in")
        if known is None:  # erased with its customer just now
            return ignored("duplicate")
        sender = next((each for each in senders if each.id == known.customer_id), None)
        if sender is None:
            reason = "other_sender"
        elif not event.answerable:
            return ignored("duplicate")
        elif known.is_stub:
            return await self._replace_stub(uow, channel, arrival, event, addresses, sender)
        elif event.content_type is ContentType.VIEW_ONCE:  # it has no content to compare
            return ignored("duplicate")
        elif known.content_type == ContentType.VIEW_ONCE and "media" in event.content:
            await uow.messages.reveal(known.id, event)
            await schedule_download(uow, known.id, event.content)
            return stored_result(known.conversation_id)
        elif (known.original, known.content_type) != (event.text, event.content_type.value):
            reason = "other_content"
        else:
            return ignored("duplicate")
        await uow.messages.record_anomaly(
            channel_id=channel.id, message_id=known.id, inbox_id=arrival.id, reason=reason
        )
        return stored_result(None, f"anomaly_{reason}")

    async def _replace_stub(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        addresses: tuple[str, ...],
        customer: Customer,
    ) -> IngestResult:
        """Replace a stub with its message, resent by the phone after a decryption error."""
        conversation = await open_conversation(uow, channel, customer, addresses)
        stub = await uow.messages.find(channel.id, event.native_id, direction="in")
        if stub is None or not stub.is_stub:  # replaced while we waited for the lock
            return ignored("duplicate")
        conversation.uncount_unread()
        conversation.drop_attention(Attention.UNREADABLE)
        incoming = _Incoming(channel, arrival, event, conversation, customer, await uow.now())
        await self._store(uow, incoming, replaces=stub.id)
        return stored_result(conversation.id)

    async def _store(
        self,
        uow: UnitOfWork,
        incoming: _Incoming,
        *,
        has_out_of_order_events: bool = True,
        replaces: MessageId | None = None,
    ) -> None:
        channel, arrival, event, conversation, customer, now = incoming
        await follow_mode(uow, conversation, at=now, has_new_message=True)
        early = []
        if has_out_of_order_events:
            early = await take_early_events(uow, channel, conversation, event.native_id)
        if edit := newest_edit(early):  # keywords and choices are read from the edited text
            incoming = incoming.edited_to(edit["text"])
            event = incoming.event

        message_id = replaces or MessageId(new_id())
        await correct_early_auto_replies(
            uow, conversation, chat_line(message_id, event, arrival), now=now
        )
        content = await resolve_references(uow, channel, conversation, event)
        keywords = await read_keywords(uow, conversation, customer, event, sent_at=incoming.sent_at)
        message = await _new_message(uow, incoming, message_id, content, keywords)
        await (uow.messages.replace(message) if replaces else uow.messages.add_new(message))
        await schedule_download(uow, message_id, content)
        if "path" in content.get("quoted", ()) and not {"media", SHOWS} & content.keys():
            await schedule_matching(uow, message_id)  # such as a photo that staff sent
        await apply_keywords(uow, conversation, customer, message, keywords, now=now)
        is_revoked = await apply_early_events(uow, conversation, message_id, event.native_id, early)
        await self._update_conversation(uow, incoming, message, is_revoked=is_revoked)
        await schedule_reading(uow, conversation, at=now)
        if any(each.kind == "reaction" for each in early):
            await answer_by_reaction(uow, conversation, event.native_id, now=now)
        uow.tx.record(
            MessageReceived(
                tenant_id=conversation.tenant_id,
                conversation_id=conversation.id,
                occurred_at=now,
                message_id=message_id,
                direction="in",
                recovered=message.answered_how is MessageResolution.RECOVERED,
                was_unreadable=replaces is not None,
            )
        )

    async def _update_conversation(
        self, uow: UnitOfWork, incoming: _Incoming, message: NewMessage, *, is_revoked: bool
    ) -> None:
        _, _, event, conversation, customer, now = incoming
        needs_reply = message.answered_how is None
        if needs_reply and not is_revoked:
            conversation.record_inbound(sent_at=message.sent_at, now=now)
            if not incoming.channel.capabilities.history:  # the customer was asked to write again
                conversation.drop_attention(Attention.UNREADABLE)
            await reopen_resolved_tickets(uow, conversation, event.text, at=now)
            await schedule_turn(uow, conversation, self.buffer, now=now)
            if not is_courtesy(event.text):
                await send_out_of_hours_reply(uow, conversation, customer, at=now)
            return
        conversation.record_activity(message.sent_at)
        if needs_reply:  # it still counts in the customer's message sequence
            conversation.invalidate_drafts()
        elif not is_revoked and (reason := await _attention_for(uow, incoming, message)):
            conversation.mark_unread(now=now)
            conversation.need_attention(reason, at=now)
            if message.answered_how is not MessageResolution.RECOVERED:
                await ask_to_resend(uow, incoming.channel, conversation, customer, at=now)


def _note_language(customer: Customer, text: str, shop: Language) -> None:
    """Remember a change of language for notifications, by the rule that a turn replies by."""
    before = customer.written_language or shop
    language = Language(choose_language(None, [text], shop, default=before))
    if language is not before:
        customer.record_written_language(language)


async def _new_message(
    uow: UnitOfWork,
    incoming: _Incoming,
    message_id: MessageId,
    content: Mapping[str, Any],
    keywords: Keywords,
) -> NewMessage:
    channel, arrival, event, conversation, _, _ = incoming
    resolution = _initial_resolution(incoming, is_keyword=keywords.need_no_reply)
    words = event.text if event.content_type is ContentType.TEXT else None
    if resolution is None and await is_closing_thanks(uow, conversation, words, now=incoming.now):
        resolution = MessageResolution.NOTHING_TO_ANSWER
    staff_message_id = None
    # every stored message raises ``last_message_at``, so it usually shows that none is newer
    if resolution is None and (conversation.last_message_at or incoming.sent_at) > incoming.sent_at:
        staff_message_id = await uow.messages.typed_since(
            conversation.id, incoming.sent_at, only_takeovers=True
        )
    if staff_message_id is not None:
        resolution = MessageResolution.PERSON
    if resolution is MessageResolution.RECOVERED and (
        reason := _no_reply_reason(incoming, keywords)
    ):
        content = {**content, _NEEDS_NO_REPLY: reason}
    return NewMessage(
        id=message_id,
        channel_id=channel.id,
        conversation_id=conversation.id,
        direction="in",
        native_id=event.native_id,
        sender=event.sender,
        seq=conversation.inbound_seq + 1 if resolution is None else None,
        content_type=event.content_type.value,
        body=event.text,
        content={**content, **keywords.rating.content} if keywords.rating else content,
        reply_to=event.reply_to,
        inbox_id=arrival.id,
        inbox_sequence=arrival.sequence,
        recovered=resolution is MessageResolution.RECOVERED or arrival.from_gap_repair,
        answered_how=resolution,
        answered_by=None if staff_message_id is None else ReplyId(staff_message_id),
        sent_at=incoming.sent_at,
        received_at=arrival.received_at,
    )


async def open_conversation(
    uow: UnitOfWork,
    channel: Channel,
    customer: Customer,
    addresses: tuple[str, ...],
    *,
    locked: Conversation | None = None,
) -> Conversation:
    """Get or create the customer's conversation, lock it and update its reply address.

    ``locked`` is the conversation, if the caller has it already.
    """
    conversation = locked or await uow.conversations.open(
        channel.id, customer.id, address=addresses[0]
    )
    if addresses[0] in customer.addresses:  # a delayed message may name a former number
        address = reply_address(addresses[0], customer.addresses, present=conversation.address)
        conversation.use_address(address)
    return conversation


async def schedule_turn(
    uow: UnitOfWork, conversation: Conversation, buffer: BufferRule, *, now: datetime
) -> None:
    """Schedule a turn after the debounce window, if the AI owns the conversation."""
    since = conversation.first_unanswered_at
    if conversation.owner is Owner.AI and since is not None:
        due = buffer.due(now=now, first_unanswered_at=since)
        task = turn_task(conversation.id, available_at=due)
        await uow.tx.enqueue(task, wake_within=(due - now) / 2)


def effective_sent_at(event: MessageEvent, arrival: ReceivedEvent) -> datetime:
    """Return WhatsApp's timestamp, capped at the arrival time.

    The cap keeps a message dated in the future in order, whichever worker stores it first.
    """
    return min(event.sent_at or arrival.received_at, arrival.received_at)


def chat_line(message_id: MessageId, event: MessageEvent, arrival: ReceivedEvent) -> ChatLine:
    """Describe an arriving message for the rules on automatic replies."""
    is_plain = event.content_type is ContentType.TEXT and event.reply_to is None
    return ChatLine(
        id=message_id,
        from_shop=event.from_me,
        text=event.text if is_plain else None,
        sent_at=effective_sent_at(event, arrival),
        received_at=arrival.received_at,
    )


def _no_reply_reason(incoming: _Incoming, keywords: Keywords) -> str | None:
    """Return why a message would have needed no reply even in time, if there is a reason."""
    if incoming.customer.blocked:
        return "blocked"
    if keywords.need_no_reply:
        return "keyword"
    return "thanks" if _is_final_thanks(incoming) else None


def _is_final_thanks(incoming: _Incoming) -> bool:
    """Check for a bare thank-you in a resolved chat. In an open one, "oke" may confirm an order."""
    is_resolved = incoming.conversation.status is ConversationStatus.RESOLVED
    return is_resolved and is_courtesy(incoming.event.text)


async def _attention_for(
    uow: UnitOfWork, incoming: _Incoming, message: NewMessage
) -> Attention | None:
    """Return why a message that the AI skips needs a person, unless staff have typed since."""
    if incoming.customer.blocked or _NEEDS_NO_REPLY in message.content:
        return None
    if message.answered_how is MessageResolution.RECOVERED:
        reason = Attention.ARRIVED_LATE
    elif not incoming.event.answerable:
        reason = Attention.UNREADABLE
    else:
        return None
    typed = await uow.messages.typed_since(incoming.conversation.id, message.sent_at)
    return reason if typed is None else None


def _initial_resolution(incoming: _Incoming, *, is_keyword: bool) -> MessageResolution | None:
    """Return why the message needs no AI reply, or ``None`` if it needs one."""
    channel, _, event, _, customer, now = incoming
    if channel.restored_at is not None and incoming.sent_at < channel.restored_at:
        return MessageResolution.RECOVERED  # it may have been answered after the restored backup
    if is_recovered(sent_at=incoming.sent_at, now=now):
        return MessageResolution.RECOVERED
    if customer.blocked:
        return MessageResolution.REFUSED
    needs_none = _is_final_thanks(incoming) or is_keyword or not event.answerable
    return MessageResolution.NOTHING_TO_ANSWER if needs_none else None
