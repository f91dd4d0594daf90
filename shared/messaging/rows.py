"""SQL that claims, renews and releases rows of ``queue_messages``, used by both queue adapters.

Leases and due times use the database clock. An expired lease means that its worker died, so the
next claim counts an attempt.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any
from uuid import UUID

import structlog
from asyncpg import Record
from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import decode_json
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.fair_pick import CLOCK, DUE, FOREGROUND, NEXT_DUE, UNHELD, fair_pick
from shared.messaging.heartbeats import BEAT, WORKERS
from shared.messaging.port import GiveUp
from shared.messaging.queue_connection import QueueConnection
from shared.observability.tracing import TRACEPARENT
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row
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
_SELECT_RESULT = f"""
    SELECT c.*, (SELECT now FROM clock) - c.available_at AS waited,
           (SELECT now FROM clock) - c.created_at AS age,
           (SELECT count(*) FROM candidates) AS seen, {NEXT_DUE} AS next_due
    FROM (VALUES (1)) one LEFT JOIN claimed c ON true
    ORDER BY c.tenant_rank, c.turn, c.id
"""  # noqa: S608 - constants

_BELOW_ATTEMPT_LIMIT = """
    (CAST(:below AS integer) IS NULL
     OR q.attempts + CASE WHEN q.lease_id IS NULL THEN 0 ELSE 1 END < :below)
"""
"""Skips rows with ``:below`` or more attempts."""

_OTHER_TENANTS = "r.tenant_id <> ALL(CAST(:besides AS uuid[]))"

_WANTED = f"{FOREGROUND} AND {_BELOW_ATTEMPT_LIMIT}"

CLAIM_DUE = Prepared(
    f"{fair_pick(free=UNHELD, which=_WANTED, whose=_OTHER_TENANTS)},"
    f" claimed AS ({_LEASE}) {_SELECT_RESULT}"
)

_HAS_SLOT = f"""
    q.kind = ANY(CAST(:kinds AS text[])) AND {_BELOW_ATTEMPT_LIMIT}
    AND (q.tenant_id, q.kind) NOT IN (
        SELECT * FROM unnest(CAST(:full_tenants AS uuid[]), CAST(:full_kinds AS text[])))
"""  # noqa: S608 - constants
_IS_NEXT = f"{_HAS_SLOT} AND q.priority >= (SELECT least(priority, 0) FROM highest)"  # noqa: S608
# Without a due row there is no room, so an idle worker does not walk over the tenants.
_CLAIM_BACKGROUND = Prepared(
    f"""
    {fair_pick(free=UNHELD, which=_IS_NEXT, room="(SELECT count(priority) FROM highest)")},
    highest AS MATERIALIZED (
        SELECT max(q.priority) AS priority FROM queue_messages q
        WHERE q.queue = :queue AND {DUE} AND {UNHELD} AND {_HAS_SLOT}
    ), claimed AS ({_LEASE}) {_SELECT_RESULT}
    """  # noqa: S608 - constants
)

_CLAIMABLE = f"""
    q.queue = :queue AND q.available_at <= (SELECT now FROM clock)
    AND {UNHELD} AND {_WANTED}
"""  # noqa: S608 - constants


def _claiming(candidates: str, *, only_if: str = "true") -> Prepared:
    """Build a statement that leases the unlocked ``candidates (place, turn, tenant_rank)``."""
    return Prepared(
        f"""
        WITH {CLOCK}, candidates AS MATERIALIZED ({candidates}),
        locked AS MATERIALIZED (
            SELECT c.place, c.turn, c.tenant_rank FROM candidates c
            JOIN queue_messages q ON q.ctid = c.place
            WHERE {_CLAIMABLE} AND {only_if}
            FOR UPDATE OF q SKIP LOCKED
        ), claimed AS ({_LEASE}) {_SELECT_RESULT}
        """  # noqa: S608 - constants
    )


CLAIM_NAMED = _claiming(
    f"""
    SELECT q.ctid AS place, named.turn, 1 AS tenant_rank
    FROM unnest(CAST(:ids AS uuid[])) WITH ORDINALITY AS named (id, turn)
    JOIN queue_messages q ON q.id = named.id
    WHERE {_CLAIMABLE} AND {DUE}
    """  # noqa: S608 - constants
)
"""Claims the rows that wake-up messages name."""

CLAIM_ALL = _claiming(
    f"""
    SELECT q.ctid AS place, q.available_at AS turn, -q.priority AS tenant_rank
    FROM queue_messages q WHERE {_CLAIMABLE} AND {DUE}
    ORDER BY q.available_at LIMIT CAST(:limit AS integer) + 1
    """,  # noqa: S608 - constants
    only_if="(SELECT count(*) FROM candidates) <= :limit",
)
"""Claims all due rows, or none if they exceed the limit.

When all fit, fairness does not matter and the scan over tenants is skipped.
"""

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
_BEAT = Prepared(BEAT)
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
_MOVE_TO_DEAD_LETTERS = text(
    """
    WITH gone AS (
        DELETE FROM queue_messages WHERE id = :id AND lease_id = :lease_id RETURNING *
    ), earlier AS (
        UPDATE dead_letters d
        SET payload = g.payload, v = g.v, attempts = g.attempts, code = :code, detail = :detail,
            created_at = platform_now()
        FROM gone g
        WHERE (d.tenant_id, d.queue, d.kind, d.key) = (g.tenant_id, g.queue, g.kind, g.key)
          AND d.redriven_at IS NULL
        RETURNING d.id
    ), added AS (
        INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, v, priority,
                                  ordering_key, position, attempts, code, detail)
        SELECT :letter, tenant_id, queue, kind, key, payload, v, priority,
               ordering_key, position, attempts, :code, :detail FROM gone
        WHERE NOT EXISTS (SELECT FROM earlier)
    )
    SELECT count(*) FROM gone
    """
)
"""A task has one open dead letter, which shows its latest failure."""


@dataclass(frozen=True, slots=True)
class ClaimResult:
    """Result of one claim query."""

    claims: Sequence[Claim]
    seen: int
    """Number of due rows that the query saw."""
    next_due: timedelta | None
    """Time until the next row is due, or ``None`` if none is scheduled."""
    emptied: bool = False
    """True if every due row was claimed, so there is no need to query before a wake-up."""

    @property
    def contended(self) -> bool:
        """True if some due rows were seen but not claimed, so another query may get more."""
        return self.seen > len(self.claims)


class QueueRows:
    """Operations on queue rows, each in its own short transaction."""

    def __init__(self, database: Database, lease: timedelta) -> None:
        self._database = database
        self._connection = QueueConnection(database)
        self._lease = lease
        self._last_tenant: dict[Queue, UUID] = {}
        self._last_background_tenant: dict[Queue, UUID] = {}
        self.background_kinds: dict[Queue, list[str]] = {}
        """The kinds of each queue that only `claim_background` leases."""
        self._backlogged: set[Queue] = set()
        """Queues with a backlog: more rows were due than the limit, and they are not drained yet.
        """

    async def claim_due(
        self,
        queue: Queue,
        limit: int,
        attempts_below: int | None = None,
        besides: Collection[TenantId] = (),
    ) -> ClaimResult:
        """Lease due rows in fair order, except those of the tenants in ``besides``.

        The lease is committed when this returns.
        """
        if queue not in self._backlogged and attempts_below is None and not besides:
            picked = await self._claim(CLAIM_ALL, queue, limit=limit, below=None)
            if picked.seen <= limit:
                return replace(picked, emptied=not picked.contended)
            self._backlogged.add(queue)
        picked = await self._claim_fairly(queue, limit, attempts_below, besides)
        if picked.emptied:
            self._backlogged.discard(queue)
        return picked

    async def _claim_fairly(
        self,
        queue: Queue,
        limit: int,
        attempts_below: int | None,
        excluded_tenants: Collection[TenantId],
    ) -> ClaimResult:
        picked = await self._claim(
            CLAIM_DUE,
            queue,
            limit=limit,
            served=self._last_tenant.get(queue, UUID(int=0)),
            below=attempts_below,
            besides=list(excluded_tenants),
        )
        if picked.contended or attempts_below is not None or excluded_tenants:
            return picked
        shares = Counter(claim.tenant_id for claim in picked.claims).values()
        # only a tenant that got its full share can have rows left
        return replace(picked, emptied=max(shares, default=0) * len(shares) < limit)

    async def claim_named(
        self, queue: Queue, ids: Sequence[UUID], attempts_below: int | None = None
    ) -> ClaimResult:
        """Lease the given rows if they are due and free.

        A locked one makes the result ``contended``.
        """
        return await self._claim(CLAIM_NAMED, queue, ids=list(ids), below=attempts_below)

    async def claim_background(
        self,
        queue: Queue,
        kinds: Collection[str],
        besides: Collection[tuple[TenantId, str]],
        attempts_below: int | None,
    ) -> ClaimResult:
        """Lease one row, as `BackgroundQueue.claim` describes."""
        return await self._lease_rows(
            _CLAIM_BACKGROUND,
            queue,
            self._last_background_tenant,
            served=self._last_background_tenant.get(queue, UUID(int=0)),
            kinds=list(kinds),
            full_tenants=[tenant_id for tenant_id, _ in besides],
            full_kinds=[kind for _, kind in besides],
            below=attempts_below,
        )

    async def _claim(self, statement: Prepared, queue: Queue, **parameters: Any) -> ClaimResult:
        background = self.background_kinds.get(queue, [])
        return await self._lease_rows(
            statement, queue, self._last_tenant, background=background, **parameters
        )

    async def _lease_rows(
        self, statement: Prepared, queue: Queue, last_tenant: dict[Queue, UUID], **parameters: Any
    ) -> ClaimResult:
        lease = {"queue": queue.value, "lease_id": new_id(), "lease": self._lease}
        rows = await self._connection.fetch(statement, **lease, **parameters)
        leased = [row for row in rows if row["id"] is not None]
        for row in leased:
            if not row["tenant_known"]:
                await self._dead_letter_orphan(row)
        if leased:
            last_tenant[queue] = leased[-1]["tenant_id"]
        claims = [_claim(queue, row) for row in leased if row["tenant_known"]]
        return ClaimResult(claims, rows[0]["seen"], rows[0]["next_due"])

    async def _dead_letter_orphan(self, row: Record) -> None:
        detail = "The tenant of this work no longer exists."
        lease = {"id": row["id"], "lease_id": row["lease_id"]}
        async with system_transaction(self._database, SystemRole.RELAY) as connection:
            await _move_to_dead_letters(connection, code="tenant_gone", detail=detail, **lease)
        log_fields = {"tenant_id": str(row["tenant_id"]), "kind": row["kind"]}
        log.warning("task_parked", code="tenant_gone", **log_fields)

    async def beat(self, queue: Queue) -> None:
        await self._connection.fetch(_BEAT, service=WORKERS[queue])

    async def renew(self, claims: Sequence[Claim]) -> None:
        """Extend the leases.

        Locked rows are skipped, because waiting for several locks could deadlock; they are being
        finished, or the next renewal extends them.
        """
        if claims:
            await self._connection.fetch(
                _RENEW,
                ids=[claim.id for claim in claims],
                leases=[claim.lease_id for claim in claims],
                lease=self._lease,
            )

    async def release(self, claim: Claim, delay: timedelta) -> None:
        await self._write(
            _RELEASE, generation=claim.generation, delay=delay, **_lease_params(claim)
        )
        self._database.waker.wake(claim.queue)

    async def retry(self, claim: Claim, delay: timedelta) -> None:
        await self._write(_RETRY, counts=1, delay=delay, **_lease_params(claim))
        self._database.waker.wake(claim.queue)

    async def set_aside(self, claim: Claim, delay: timedelta) -> None:
        await self._write(_RETRY, counts=0, delay=delay, **_lease_params(claim))
        self._database.waker.wake(claim.queue)

    async def dead_letter(
        self, claim: Claim, code: str, detail: str, give_up: GiveUp | None
    ) -> None:
        async with Transaction(self._database, claim.tenant_id) as tx:
            if not await _move_to_dead_letters(
                tx.connection, code=code, detail=detail, **_lease_params(claim)
            ):
                raise ClaimLost
            if give_up is not None:
                await give_up(tx, claim, code)
            tx.wake_on_commit(claim.queue)  # the next row with its ordering key is claimable now
            await tx.commit()

    async def _write(self, statement: Any, **parameters: Any) -> None:
        async with system_transaction(self._database, SystemRole.RELAY) as connection:
            await connection.execute(statement, parameters)


async def _move_to_dead_letters(connection: AsyncConnection, **parameters: Any) -> bool:
    moved = await connection.execute(_MOVE_TO_DEAD_LETTERS, parameters | {"letter": new_id()})
    return bool(moved.scalar_one())


def _lease_params(claim: Claim) -> dict[str, UUID]:
    return {"id": claim.id, "lease_id": claim.lease_id}


def _claim(queue: Queue, row: Record) -> Claim:
    payload = decode_json(row["payload"])
    traceparent = payload.pop(TRACEPARENT, None) if isinstance(payload, dict) else None
    return from_row(
        Claim,
        row,
        queue=queue,
        payload=payload,
        traceparent=traceparent,
    )
