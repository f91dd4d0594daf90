"""One tenant, one transaction: what all contexts' units of work are made of."""

import asyncio
from functools import partial
from types import TracebackType
from typing import Any, Self
from uuid import UUID

from sqlalchemy import BigInteger
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.messaging.port import Claim, ClaimLost, Finish, Queue, Task
from shared.persistence.database import Database, commit, connection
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
"""What a transaction ends with, in one statement: its events, its work, and its claim."""
_CLOSE_WITHOUT_EVENTS = _closing(f"WITH {_WORK_AND_CLAIM}")
"""An insert opens its table and its policy also for no row."""


class Transaction:
    """A transaction bound to one tenant; leaving it without `commit` rolls back.

    ``async with Transaction(database, tenant_id) as tx:`` sets the tenant that row-level security
    compares, for this transaction only. Tasks and events become visible with the commit, together
    with the rows they speak of; afterwards sleeping workers are woken.
    """

    connection: AsyncConnection

    def __init__(self, database: Database, tenant_id: TenantId) -> None:
        self.tenant_id = tenant_id
        self._database = database
        self._queues: set[Queue] = set()
        self._events: list[DomainEvent] = []
        self._tasks: list[Task] = []
        self._claim: Claim | None = None

    async def __aenter__(self) -> Self:
        mine = f"SET LOCAL app.tenant = '{UUID(str(self.tenant_id))}'"
        self._scope = connection(self._database.engine, mine)
        self.connection = await self._scope.__aenter__()
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        await self._scope.__aexit__(kind, error, trace)

    async def enqueue(self, task: Task) -> None:
        """Put work into the queue with the commit."""
        self._tasks.append(task)
        self.will_wake(task.queue)

    def will_wake(self, queue: Queue) -> None:
        """Wake the queue's workers after the commit; for statements that enqueue by themselves."""
        self._queues.add(queue)

    async def finish(self, claim: Claim) -> Finish:
        """Delete the claimed row, or give it back when its generation has risen meanwhile.

        The row that stood behind it in its order becomes claimable with the commit.
        """
        [(answer,)] = await _FINISH.fetch(self.connection, _claim_values(claim))
        outcome = Finish(answer)
        self._finished(claim, outcome)
        return outcome

    def finish_with_commit(self, claim: Claim) -> None:
        """The same as part of `commit`, which refuses to commit when the claim is lost."""
        self._claim = claim

    def _finished(self, claim: Claim, outcome: Finish) -> None:
        if outcome is Finish.RELEASED or claim.ordering_key is not None:
            self.will_wake(claim.queue)

    def record(self, *events: DomainEvent) -> None:
        """Keep events for the commit, which writes them beside what they tell of."""
        self._events.extend(events)

    async def commit(self) -> None:
        """Write the events and the work, finish the claim, commit, wake the workers.

        Raises:
            ClaimLost: somebody else has the claim of `finish_with_commit`; nothing is committed.
            CommitUnclear: the connection broke, and nobody can tell.
        """
        if self._events or self._tasks or self._claim is not None:
            await self._close()
        await commit(self.connection)
        if self._queues:
            for queue in self._queues:
                self._database.waker.wake(queue)
            self._queues.clear()
            await asyncio.sleep(0)  # the wake-up leaves before whatever the caller does next

    async def _close(self) -> None:
        claim, self._claim = self._claim, None
        values = {
            "events": event_rows(self._events),
            "tasks": task_rows(self._tasks),
            "tenant": self.tenant_id,
        }
        statement = _CLOSE if self._events else _CLOSE_WITHOUT_EVENTS
        [closed] = await statement.fetch(self.connection, values | _claim_values(claim))
        self._events.clear()
        self._tasks.clear()
        if claim is not None:
            outcome = Finish(closed["finish"])
            if outcome is Finish.LOST:
                raise ClaimLost
            self._finished(claim, outcome)


def _claim_values(claim: Claim | None) -> dict[str, Any]:
    if claim is None:
        return {"claim": None, "generation": None, "lease": None}
    return {"claim": claim.id, "generation": claim.generation, "lease": claim.lease_id}
