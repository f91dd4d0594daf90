"""Queue tasks that download, transcribe and remove attachments."""

from collections.abc import Mapping
from typing import Any, Final

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.value_objects.ids import MessageId
from shared.messaging.port import Queue, Task

MEDIA_TASK: Final = "message.file"
REMOVAL_TASK: Final = "file.remove"
TRANSCRIPTION_TASK: Final = "message.transcribe"


async def schedule_download(
    uow: UnitOfWork, message_id: MessageId, content: Mapping[str, Any]
) -> None:
    """Enqueue the download of a message's attachment, if any.

    It has high priority because WAHA keeps files only for minutes.
    """
    if "media" in content:
        task = Task(queue=Queue.CRM_TASKS, kind=MEDIA_TASK, key=str(message_id), priority=5)
        await uow.tx.enqueue(task)


async def schedule_transcription(uow: UnitOfWork, message_id: MessageId) -> None:
    """Mark a downloaded voice note as being transcribed, and enqueue the task that does it."""
    await uow.messages.save_transcript(message_id, {"pending": True})
    task = Task(queue=Queue.CRM_TASKS, kind=TRANSCRIPTION_TASK, key=str(message_id), priority=5)
    await uow.tx.enqueue(task)


def removal_task(path: str) -> Task:
    """Build the idempotent task that deletes an attachment which nothing references any more."""
    return Task(queue=Queue.CRM_TASKS, kind=REMOVAL_TASK, key=path, priority=-1)
