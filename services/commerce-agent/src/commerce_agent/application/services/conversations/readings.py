"""Schedules the agent's reading of a chat."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.services.conversations.assisted_chats import awaits_other_side
from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.reading_times import (
    CLOSING_PERIOD,
    before_evening_alert,
    before_overdue,
    may_close_chat,
)
from commerce_agent.domain.value_objects.conversation_state import Owner

QUIET_TIME: Final = timedelta(minutes=3)
MAX_BATCH_PERIOD: Final = timedelta(days=1)
"""The longest time from a message until its reading is due."""
_MAX_CLOSING_LINES: Final = 10


async def schedule_reading(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime, by_staff: bool = False
) -> None:
    """Follow a new or changed message. A chat that only the AI answers needs no reading."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if chat_mode(channel, customer) is None or customer.blocked or conversation.personal_since:
        return
    if not await _needs_reading(uow, conversation, by_staff=by_staff):
        return

    conversation.keep_backlog(now=at)
    quiet_at = at + QUIET_TIME
    needed_at = await _needed_at(uow, conversation, at)
    due_at = max(quiet_at, needed_at or quiet_at)
    conversation.await_reading(at=due_at)
    await uow.tx.enqueue(reading_task(conversation.id, due_at, drafts_reply=needed_at is None))


async def schedule_after_order(uow: UnitOfWork, conversation: Conversation) -> None:
    """Have a one-sided chat's recent messages read, now that an order may stand for both sides."""
    last_at = conversation.last_message_at
    if not conversation.is_assisted or conversation.reading_due_at or last_at is None:
        return
    now = await uow.now()
    if now - last_at > MAX_BATCH_PERIOD:
        return
    was_read = await uow.proposals.of_conversation(conversation.id, closed_since=last_at)
    if not (was_read or await uow.reading_facts.have_both_written(conversation.id)):
        await schedule_reading(uow, conversation, at=now)


async def has_reading_or_card(uow: UnitOfWork, conversation: Conversation) -> bool:
    """Check for a pending reading or an open proposal, which a change of the chat outdates."""
    return bool(conversation.reading_due_at or await uow.proposals.of_conversation(conversation.id))


async def _needs_reading(uow: UnitOfWork, conversation: Conversation, *, by_staff: bool) -> bool:
    if await has_reading_or_card(uow, conversation):
        return True
    is_shared = by_staff or conversation.owner is not Owner.AI
    return is_shared and not await awaits_other_side(uow, conversation)


async def _needed_at(uow: UnitOfWork, conversation: Conversation, at: datetime) -> datetime | None:
    """Return until when a reading can wait, so that one model call covers a day's messages.

    Returns ``None`` if staff, a program or a customer with a basket are waiting for it.
    """
    if not conversation.is_assisted or conversation.is_reading_asked:
        return None
    if await uow.orders.find_draft(conversation.customer_id):
        return None
    if await uow.reading_facts.has_proposal_program():
        return None

    tenant = await uow.tenants.get(conversation.tenant_id)
    evening = before_evening_alert(tenant, at)
    if conversation.waiting_since is None:
        return evening
    since = at - CLOSING_PERIOD
    recent = await uow.transcripts.read(conversation.id, since=since, limit=_MAX_CLOSING_LINES)
    if not may_close_chat(recent):
        return evening
    return min(evening, before_overdue(tenant, conversation.waiting_since))
