"""Queue tasks for payments: status checks, delayed instructions and reconciliations."""

from datetime import date, datetime
from typing import Final
from uuid import UUID

from shared.messaging.port import Queue, Task

CHECK_TASK: Final = "payment.check"
INSTRUCTIONS_TASK: Final = "payment.instructions"
RECONCILE_TASK: Final = "payments.reconcile"


def check_task(payment_id: UUID, at: datetime | None = None) -> Task:
    """Build the task that checks a payment with its provider, now or at ``at``."""
    return Task(queue=Queue.CRM_TASKS, kind=CHECK_TASK, key=str(payment_id), available_at=at)


def instructions_task(order_id: UUID) -> Task:
    """Build the task that tells a customer how to pay once the provider's outage is over."""
    return Task(queue=Queue.CRM_TASKS, kind=INSTRUCTIONS_TASK, key=str(order_id))


def reconcile_task(day: date) -> Task:
    """Build the task that reconciles one day's payments with their providers."""
    return Task(queue=Queue.CRM_TASKS, kind=RECONCILE_TASK, key=day.isoformat())
