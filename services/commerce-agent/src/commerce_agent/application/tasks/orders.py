"""Queue tasks for orders: reservation expiry, follow-up and customer notifications."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Final, Protocol
from uuid import UUID

from commerce_agent.domain.events.order_events import (
    OrderExpired,
    OrderPaid,
    OrderProofRejected,
    OrderShipped,
)
from commerce_agent.domain.events.payment_events import PaymentReceived, PaymentRefunded
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from shared.kernel.events import DomainEvent
from shared.messaging.port import Queue, Task

EXPIRE_TASK: Final = "order.expire"
NOTIFICATION_TASK: Final = "order.notice"
FOLLOW_UP_TASK: Final = "order.follow_up"
FOLLOW_UP_DELAY: Final = timedelta(seconds=3)


class ExpiringOrder(Protocol):
    """An order, or the columns of its row that the sweep reads."""

    @property
    def id(self) -> UUID: ...

    @property
    def expires_at(self) -> datetime | None: ...


def expiry_task(order: ExpiringOrder) -> Task:
    return Task(
        queue=Queue.CRM_TASKS, kind=EXPIRE_TASK, key=str(order.id), available_at=order.expires_at
    )


def follow_up_task(conversation_id: UUID) -> Task:
    return Task(
        queue=Queue.CRM_TASKS, kind=FOLLOW_UP_TASK, key=str(conversation_id), delay=FOLLOW_UP_DELAY
    )


def notification_task(
    occasion: NotificationKind, order_id: UUID, *, at: datetime | None = None
) -> Task:
    return Task(
        queue=Queue.CRM_TASKS, kind=NOTIFICATION_TASK, key=f"{occasion} {order_id}", available_at=at
    )


def notification_tasks_for(event: DomainEvent) -> Iterator[Task]:
    """Yield the customer notification tasks that a domain event triggers."""
    if isinstance(event, OrderPaid | OrderShipped | OrderExpired):
        yield notification_task(NotificationKind(event.name), event.order_id)
    elif isinstance(event, OrderProofRejected):  # an order can have several
        task = notification_task(NotificationKind.PROOF_REJECTED, event.order_id)
        yield replace(task, key=f"{task.key} {event.occurred_at.isoformat()}")
    elif isinstance(event, PaymentRefunded):
        yield _payment_notification_task(NotificationKind.REFUNDED, event)
    elif isinstance(event, PaymentReceived) and not event.applied:
        yield _payment_notification_task(NotificationKind.UNMATCHED, event)


def _payment_notification_task(
    occasion: NotificationKind, event: PaymentReceived | PaymentRefunded
) -> Task:
    """Build a task keyed by payment and time, because an order can have several such events."""
    occurrence = f"{event.payment_id} {event.occurred_at.isoformat()}"
    return Task(
        queue=Queue.CRM_TASKS,
        kind=NOTIFICATION_TASK,
        key=f"{occasion} {event.order_id} {occurrence}",
        payload={"amount": event.amount, "currency": event.currency},
    )
