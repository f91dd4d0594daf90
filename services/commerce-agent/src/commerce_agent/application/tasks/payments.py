"""Queue tasks for payments: one status check per attempt, one reconciliation per day."""

from datetime import date, datetime
from typing import Final
from uuid import UUID

from shared.messaging.port import Queue, Task

CHECK_TASK: Final = "payment.check"
RECONCILE_TASK: Final = "payments.reconcile"


def check_task(payment_id: UUID, at: datetime | None = None) -> Task:
    """Build the task that checks a payment with its provider, now or at ``at``."""
    return Task(queue=Queue.CRM_TASKS, kind=CHECK_TASK, key=str(payment_id), available_at=at)


def reconcile_task(day: date) -> Task:
    """Build the task that reconciles one day's payments with their providers."""
    return Task(queue=Queue.CRM_TASKS, kind=RECONCILE_TASK, key=day.isoformat())
