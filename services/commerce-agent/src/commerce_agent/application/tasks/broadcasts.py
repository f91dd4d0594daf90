"""The queue task that advances a broadcast."""

from datetime import datetime
from typing import Final

from commerce_agent.domain.value_objects.ids import BroadcastId
from shared.messaging.port import Queue, Task

BROADCAST_TASK: Final = "broadcast.advance"


def broadcast_task(broadcast_id: BroadcastId, available_at: datetime | None = None) -> Task:
    """Build a broadcast's only task. Customers' messages and turns go before it."""
    return Task(
        queue=Queue.CRM_TASKS,
        kind=BROADCAST_TASK,
        key=str(broadcast_id),
        available_at=available_at,
        priority=-1,
    )
