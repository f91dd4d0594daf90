"""Schedules the agent's reading of a chat, and its retries if it fails. Callers commit."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.services.conversations.assisted_chats import awaits_other_side
from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.reading_times import (
    CLOSING_PERIOD,
    before_evening_alert,
    before_overdue,
    may_close_chat,
)
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.ticket_status import TicketStatus

QUIET_TIME: Final = timedelta(minutes=3)
MAX_BATCH_PERIOD: Final = timedelta(days=1)
"""The longest time from a message until its reading is due."""
_MAX_CLOSING_LINES: Final = 10
_RETRY_DELAYS: Final = (timedelta(minutes=10), timedelta(minutes=30), timedelta(hours=3))
"""Each retry is paid for, so they are limited."""
_WAITS_FOR_MODEL: Final = len(_RETRY_DELAYS) + 1
"""The count of failures at which a chat waits for a sign that the model works."""
_WAITS_FOR_CHANGE: Final = _WAITS_FOR_MODEL + 1
"""The count of a chat that failed even then. It waits for another model or a new message."""


async def schedule_reading(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime, by_staff: bool = False
) -> None:
    """Follow a new or changed message. A chat that only the AI answers is read once it ends."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if customer.blocked or conversation.personal_since:
        return
    has_mode = chat_mode(channel, customer) is not None
    if has_mode:
        is_needed = await _needs_reading(uow, conversation, by_staff=by_staff)
    else:
        is_needed = conversation.reads_ending and await has_reading_or_card(uow, conversation)
    if not is_needed:
        return

    conversation.choose_reading(of_ending=not has_mode)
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


async def read_again_if_missed(uow: UnitOfWork, message_id: MessageId) -> None:
    """Read a chat again if a file or a transcript arrives after it was read without it.

    Call it before writing the message, for the lock order.
    """
    conversation_id = await uow.file_readings.find_chat_missing(message_id)
    conversation = await uow.conversations.find(conversation_id) if conversation_id else None
    if conversation is not None:
        await schedule_reading(uow, conversation, at=await uow.now(), by_staff=True)


async def record_failure(
    uow: UnitOfWork, conversation: Conversation, *, model_works: bool, must_reply: bool
) -> None:
    """Count a failed reading, and schedule its retry if one is left. The flags are its task's."""
    conversation.fail_reading(max_count=_WAITS_FOR_CHANGE if model_works else _WAITS_FOR_MODEL)
    queued = await uow.reading_facts.queued_readings()
    is_asked_meanwhile = queued.get(conversation.id) and not must_reply
    if conversation.failed_readings < _WAITS_FOR_MODEL and not is_asked_meanwhile:
        retry_at = await uow.now() + _RETRY_DELAYS[conversation.failed_readings - 1]
        await uow.tx.enqueue(reading_task(conversation.id, retry_at, drafts_reply=False))


async def retry_failed_readings(uow: UnitOfWork, *, is_new_model: bool = False) -> None:
    """Read the failed chats again, because the model has answered or was changed.

    Only a new model replaces a queued reading, and never one for whose reply staff wait.
    """
    failed = await uow.reading_facts.failed_chats()
    queued = await uow.reading_facts.queued_readings() if failed else {}
    for conversation_id, failures in failed.items():
        must_reply = queued.get(conversation_id)
        waits_for_model = failures < _WAITS_FOR_CHANGE and conversation_id not in queued
        if waits_for_model or (is_new_model and not must_reply):
            task = reading_task(conversation_id, drafts_reply=False, model_works=not is_new_model)
            await uow.tx.enqueue(task)


async def resolve_failure_tickets(uow: UnitOfWork) -> None:
    """Resolve the tickets about failed readings if no such chat is left."""
    for ticket_id in await uow.reading_facts.failure_tickets():
        ticket = await uow.tickets.get(ticket_id)  # waits for a failure that is being recorded
        if ticket.status.is_unsolved and not await uow.reading_facts.failed_chats():
            tenant = await uow.tenants.get(ticket.tenant_id)
            ticket.move(TicketStatus.RESOLVED, actor=PLATFORM, sla=tenant.sla, at=await uow.now())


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
