"""Task queue interface: tasks, claims, routes, and the protocol that the adapters implement.

A task is a row in ``queue_messages``. A broker message (a "hint") only wakes a worker. The row is
deleted by the transaction that completes the task (``Transaction.finish``).
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Protocol

from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, Queue

if TYPE_CHECKING:
    from shared.persistence.unit_of_work import Transaction


ATTEMPTS_SPENT = "attempts_spent"
"""Dead-letter code for a task whose worker died during its last attempt."""


class Postpone(Exception):
    """Request to run the task again after ``delay``, without counting an attempt.

    A handler raises it when a resource is temporarily unavailable. A `GiveUp` callback raises it
    when the task must not become a dead letter yet.
    """

    def __init__(self, delay: timedelta) -> None:
        super().__init__(f"due again in {delay}")
        self.delay = delay


Handle = Callable[[Claim], Awaitable[None]]
"""Task handler. It must finish the claim in its own transaction before it returns."""

GiveUp = Callable[["Transaction", Claim, str], Awaitable[None]]
"""Callback that runs in the transaction that moves a task to the dead letters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Route:
    """Handler and limits for one kind of task."""

    handle: Handle
    give_up: GiveUp | None = None
    versions: frozenset[int] = frozenset({1})
    """Supported message versions. Others become dead letters."""
    deadline: timedelta = timedelta(minutes=5)
    """Handler timeout. A handler that exceeds it is cancelled, which counts as an error."""
    is_background: bool = False
    """Run in slots of its own, of which a tenant gets only a few. For slow work in bulk.

    Tasks with a negative priority wait for all others, also for those of other tenants.
    """
    max_at_once: int | None = None
    """A limit on the background slots of this kind in one process."""


class BackgroundQueue(Protocol):
    """The background tasks of one queue."""

    @property
    def woken(self) -> asyncio.Event:
        """Set whenever tasks may have been added."""
        ...

    async def claim(
        self,
        kinds: Collection[str],
        *,
        besides: Collection[tuple[TenantId, str]],
        attempts_below: int | None = None,
    ) -> Sequence[Claim]:
        """Lease the next due row of these kinds in fair order, without waiting.

        ``besides`` holds tenants, each with a kind that is skipped for it. A row with a negative
        priority is leased only if there is no other.
        """
        ...


class TaskQueue(Protocol):
    """The consumer side of a task queue. All adapters pass the same contract tests."""

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        """Lease up to ``limit`` due rows: round robin by tenant, then by priority, then by age.

        Waits up to ``wait`` for the first row. The lease is committed when this returns. Rows with
        ``attempts_below`` or more attempts are skipped.
        """
        ...

    async def claim_excluding(
        self, queue: Queue, tenants: Collection[TenantId], *, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        """Lease the next due row of a tenant that is not in ``tenants``, without waiting."""
        ...

    def split_off(self, queue: Queue, kinds: Collection[str]) -> BackgroundQueue:
        """Leave these kinds to the returned queue. Call it before the first claim."""
        ...

    async def beat(self, queue: Queue) -> None:
        """Record the heartbeat of the queue's worker, if tasks can reach it."""

    async def renew(self, claims: Sequence[Claim]) -> None:
        """Extend the leases. A lease that was lost meanwhile stays lost."""
        ...

    async def release(self, claim: Claim, *, delay: timedelta = timedelta(0)) -> None:
        """Return a row to the queue, due after ``delay``, and reset its attempts.

        If the task was enqueued again meanwhile, that due time applies instead.
        """
        ...

    async def retry(self, claim: Claim, *, delay: timedelta) -> None:
        """Return a row after an error, due no earlier than ``delay``, and count an attempt."""
        ...

    async def set_aside(self, claim: Claim, *, delay: timedelta) -> None:
        """Return a row, due no earlier than ``delay``, with its attempts unchanged."""
        ...

    async def dead_letter(
        self, claim: Claim, *, code: str, detail: str, give_up: GiveUp | None
    ) -> None:
        """Move the row to ``dead_letters`` and run ``give_up``, in one tenant transaction.

        Raises:
            ClaimLost: the claim is no longer held; nothing was changed.
        """
        ...
