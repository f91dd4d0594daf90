"""The SQL on ``queue_messages`` that claims rows and gives them back, whoever carries the hints.

Leases and due times are set and judged by the database's clock. A lease that ran out was held by
somebody dead: whoever claims the row next finds one attempt more.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any
from uuid import UUID

import orjson
import structlog
from asyncpg import Record
from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.ids import TenantId, new_id
from shared.messaging.fair_pick import CLOCK, DUE, NEXT_DUE, UNHELD, fair_pick
from shared.messaging.port import Claim, ClaimLost, GiveUp, Queue
from shared.messaging.queue_connection import QueueConnection
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction

log = structlog.get_logger()

_LEASE = """
    UPDATE queue_messages q
    SET lease_id = :lease_id, lease_until = (SELECT now FROM clock) + :lease, published_at = NULL,
        attempts = attempts + CASE WHEN q.lease_id IS NULL THEN 0 ELSE 1 END
    FROM locked l WHERE q.ctid = l.place
    RETURNING q.*, l.turn, l.tenant_rank,
              EXISTS (SELECT FROM tenants t WHERE t.id = q.tenant_id) AS tenant_known
"""
_ANSWER = f"""
    SELECT c.*, (SELECT now FROM clock) - c.available_at AS waited,
           (SELECT now FROM clock) - c.created_at AS age,
           (SELECT count(*) FROM candidates) AS seen, {NEXT_DUE} AS next_due
    FROM (VALUES (1)) one LEFT JOIN claimed c ON true
    ORDER BY c.tenant_rank, c.turn, c.id
"""  # noqa: S608 - constants

_FEWER = """
    (CAST(:below AS integer) IS NULL
     OR q.attempts + CASE WHEN q.lease_id IS NULL THEN 0 ELSE 1 END < :below)
"""
"""Passes over what has failed too often for the company it would be in."""

_OTHERS = "r.tenant_id <> ALL(CAST(:besides AS uuid[]))"

CLAIM_DUE = Prepared(
    f"{fair_pick(free=UNHELD, which=_FEWER, whose=_OTHERS)}, claimed AS ({_LEASE}) {_ANSWER}"
)

_HAS_TIME = f"""
    q.queue = :queue AND q.available_at <= (SELECT now FROM clock)
    AND {UNHELD} AND {_FEWER}
"""  # noqa: S608 - constants


def _claiming(candidates: str, *, only_if: str = "true") -> Prepared:
    """Leases the ``candidates (place, turn, tenant_rank)`` that nobody else is writing to."""
    return Prepared(
        f"""
        WITH {CLOCK}, candidates AS MATERIALIZED ({candidates}),
        locked AS MATERIALIZED (
            SELECT c.place, c.turn, c.tenant_rank FROM candidates c
            JOIN queue_messages q ON q.ctid = c.place
            WHERE {_HAS_TIME} AND {only_if}
            FOR UPDATE OF q SKIP LOCKED
        ), claimed AS ({_LEASE}) {_ANSWER}
        """  # noqa: S608 - constants
    )


CLAIM_NAMED = _claiming(
    f"""
    SELECT q.ctid AS place, named.turn, 1 AS tenant_rank
    FROM unnest(CAST(:ids AS uuid[])) WITH ORDINALITY AS named (id, turn)
    JOIN queue_messages q ON q.id = named.id
    WHERE {_HAS_TIME} AND {DUE}
    """  # noqa: S608 - constants
)
"""By hints."""

CLAIM_ALL = _claiming(
    f"""
    SELECT q.ctid AS place, q.available_at AS turn, -q.priority AS tenant_rank
    FROM queue_messages q WHERE {_HAS_TIME} AND {DUE}
    ORDER BY q.available_at LIMIT CAST(:limit AS integer) + 1
    """,  # noqa: S608 - constants
    only_if="(SELECT count(*) FROM candidates) <= :limit",
)
"""All that is due, or nothing. Where all fits there is nothing to be fair about, and the walk over
the tenants is spared."""

_RENEW = Prepared(
    """
    UPDATE queue_messages SET lease_until = platform_now() + :lease
    WHERE id IN (
        SELECT q.id FROM queue_messages q
        JOIN unnest(CAST(:ids AS uuid[]), CAST(:leases AS uuid[])) AS mine (id, lease_id)
          ON q.id = mine.id AND q.lease_id = mine.lease_id
        FOR UPDATE OF q SKIP LOCKED)
    """
)
_RELEASE = text(
    """
    UPDATE queue_messages
    SET lease_id = NULL, lease_until = NULL, attempts = 0, published_at = NULL,
        available_at = CASE WHEN generation = :generation AND :delay > interval '0'
                            THEN platform_now() + :delay ELSE available_at END
    WHERE id = :id AND lease_id = :lease_id
    """
)
_RETRY = text(
    """
    UPDATE queue_messages
    SET lease_id = NULL, lease_until = NULL, attempts = attempts + :counts, published_at = NULL,
        available_at = greatest(available_at, platform_now() + :delay)
    WHERE id = :id AND lease_id = :lease_id
    """
)
_BURY = text(
    """
    WITH gone AS (
        DELETE FROM queue_messages WHERE id = :id AND lease_id = :lease_id RETURNING *
    )
    INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, v, priority,
                              ordering_key, position, attempts, code, detail)
    SELECT :letter, tenant_id, queue, kind, key, payload, v, priority,
           ordering_key, position, attempts, :code, :detail FROM gone
    """
)


@dataclass(frozen=True, slots=True)
class Picked:
    """What one look at the queue brought."""

    claims: Sequence[Claim]
    seen: int
    """How many due rows were looked at."""
    next_due: timedelta | None
    """How long until the next row falls due; ``None``: nothing is planned."""
    emptied: bool = False
    """The claims are all that was due: another look would bring nothing before a wake-up."""

    @property
    def contended(self) -> bool:
        """Due rows were seen that we did not get: another look may bring more."""
        return self.seen > len(self.claims)


class QueueRows:
    """Claims on rows, each in a short transaction of its own."""

    def __init__(self, database: Database, lease: timedelta) -> None:
        self._database = database
        self._lane = QueueConnection(database)
        self._lease = lease
        self._served: dict[Queue, UUID] = {}
        self._behind: set[Queue] = set()
        """Queues that had more due rows than we had places, and that we have not emptied since."""

    async def claim_due(
        self,
        queue: Queue,
        limit: int,
        attempts_below: int | None = None,
        besides: Collection[TenantId] = (),
    ) -> Picked:
        """Lease the due rows whose turn it is, but none of the tenants ``besides`` whom it looks;
        the lease is committed when this returns."""
        if queue not in self._behind and attempts_below is None and not besides:
            picked = await self._claim(CLAIM_ALL, queue, limit=limit, below=None)
            if picked.seen <= limit:
                return replace(picked, emptied=not picked.contended)
            self._behind.add(queue)
        picked = await self._claim_fairly(queue, limit, attempts_below, besides)
        if picked.emptied:
            self._behind.discard(queue)
        return picked

    async def _claim_fairly(
        self, queue: Queue, limit: int, attempts_below: int | None, besides: Collection[TenantId]
    ) -> Picked:
        picked = await self._claim(
            CLAIM_DUE,
            queue,
            limit=limit,
            served=self._served.get(queue, UUID(int=0)),
            below=attempts_below,
            besides=list(besides),
        )
        if picked.contended or attempts_below is not None or besides:
            return picked
        shares = Counter(claim.tenant_id for claim in picked.claims).values()
        # only who got a full share of the limit may have been cut short
        return replace(picked, emptied=max(shares, default=0) * len(shares) < limit)

    async def claim_named(
        self, queue: Queue, ids: Sequence[UUID], attempts_below: int | None = None
    ) -> Picked:
        """Lease those of the named rows that are there, due and free. It is ``contended`` when one
        of them is, and somebody was writing to it."""
        return await self._claim(CLAIM_NAMED, queue, ids=list(ids), below=attempts_below)

    async def _claim(self, statement: Prepared, queue: Queue, **parameters: Any) -> Picked:
        lease = {"queue": queue.value, "lease_id": new_id(), "lease": self._lease}
        rows = await self._lane.fetch(statement, **lease, **parameters)
        leased = [row for row in rows if row["id"] is not None]
        for row in leased:
            if not row["tenant_known"]:
                await self._park(row)
        if leased:
            self._served[queue] = leased[-1]["tenant_id"]
        claims = [_claim(queue, row) for row in leased if row["tenant_known"]]
        return Picked(claims, rows[0]["seen"], rows[0]["next_due"])

    async def _park(self, row: Record) -> None:
        detail = "The tenant of this work no longer exists."
        mine = {"id": row["id"], "lease_id": row["lease_id"]}
        async with system_transaction(self._database, SystemRole.RELAY) as connection:
            await _bury(connection, code="tenant_gone", detail=detail, **mine)
        gone = {"tenant_id": str(row["tenant_id"]), "kind": row["kind"]}
        log.warning("task_parked", code="tenant_gone", **gone)

    async def renew(self, claims: Sequence[Claim]) -> None:
        """Extend the leases. A row that is locked right now is being finished, or has its turn
        with the next renewal: waiting for several locks at once would invite deadlocks."""
        if claims:
            await self._lane.fetch(
                _RENEW,
                ids=[claim.id for claim in claims],
                leases=[claim.lease_id for claim in claims],
                lease=self._lease,
            )

    async def release(self, claim: Claim, delay: timedelta) -> None:
        await self._write(_RELEASE, generation=claim.generation, delay=delay, **_mine(claim))
        self._database.waker.wake(claim.queue)

    async def retry(self, claim: Claim, delay: timedelta) -> None:
        await self._write(_RETRY, counts=1, delay=delay, **_mine(claim))
        self._database.waker.wake(claim.queue)

    async def set_aside(self, claim: Claim, delay: timedelta) -> None:
        await self._write(_RETRY, counts=0, delay=delay, **_mine(claim))
        self._database.waker.wake(claim.queue)

    async def dead_letter(
        self, claim: Claim, code: str, detail: str, give_up: GiveUp | None
    ) -> None:
        async with Transaction(self._database, claim.tenant_id) as tx:
            if not await _bury(tx.connection, code=code, detail=detail, **_mine(claim)):
                raise ClaimLost
            if give_up is not None:
                await give_up(tx, claim, code)
            tx.will_wake(claim.queue)  # what stood behind it in its order is free now
            await tx.commit()

    async def _write(self, statement: Any, **parameters: Any) -> None:
        async with system_transaction(self._database, SystemRole.RELAY) as connection:
            await connection.execute(statement, parameters)


async def _bury(connection: AsyncConnection, **parameters: Any) -> bool:
    buried = await connection.execute(_BURY, parameters | {"letter": new_id()})
    return buried.rowcount == 1


def _mine(claim: Claim) -> dict[str, UUID]:
    return {"id": claim.id, "lease_id": claim.lease_id}


def _claim(queue: Queue, row: Record) -> Claim:
    return Claim(
        id=row["id"],
        tenant_id=TenantId(row["tenant_id"]),
        queue=queue,
        kind=row["kind"],
        key=row["key"],
        payload=orjson.loads(row["payload"]),
        generation=row["generation"],
        attempts=row["attempts"],
        lease_id=row["lease_id"],
        v=row["v"],
        ordering_key=row["ordering_key"],
        waited=row["waited"],
        age=row["age"],
    )
