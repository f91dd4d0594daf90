"""Queue statistics for the operator: counts across all tenants, without tenant data."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.messaging.fair_pick import CLOCK, DUE
from shared.persistence.database import Database, SystemRole, system_transaction

STALLED_AFTER = timedelta(minutes=1)
BULK_STALLED_AFTER = timedelta(minutes=30)


@dataclass(frozen=True, slots=True, kw_only=True)
class QueueStatus:
    """Counts for one kind of task in one queue."""

    queue: str
    kind: str
    waiting: int
    """Due and not leased."""
    planned: int
    """Not due yet."""
    leased: int
    """Leased by a worker or reserved by a relay."""
    failing: int
    """Tasks in any of those states with at least one failed attempt."""
    oldest_due: timedelta | None
    """Time that the oldest waiting task has been due, unless it waits for an earlier one."""
    dead: int
    """Dead letters that have not been redriven."""
    is_bulk: bool = False
    """True if every waiting task has a negative priority, and so may wait for a long time."""

    @property
    def is_stalled(self) -> bool:
        """True if a task has been due for so long that workers are missing or too few."""
        limit = BULK_STALLED_AFTER if self.is_bulk else STALLED_AFTER
        return self.oldest_due is not None and self.oldest_due > limit


_STATUS = text(
    f"""
    WITH {CLOCK}, rows AS (
        SELECT q.queue, q.kind, q.attempts, q.priority,
               coalesce(q.lease_until > clock.now, false) AS leased,
               q.available_at <= clock.now AS due,
               CASE WHEN {DUE} THEN clock.now - q.available_at END AS waited
        FROM queue_messages q, clock
    ), alive AS (
        SELECT queue, kind, count(*) FILTER (WHERE due AND NOT leased) AS waiting,
               count(*) FILTER (WHERE NOT due AND NOT leased) AS planned,
               count(*) FILTER (WHERE leased) AS leased,
               count(*) FILTER (WHERE attempts > 0) AS failing,
               max(waited) FILTER (WHERE due AND NOT leased) AS oldest_due,
               max(priority) FILTER (WHERE due AND NOT leased) < 0 AS is_bulk
        FROM rows GROUP BY queue, kind
    ), dead AS (
        SELECT queue, kind, count(*) AS dead FROM dead_letters
        WHERE redriven_at IS NULL GROUP BY queue, kind
    )
    SELECT queue, kind, coalesce(waiting, 0) AS waiting, coalesce(planned, 0) AS planned,
           coalesce(leased, 0) AS leased, coalesce(failing, 0) AS failing, oldest_due,
           coalesce(dead, 0) AS dead, coalesce(is_bulk, false) AS is_bulk
    FROM alive FULL JOIN dead USING (queue, kind) ORDER BY queue, kind
    """  # noqa: S608 - constants
)


async def queue_status(database: Database) -> Sequence[QueueStatus]:
    """Return the counts for every kind that has tasks or dead letters."""
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        return await read_queue_status(connection)


async def read_queue_status(connection: AsyncConnection) -> Sequence[QueueStatus]:
    """Return `queue_status` within a transaction of the operator role."""
    return [QueueStatus(**row._mapping) for row in await connection.execute(_STATUS)]
