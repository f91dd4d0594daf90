"""Retries of the readings that came to no result. Each is paid for, so they are limited.

Callers commit.
"""

from datetime import timedelta
from typing import Final

from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.value_objects.ticket_status import TicketStatus

_RETRY_DELAYS: Final = (timedelta(minutes=10), timedelta(minutes=30), timedelta(hours=3))
_WAITS_FOR_MODEL: Final = len(_RETRY_DELAYS) + 1
"""The count of failures at which a chat waits for a sign that the model works."""
_WAITS_FOR_CHANGE: Final = _WAITS_FOR_MODEL + 1
"""The count of a chat that failed even then. It waits for another model or a new message."""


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
