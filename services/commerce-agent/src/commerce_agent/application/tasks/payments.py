"""The keyed rows that have providers asked: one per attempt, and one per day."""

from datetime import date, datetime
from typing import Final
from uuid import UUID

from shared.messaging.port import Queue, Task

CHECK_TASK: Final = "payment.check"
RECONCILE_TASK: Final = "payments.reconcile"


def check_task(payment_id: UUID, at: datetime | None = None) -> Task:
    """Ask about this payment, at once or at a time."""
    return Task(queue=Queue.CRM_TASKS, kind=CHECK_TASK, key=str(payment_id), available_at=at)


def reconcile_task(day: date) -> Task:
    """Compare the payments of a day with their providers' books."""
    return Task(queue=Queue.CRM_TASKS, kind=RECONCILE_TASK, key=day.isoformat())
