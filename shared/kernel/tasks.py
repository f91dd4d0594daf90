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
    """The three queues; what a broker calls them is a setting of its adapter."""

    AI_TASKS = "ai_tasks"
    CRM_TASKS = "crm_tasks"
    WA_MESSAGES = "wa_messages"


@record
class Task:
    """Work to enqueue in a unit of work.

    The same (tenant, queue, kind, key) again is the same row: its generation rises, its payload and
    due time are replaced, and a worker that is just doing it will find it there afterwards.
    """

    queue: Queue
    kind: str
    key: str
    payload: Mapping[str, Any] = field(default_factory=dict)
    delay: timedelta = timedelta(0)
    available_at: datetime | None = None
    """Due time by the database's clock; wins over ``delay``."""
    priority: int = 0
    """Higher goes first within a tenant."""
    ordering_key: str | None = None
    """Of the rows with one ordering key only the one with the lowest ``position`` is claimable."""
    position: int = 0


@record
class Claim:
    """A row that a worker has leased. ``generation`` is the one it saw."""

    id: UUID
    tenant_id: TenantId
    queue: Queue
    kind: str
    key: str
    payload: Mapping[str, Any]
    generation: int
    attempts: int
    """Earlier claims of this row that ended in an error or with a dead holder."""
    lease_id: UUID
    v: int = 1
    ordering_key: str | None = None
    waited: timedelta = timedelta(0)
    """How long the row was due when it was claimed."""
    age: timedelta = timedelta(0)
    """How long the row existed when it was claimed."""


class Finish(StrEnum):
    """What became of the row when its holder finished."""

    DELETED = "deleted"
    RELEASED = "released"
    """Work was added meanwhile; the row stays, due as that work said."""
    LOST = "lost"
    """Somebody else finished it, or holds it: what depends on doing it once must roll back."""


class ClaimLost(Exception):
    """The row is gone or another's: roll back, there is nothing left to do."""


class Waker(Protocol):
    """Tells sleeping workers that work was committed. Losing a wake-up costs a poll, no more."""

    def wake(self, queue: Queue) -> None: ...
