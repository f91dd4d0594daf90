"""Queue task for conversation timers. The sweep enqueues it when a timer is due."""

from typing import Final

from shared.kernel.ids import ConversationId
from shared.messaging.port import Queue, Task

CLOCK_TASK: Final = "conversation.clock"


def timer_task(conversation_id: ConversationId) -> Task:
    return Task(queue=Queue.CRM_TASKS, kind=CLOCK_TASK, key=str(conversation_id))
