"""Queue task for the AI's turn, one per conversation."""

from datetime import datetime
from typing import Final

from shared.kernel.ids import ConversationId
from shared.messaging.port import Queue, Task

TURN_TASK: Final = "conversation.turn"


def turn_task(conversation_id: ConversationId, *, available_at: datetime | None = None) -> Task:
    """Build the task that runs a conversation's turn, now or at ``available_at``.

    Enqueuing it again raises the generation of the same row, so a worker that is just finishing
    does not delete it.
    """
    return Task(
        queue=Queue.CRM_TASKS,
        kind=TURN_TASK,
        key=str(conversation_id),
        available_at=available_at,
    )
