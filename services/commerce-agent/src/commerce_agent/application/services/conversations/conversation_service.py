"""Staff actions on conversations: take over, reply, return to the AI, hand over."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.ports.turns.shop_agent import (
    EffectKey,
    result_step_for,
)
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.earlier_messages import (
    request_earlier_messages,
)
from commerce_agent.application.services.conversations.hand_over import (
    hand_over_to_staff,
    return_conversation,
    schedule_return_to_ai,
)
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.services.conversations.ticket_replies import record_first_reply
from commerce_agent.application.services.customers.addresses import find_or_create_recipient
from commerce_agent.application.services.notifications.send import (
    notify,
    respect_opt_out,
    split_into_parts,
)
from commerce_agent.application.services.quick_reply_service import (
    ExpandedReply,
    ReplyIncomplete,
    expand,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.errors import NumberDeleted
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import ChatIsAssisted, HandOver
from commerce_agent.domain.entities.ticket import TicketLinks
from commerce_agent.domain.events.conversation_events import StaffReplied
from commerce_agent.domain.services.text.message_text import is_edit
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.ids import ReplyId, UserId
from shared.channels.choices import Choices
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId, new_id
from shared.kernel.json_codec import encode_json

HANDED_OVER: Final = encode_json({"handed_over": True}).decode()
"""The hand-over tool's result, as returned to the model."""


@dataclass(frozen=True, slots=True)
class ConversationService:
    """Changes conversations. ``actor`` names the staff member or API key that acts."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def take_over(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        actor: str,
        member_id: UserId | None = None,
    ) -> Conversation:
        """Make staff the conversation's owner.

        AI messages that the messenger has not claimed yet are dropped. An unassigned conversation
        is assigned to ``member_id``.

        Raises:
            ConversationNotFound: there is no such conversation.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            at = await uow.now()
            conversation.take_over(actor=actor, at=at, member=member_id)
            await schedule_return_to_ai(uow, conversation, at=at)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return conversation

    async def return_to_ai(
        self, tenant_id: TenantId, conversation_id: ConversationId, *, actor: str
    ) -> Conversation:
        """Return the conversation to the AI, which answers pending messages at once.

        Raises:
            ConversationNotFound: there is no such conversation.
            NotOwnedByPerson: the AI has it already.
            ChatIsAssisted: its mode leaves it to staff.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            at = await uow.now()
            await return_conversation(uow, conversation, actor=actor, at=at)
            if conversation.is_assisted:
                raise ChatIsAssisted
            conversation.attend(at=at)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return conversation

    async def send_as_staff(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        *,
        actor: str,
        reply_to: str | None = None,
        member_id: UserId | None = None,
        file: Mapping[str, Any] | None = None,
        keep_draft: bool = False,
        is_generated: bool = False,
    ) -> tuple[SendId, ...]:
        """Send a staff reply, take the conversation over and mark pending messages as answered.

        ``reply_to`` is the WhatsApp id of a message to quote. ``member_id`` is the sender: their
        draft is cleared unless ``keep_draft``, and an unassigned conversation is assigned to them.
        ``file`` comes from `store_attachment`; a short text becomes its caption.
        ``is_generated`` marks a text that code wrote. In any other, the shortcuts of quick
        replies are expanded.

        Raises:
            ConversationNotFound: there is no such conversation.
            NothingToSend: the text is empty.
            ReplyIncomplete: a quick reply lacks a variable's value.
            ExpansionTooLong: the quick replies make the text too long.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            parts = await _build_parts(
                uow, conversation, text, file, staff=actor, is_generated=is_generated
            )
            parts = [replace(part, is_generated=is_generated) for part in parts]
            sent = await queue_staff_reply(
                uow, conversation, parts, actor=actor, member_id=member_id, reply_to=reply_to
            )
            if member_id is not None and not keep_draft:
                await uow.participants.keep_draft(conversation.id, member_id, "")
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return sent

    async def send_notification(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        *,
        actor: str,
        choices: Choices | None = None,
        image: str | None = None,
    ) -> tuple[SendId, ...]:
        """Send a notification. The owner and the pending messages stay unchanged.

        ``image`` is the media store path of a picture that goes with the text.

        Raises:
            ConversationNotFound: there is no such conversation.
            RecipientOptedOut: the customer has opted out of what they did not ask for.
            NothingToSend: the text is empty.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            sent = await notify(uow, conversation, text, author=actor, choices=choices, image=image)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return sent

    async def open(
        self, tenant_id: TenantId, channel_id: ChannelId, *, phone: str, name: str | None = None
    ) -> Conversation:
        """Get or create the conversation with a phone number, so that the shop can write first.

        ``name`` is used for a customer who has none yet.

        Raises:
            ChannelNotFound: there is no such channel.
            BadPhone: this is no phone number.
            NotOnlySimulated: the channel is a simulator, and the customer is real.
            RecipientOptedOut: the customer has opted out of what they did not ask for.
        """
        number = parse_phone(phone)
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            customer, address = await find_or_create_recipient(uow, channel, number, name=name)
            respect_opt_out(customer)
            conversation = await uow.conversations.open(channel.id, customer.id, address=address)
            await uow.commit()
        return conversation

    async def hand_over(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        reason: str,
        summary: str,
        team: str | None = None,
        effect: EffectKey | None = None,
        words: str = "",
        language: str | None = None,
    ) -> str:
        """Hand over to staff and notify the customer, unless staff own the conversation already.

        ``words`` and ``language`` are as in `hand_over_to_staff`.

        Returns:
            The tool's result.
            A repeated effect returns the stored result.

        Raises:
            ConversationNotFound: there is no such conversation.
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            conversation = await uow.conversations.get(conversation_id)
            if conversation.owner is not Owner.PERSON:
                cause = HandOver(reason=reason, summary=summary, team=team)
                await hand_over_to_staff(uow, conversation, cause, words=words, language=language)
            await uow.commit(result_step_for(effect, HANDED_OVER))
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return HANDED_OVER


async def _build_parts(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    file: Mapping[str, Any] | None,
    *,
    staff: str,
    is_generated: bool,
) -> list[MessagePart]:
    """Build the message parts of a staff reply, expanding quick-reply shortcuts."""
    if file is not None and not text.strip():
        return [MessagePart(media=file)]
    links = TicketLinks(conversation_id=conversation.id, customer_id=conversation.customer_id)
    # In a product's description, "Rp20.000 /kg" calls no quick reply.
    expanded = (
        ExpandedReply(text=text) if is_generated else await expand(uow, text, links, staff=staff)
    )
    if expanded.missing:
        raise ReplyIncomplete(missing=", ".join(expanded.missing))
    for reply in sorted(expanded.replies, key=lambda reply: reply.id):  # one lock order
        await uow.quick_replies.count_use(reply)
    images = [MessagePart(media={"type": "image", "path": path}) for path in expanded.images]
    parts = split_into_parts(expanded.text)
    if file is None:
        return images + parts
    if file["type"] != "voice" and len(parts) == 1 and len(parts[0].body) <= limits.CAPTION:
        return [*images, MessagePart(body=parts[0].body, media=file)]
    return [*images, MessagePart(media=file), *parts]


async def queue_staff_reply(
    uow: UnitOfWork,
    conversation: Conversation,
    parts: list[MessagePart],
    *,
    actor: str,
    member_id: UserId | None,
    reply_to: str | None,
) -> tuple[SendId, ...]:
    """Queue a staff reply and take the conversation over. The caller commits."""
    channel = await uow.channels.get(conversation.channel_id)
    if channel.deleted_at is not None:
        raise NumberDeleted
    if conversation.inbound_seq == 0:  # staff write first
        customer = await uow.customers.get(conversation.customer_id)
        await request_earlier_messages(uow, channel, customer, conversation)
    at = await uow.now()
    reply_id = ReplyId(new_id())
    conversation.take_over(actor=actor, at=at, member=member_id)
    await schedule_return_to_ai(uow, conversation, at=at)
    conversation.attend(at=at)
    conversation.settle(oldest_waiting=None)
    conversation.mark_read()
    await uow.messages.settle(
        conversation.id, MessageResolution.PERSON, by=reply_id, with_unclaimed=True
    )
    await uow.turns.end_open(conversation.id, TurnOutcome.ANSWERED_BY_PERSON)
    quoted = await uow.messages.find_quoted(conversation.id, reply_to) if reply_to else None
    if quoted and is_edit(quoted.content):  # in WhatsApp it is still the message that was edited
        reply_to = quoted.reply_to
    sent = await uow.sends.add(
        conversation, parts, kind=SendKind.STAFF, reply_id=reply_id, author=actor, reply_to=reply_to
    )
    await record_first_reply(uow, conversation, actor=actor, at=at)
    await schedule_reading(uow, conversation, at=at, by_staff=True)
    if member_id is not None:
        conversation.record_staff_message(at)
    uow.tx.record(
        StaffReplied(
            tenant_id=conversation.tenant_id,
            conversation_id=conversation.id,
            occurred_at=at,
            reply_id=reply_id,
            actor=actor,
        )
    )
    return tuple(sent)
