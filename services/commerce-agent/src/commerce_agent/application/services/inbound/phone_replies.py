"""Applies a message or a reaction from the shop's phone to its chat.

The caller holds the conversation's lock and commits.
"""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.assisted_chats import is_mode_chosen
from commerce_agent.application.services.conversations.hand_over import schedule_return_to_ai
from commerce_agent.application.services.conversations.ticket_replies import record_first_reply
from commerce_agent.application.tasks import turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.inbound.auto_replies import RECENT_TYPING_WINDOW
from commerce_agent.domain.services.intents.thanks import is_courtesy
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId

_MAX_THANKS_DELAY: Final = timedelta(days=1)
_ANSWER_NOTE: Final = (
    "The message above is the staff's answer to your question, and the customer has read it. It"
    " holds: do not repeat it or ask them again. If it changes a price, a fee or when to pay,"
    " give that to propose_deal before any recap or confirmation. Otherwise go on."
)


async def answers_ai(uow: UnitOfWork, conversation: Conversation, *, sent_at: datetime) -> bool:
    """Check whether a typed text, not stored yet, is the first since the AI asked staff."""
    if conversation.owner is not Owner.AI or not await is_mode_chosen(uow, conversation):
        return False
    asked_at = conversation.promised_at or await _deal_asked_at(uow, conversation)
    # WhatsApp's timestamps are whole seconds.
    return asked_at is not None and sent_at >= asked_at.replace(microsecond=0)


async def _deal_asked_at(uow: UnitOfWork, conversation: Conversation) -> datetime | None:
    """Return the time of a waiting deal, unless staff wrote shortly before it or since."""
    order = await uow.orders.find_with_waiting_deal(conversation.customer_id)
    if order is None or order.waiting_deal is None:
        return None
    asked_at = order.waiting_deal.proposed_at
    typed = await uow.messages.typed_since(conversation.id, asked_at - RECENT_TYPING_WINDOW)
    return asked_at if typed is None else None


async def pass_answer_to_ai(uow: UnitOfWork, conversation: Conversation, *, now: datetime) -> None:
    """Let the AI go on after the answer of staff, also with the messages that wait."""
    # The change of owner stops the effects and unsent replies that did not know the answer.
    conversation.pause(at=now)
    conversation.return_to_ai(actor=PLATFORM, at=now, note=_ANSWER_NOTE)
    await record_first_reply(uow, conversation, actor="phone", at=now)
    if conversation.first_unanswered_at is not None:
        await uow.tx.enqueue(turn_task(conversation.id))


async def take_over_by_phone(
    uow: UnitOfWork,
    conversation: Conversation,
    message_id: MessageId,
    *,
    sent_at: datetime,
    now: datetime,
) -> None:
    """Pause the AI, and mark the messages before a typed one as answered."""
    conversation.pause(at=now)
    await schedule_return_to_ai(uow, conversation, at=now)
    await record_first_reply(uow, conversation, actor="phone", at=now)
    await mark_answered(uow, conversation, by=message_id, until=sent_at)


async def answer_by_reaction(
    uow: UnitOfWork, conversation: Conversation, native_id: str, *, now: datetime
) -> None:
    """End the wait up to a customer's message, if the shop has reacted to it.

    The AI still answers a chat of its own, because the message may be the yes to an order.
    """
    if conversation.owner is Owner.AI or not await is_mode_chosen(uow, conversation):
        return
    found = await uow.messages.find_shop_reaction(conversation.id, native_id)
    if found is None:
        return
    reaction_id, written_at = found
    lines = await uow.messages.recent_lines(conversation.id, since=written_at)
    if all(line.sent_at <= written_at for line in lines):
        conversation.attend(at=now)
    await mark_read_on_phone(uow, conversation, until=written_at)
    await mark_answered(uow, conversation, by=reaction_id, until=written_at)


async def mark_read_on_phone(
    uow: UnitOfWork, conversation: Conversation, *, until: datetime
) -> None:
    """Count the customer's messages up to a time as read, because staff have answered them."""
    if not conversation.unread:
        return
    lines = await uow.messages.recent_lines(conversation.id, since=until)
    later = [line for line in lines if line.sent_at > until and not line.from_shop]
    conversation.mark_read(except_last=len(later))


async def is_closing_thanks(
    uow: UnitOfWork, conversation: Conversation, text: str | None, *, now: datetime
) -> bool:
    """Check for thanks for a statement from the phone, where no model can judge them.

    With a basket, or after a question, the same words may be a yes.
    """
    if conversation.owner is Owner.AI or conversation.waiting_since or not is_courtesy(text):
        return False
    if not await is_mode_chosen(uow, conversation):
        return False
    tenant = await uow.tenants.get(conversation.tenant_id)
    if not await uow.turn_snapshots.is_demo_model(tenant.llm_config_name):
        return False
    lines = await uow.messages.recent_lines(conversation.id, since=now - _MAX_THANKS_DELAY)
    typed = (line for line in lines if line.from_shop)
    last = max(typed, key=lambda line: (line.sent_at, line.received_at), default=None)
    if last is None or last.text is None or "?" in last.text:
        return False
    return await uow.orders.find_draft(conversation.customer_id) is None


async def mark_answered(
    uow: UnitOfWork, conversation: Conversation, *, by: MessageId, until: datetime
) -> None:
    """End the wait of the customer's messages up to a time, because staff have answered them."""
    await uow.messages.settle(
        conversation.id, MessageResolution.PERSON, by=ReplyId(by), until=until, with_unclaimed=True
    )
    oldest = await uow.messages.first_waiting_since(conversation.id)
    conversation.settle(oldest_waiting=oldest)
    if oldest is None:
        await uow.turns.end_open(conversation.id, TurnOutcome.ANSWERED_BY_PERSON)
