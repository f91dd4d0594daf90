"""The queue task that sends an alert to a member."""

from datetime import timedelta
from typing import Final

from shared.kernel.ids import ChannelId
from shared.kernel.tasks import Queue, Task

WHATSAPP_ALERT_TASK: Final = "alert.whatsapp"
MAX_ALERT_AGE: Final = timedelta(hours=1)
"""An alert that could not be sent within this time is dropped."""
ALERT_MARK: Final = "🔔"
"""Begins a WhatsApp alert. No send is stored for one, so only this tells its echo."""


def whatsapp_alert_task(key: str, *, channel_id: ChannelId, chat: str, text: str) -> Task:
    payload = {"channel_id": str(channel_id), "chat": chat, "text": text}
    return Task(queue=Queue.WA_MESSAGES, kind=WHATSAPP_ALERT_TASK, key=key, payload=payload)
