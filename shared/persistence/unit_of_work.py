"""The tenant-scoped transaction on which every service's unit of work is built."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any, Self
from uuid import UUID

from sqlalchemy import BigInteger
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, ClaimLost, Finish, Queue, Task
from shared.observability.tracing import current_traceparent
from shared.persistence.database import Database, commit, connection
from shared.persistence.driver.connection import driver_of
from shared.persistence.driver.prepared import Prepared
from shared.persistence.outbox import enqueue_tasks_sql, event_rows, insert_events_sql, task_rows

_FINISH = Prepared("SELECT finish_task(:claim, :generation, :lease)")
_WORK_AND_CLAIM = f"""
    {enqueue_tasks_sql()}
    SELECT count(renewed.id) AS renewed,
           CASE WHEN :claim IS NOT NULL THEN finish_task(:claim, :generation, :lease) END AS finish
    FROM renewed
"""  # noqa: S608 - constants
_closing = partial(
    Prepared, tasks=JSONB, tenant=PG_UUID, claim=PG_UUID, generation=BigInteger, lease=PG_UUID
)
_CLOSE = _closing(f"WITH {insert_events_sql()}, {_WORK_AND_CLAIM}", events=JSONB)
"""The last statement of a transaction: writes its events and tasks, and finishes its claim."""
_CLOSE_WITHOUT_EVENTS = _closing(f"WITH {_WORK_AND_CLAIM}")
"""A variant without the events insert, which opens the table and its policy even for zero rows."""


class Transaction:
    """A transaction scoped to one tenant. Exiting without `commit` rolls back.

    ``async with Transaction(database, tenant_id) as tx:`` sets the tenant for row-level security,
    for this transaction only. Tasks and events are committed atomically with the data (the outbox
    pattern), and idle workers are woken afterwards. ``tuning`` is ``SET LOCAL`` commands for the
    planner, sent with ``BEGIN``; it never contains user input, and `all_or_nothing` ignores it.
    """

    connection: AsyncConnection
    _scope: AbstractAsyncContextManager[AsyncConnection]

    def __init__(self, database: Database, tenant_id: TenantId, *, tuning: str = "") -> None:
        self.tenant_id = tenant_id
        self._tuning = tuning
        self.database = database
        self._queues: set[Queue] = set()
        self._later_wake_ups: list[tuple[Queue, timedelta]] = []
        self._events: list[DomainEvent] = []
        self._tasks: list[Task] = []
        self._claim: Claim | None = None
        self._outer: Transaction | None = None

    async def __aenter__(self) -> Self:
        group = _GROUP.get()
        if group is not None and group.task is asyncio.current_task():
            self._outer = await group.transaction(self.database, self.tenant_id)
            self._scope = _savepoint(self._outer.connection)
        else:
            self._scope = _begin(self.database, self.tenant_id, self._tuning)
        self.connection = await self._scope.__aenter__()
        return self

    async def __aexit__(self, *failure: Any) -> None:
        await self._scope.__aexit__(*failure)

    async def enqueue(self, task: Task, *, wake_within: timedelta = timedelta(0)) -> None:
        """Add a task that is enqueued on commit.

        With ``wake_within``, a task that is due later shares its wake-up with others.
        """
        self._tasks.append(task)
        if wake_within > timedelta(0):
            self._later_wake_ups.append((task.queue, wake_within))
        else:
            self.wake_on_commit(task.queue)

    def wake_on_commit(self, queue: Queue) -> None:
        """Wake the queue's workers after the commit. For statements that enqueue tasks directly."""
        self._queues.add(queue)

    async def finish(self, claim: Claim) -> Finish:
        """Delete the claimed task, or release it if it was enqueued again in the meantime.

        The next task with the same ordering key becomes claimable on commit.
        """
        [(result,)] = await _FINISH.fetch(self.connection, _claim_values(claim))
        outcome = Finish(result)
        self._finished(claim, outcome)
        return outcome

    def finish_with_commit(self, claim: Claim) -> None:
        """Finish the claim as part of `commit`, which fails if the claim was lost."""
        self._claim = claim

    def _finished(self, claim: Claim, outcome: Finish) -> None:
        if outcome is Finish.RELEASED or claim.ordering_key is not None:
            self.wake_on_commit(claim.queue)

    def record(self, *events: DomainEvent) -> None:
        """Add domain events that are written on commit."""
        self._events.extend(events)

    async def commit(self) -> None:
        """Write the events and tasks, finish the claim, commit, and wake the workers.

        Raises:
            ClaimLost: another worker holds the claim of `finish_with_commit`; nothing was
                committed.
            CommitUnclear: the connection broke, so the outcome is unknown.
        """
        if self._events or self._tasks or self._claim is not None:
            await self._close()
        if self._outer is not None:
            await self.connection.exec_driver_sql("RELEASE part")
            await self.connection.exec_driver_sql("SAVEPOINT part")
            self._outer._queues |= self._queues
            self._outer._later_wake_ups += self._later_wake_ups
            return
        await commit(self.connection)
        while self._later_wake_ups:
            self.database.wake_within(*self._later_wake_ups.pop())
        if self._queues:
            for queue in self._queues:
                self.database.waker.wake(queue)
            self._queues.clear()
            await asyncio.sleep(0)  # let the wake-up go out before the caller continues

    async def _close(self) -> None:
        claim = self._claim
        self._claim = None
        values = {
            "events": event_rows(self._events),
            "tasks": task_rows(self._tasks, current_traceparent()),
            "tenant": self.tenant_id,
        }
        statement = _CLOSE if self._events else _CLOSE_WITHOUT_EVENTS
        arguments = statement.arguments(values | _claim_values(claim))
        [closed] = await driver_of(self.connection).run_with_deferred(statement.sql, arguments)
        self._events.clear()
        self._tasks.clear()
        if claim is not None:
            outcome = Finish(closed["finish"])
            if outcome is Finish.LOST:
                raise ClaimLost
            self._finished(claim, outcome)


@dataclass
class _Group:
    """The one transaction of an `all_or_nothing` block. It begins with the block's first."""

    task: asyncio.Task[Any] | None
    stack: AsyncExitStack
    outer: Transaction | None = None

    async def transaction(self, database: Database, tenant_id: TenantId) -> Transaction:
        if self.outer is None:
            self.outer = Transaction(database, tenant_id)
            self.outer.connection = await self.stack.enter_async_context(
                _begin(database, tenant_id)
            )
        if self.outer.tenant_id != tenant_id:
            raise RuntimeError("all_or_nothing covers only one tenant")
        return self.outer


_GROUP: ContextVar[_Group | None] = ContextVar("transaction_group", default=None)


@asynccontextmanager
async def all_or_nothing() -> AsyncIterator[None]:
    """Commit every `Transaction` of the block together at its end, or none if it raises.

    It is for a form that calls several use cases. They must make no network call.
    """
    async with AsyncExitStack() as stack:
        group = _Group(asyncio.current_task(), stack)
        stack.callback(_GROUP.reset, _GROUP.set(group))
        yield
        if group.outer is not None:
            await group.outer.commit()


def _begin(
    database: Database, tenant_id: TenantId, tuning: str = ""
) -> AbstractAsyncContextManager[AsyncConnection]:
    tenant = f"SET LOCAL app.tenant = '{UUID(str(tenant_id))}'"
    return connection(database.engine, f"{tenant}; {tuning}" if tuning else tenant)


@asynccontextmanager
async def _savepoint(opened: AsyncConnection) -> AsyncIterator[AsyncConnection]:
    """Undo what the block wrote after its last commit."""
    await opened.exec_driver_sql("SAVEPOINT part")
    try:
        yield opened
    finally:
        if not (opened.invalidated or driver_of(opened).is_spoiled):
            driver_of(opened).deferred = ()
            await opened.exec_driver_sql("ROLLBACK TO part")
            await opened.exec_driver_sql("RELEASE part")


def _claim_values(claim: Claim | None) -> dict[str, Any]:
    if claim is None:
        return {"claim": None, "generation": None, "lease": None}
    return {"claim": claim.id, "generation": claim.generation, "lease": claim.lease_id}
