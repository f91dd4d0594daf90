"""The task with which the messenger has the commerce agent check a chat's waiting order notices."""

from typing import Final

from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Queue, Task

NOTIFICATION_CHECK_TASK: Final = "notice.check"


def notification_check_task(conversation_id: ConversationId) -> Task:
    return Task(queue=Queue.CRM_TASKS, kind=NOTIFICATION_CHECK_TASK, key=str(conversation_id))
