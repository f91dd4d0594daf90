"""The queue task that asks Meta for a Cloud API number's health and messaging limit."""

from typing import Final

from shared.kernel.ids import ChannelId
from shared.messaging.port import Queue, Task

NUMBER_CHECK_TASK: Final = "channel.check"


def number_check_task(channel_id: ChannelId) -> Task:
    return Task(queue=Queue.CRM_TASKS, kind=NUMBER_CHECK_TASK, key=str(channel_id))
