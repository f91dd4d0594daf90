"""The files of a reading: the wait for them, and the record of those that stayed unread."""

from dataclasses import replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.ports.readings import ChatToRead, Reading
from commerce_agent.application.services.conversations.held_files import (
    pending_since,
    release_files,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.services.text.message_text import TRANSCRIPT
from commerce_agent.domain.value_objects.ids import MessageId
from shared.channels.quotes import QUOTED_MEDIA

MAX_FILE_WAIT: Final = timedelta(minutes=5)
_MAX_WAIT_OF_REPLY: Final = timedelta(seconds=15)
"""Shorter, because staff are waiting for the reply."""
_MIN_RECHECK_DELAY: Final = timedelta(seconds=1)


async def prepare_files(uow: UnitOfWork, chat: ChatToRead) -> timedelta | None:
    """Release what was held back, and return the reading's delay if a file is still to come."""
    ids = [MessageId(line.id) for line in chat.transcript if line.file]
    held = await uow.messages.present(ids)
    await release_files(uow, held.values())

    messages = await uow.messages.present(ids)
    starts = [pending_since(message) for message in messages.values() if _is_pending(message)]
    limit = _MAX_WAIT_OF_REPLY if chat.must_reply else MAX_FILE_WAIT
    waited = chat.turn.now - max(starts) if starts else limit
    return max(_MIN_RECHECK_DELAY, waited / 4) if waited < limit else None


async def record_files(uow: UnitOfWork, chat: ChatToRead, reading: Reading) -> None:
    """Store for each file whether the model got it. A one-sided chat has no sale to miss."""
    conversation_id = chat.turn.conversation_id
    files = {
        line.id: replace(file, problem=reading.unread_images.get(line.id, file.problem))
        for line in chat.transcript
        if (file := line.file) and not line.is_earlier
    }
    if not files or await uow.reading_facts.have_both_written(conversation_id):
        await uow.file_readings.replace(conversation_id, files)


def _is_pending(message: PendingMessage) -> bool:
    content = message.content
    is_loading = "file" not in content and ("media" in content or QUOTED_MEDIA in content)
    return is_loading or "pending" in content.get(TRANSCRIPT, ())
