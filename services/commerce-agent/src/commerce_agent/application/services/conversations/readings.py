"""Schedules the agent's reading of a chat."""

from datetime import datetime, timedelta
from typing import Final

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
_MAX_CLOSING_LINES: Final = 10


async def schedule_reading(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime, by_staff: bool = False
) -> None:
    """Follow a new or changed message. A chat that only the AI answers needs no reading."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if chat_mode(channel, customer) is None or customer.blocked or conversation.personal_since:
        return
    is_shared = by_staff or conversation.owner is not Owner.AI or conversation.reading_due_at
    if not (is_shared or await uow.proposals.of_conversation(conversation.id)):
        return

    quiet_at = at + QUIET_TIME
    needed_at = await _needed_at(uow, conversation, at)
    due_at = max(quiet_at, needed_at or quiet_at)
    conversation.await_reading(at=due_at)
    await uow.tx.enqueue(reading_task(conversation.id, due_at, drafts_reply=needed_at is None))


async def _needed_at(uow: UnitOfWork, conversation: Conversation, at: datetime) -> datetime | None:
    """Return until when a reading can wait, so that one model call covers a day's messages.

    Returns ``None`` if somebody waits for it: staff, a program, or a customer with a basket.
    """
    if not conversation.is_assisted or conversation.is_reading_asked:
        return None
    if await uow.orders.find_draft(conversation.customer_id):
        return None
    if await uow.reading_facts.has_proposal_webhook():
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
