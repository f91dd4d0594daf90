"""The queue task that syncs a number's WhatsApp templates with Meta."""

from datetime import datetime
from typing import Final

from shared.kernel.ids import ChannelId
from shared.messaging.port import Queue, Task

TEMPLATE_SYNC_TASK: Final = "whatsapp_templates.sync"


def template_sync_task(channel_id: ChannelId, at: datetime | None = None) -> Task:
    """Build the task that fetches a number's templates, now or at ``at``."""
    return Task(
        queue=Queue.CRM_TASKS, kind=TEMPLATE_SYNC_TASK, key=str(channel_id), available_at=at
    )
