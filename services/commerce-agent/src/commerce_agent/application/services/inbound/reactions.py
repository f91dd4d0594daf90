"""A customer's reaction to an open question, which counts as the same emoji typed in reply."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.application.ports.conversations.message_store import NewMessage
from commerce_agent.application.services.conversations.waiting import settle_waiting
from commerce_agent.application.services.inbound.customer_messages import schedule_turn
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.turn_rules import BufferRule, is_recovered
from shared.channels.attention import Attention


async def store_reaction(
    uow: UnitOfWork,
    conversation: Conversation,
    reaction: NewMessage,
    buffer: BufferRule,
    *,
    now: datetime,
) -> bool:
    """Store a reaction in a locked conversation. Returns ``False`` if it is stored already."""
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
