"""Retries of the readings that came to no result. Each is paid for, so they are limited.

Callers commit.
"""

from datetime import timedelta
from typing import Final

from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation

_RETRY_DELAYS: Final = (timedelta(minutes=10), timedelta(minutes=30), timedelta(hours=3))
_WAITS_FOR_MODEL: Final = len(_RETRY_DELAYS) + 1
"""The count of failures at which a chat waits for a sign that the model works."""
_WAITS_FOR_CHANGE: Final = _WAITS_FOR_MODEL + 1
"""The count of a chat that failed even then. It waits for another model or a new message."""


async def record_failure(uow: UnitOfWork, conversation: Conversation, *, model_works: bool) -> None:
    """Count a failed reading, and schedule its retry if one is left."""
    conversation.fail_reading(max_count=_WAITS_FOR_CHANGE if model_works else _WAITS_FOR_MODEL)
    if conversation.failed_readings < _WAITS_FOR_MODEL:
        retry_at = await uow.now() + _RETRY_DELAYS[conversation.failed_readings - 1]
        await uow.tx.enqueue(reading_task(conversation.id, retry_at, drafts_reply=False))


async def retry_failed_readings(uow: UnitOfWork, *, is_new_model: bool = False) -> None:
    """Read the failed chats again, because the model has answered or was changed."""
    for conversation_id, failures in (await uow.reading_facts.failed_chats()).items():
        if is_new_model or failures < _WAITS_FOR_CHANGE:
            task = reading_task(conversation_id, drafts_reply=False, model_works=not is_new_model)
            await uow.tx.enqueue(task)
