"""Task queue types that both `shared.persistence` and `shared.messaging` need.

Other packages import them from `shared.messaging.port`.
"""

from collections.abc import Mapping
from dataclasses import field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Protocol
from uuid import UUID

from shared.kernel.ids import TenantId
from shared.kernel.record import record


class Queue(StrEnum):
    """The three task queues. Their names in RabbitMQ are configurable."""

    AI_TASKS = "ai_tasks"
    CRM_TASKS = "crm_tasks"
    WA_MESSAGES = "wa_messages"


@record
class Task:
    """A task to enqueue in a unit of work.

    Enqueuing the same (tenant, queue, kind, key) again updates the existing row: its generation
    goes up, and its payload and due time are replaced. If a worker is processing the row, it stays
    in the queue and runs again afterwards.
    """

    queue: Queue
    kind: str
    key: str
    payload: Mapping[str, Any] = field(default_factory=dict)
    delay: timedelta = timedelta(0)
    available_at: datetime | None = None
    """Due time on the database clock. Overrides ``delay``."""
    priority: int = 0
    """Higher goes first within a tenant."""
    ordering_key: str | None = None
    """Among rows with the same ordering key, only the lowest ``position`` can be claimed."""
    position: int = 0


@record
class Claim:
    """A queue row leased by a worker. ``generation`` is the value at the time of the claim."""

    id: UUID
    tenant_id: TenantId
    queue: Queue
    kind: str
    key: str
    payload: Mapping[str, Any]
    generation: int
    attempts: int
    """Number of earlier claims that ended in an error or an expired lease."""
    lease_id: UUID
    v: int = 1
    ordering_key: str | None = None
    waited: timedelta = timedelta(0)
    """Time from the row's due time to the claim."""
    age: timedelta = timedelta(0)
    """Time from the row's creation to the claim."""
    traceparent: str | None = None
    """The trace context in which the task was enqueued."""


class Finish(StrEnum):
    """Result of finishing a claim."""

    DELETED = "deleted"
    RELEASED = "released"
    """The task was enqueued again meanwhile, so the row stays with its new due time."""
    LOST = "lost"
    """Another worker finished or holds the row. Anything that must happen once must roll back."""


class ClaimLost(Exception):
    """The row was deleted or another worker holds it. The handler must roll back and stop."""


class Waker(Protocol):
    """Notifier that wakes idle workers after a commit. A lost wake-up costs one poll interval."""

    def wake(self, queue: Queue) -> None: ...
