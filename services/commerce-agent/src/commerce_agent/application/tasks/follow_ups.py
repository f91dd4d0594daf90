"""Queue task for follow-ups. The sweep enqueues it when one is due or its product is back."""

from typing import Final
from uuid import UUID

from shared.messaging.port import Queue, Task

DUE_FOLLOW_UP_TASK: Final = "follow_up.due"


def due_follow_up_task(follow_up_id: UUID) -> Task:
    """Build the task. Its low priority lets customers' messages be stored and answered first."""
    return Task(queue=Queue.CRM_TASKS, kind=DUE_FOLLOW_UP_TASK, key=str(follow_up_id), priority=-1)
