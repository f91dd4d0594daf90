"""Dead letters: list failed tasks and redrive them."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, TypeAlias
from uuid import UUID

from sqlalchemy import Row, Select, select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Queue
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.mapping import from_row
from shared.persistence.metadata import NOW
from shared.persistence.tables import dead_letters
from shared.persistence.unit_of_work import Transaction


class DeadLetterNotFound(NotFound):
    code = "dead_letter_not_found"
    message = "There is no such dead letter."


class AlreadyRedriven(Conflict):
    code = "dead_letter_already_redriven"
    message = "This dead letter is back in its queue already."


@dataclass(frozen=True, slots=True, kw_only=True)
class DeadLetter:
    """A task that was given up, with the reason."""

    id: UUID
    tenant_id: TenantId
    queue: Queue
    kind: str
    key: str
    payload: Mapping[str, Any]
    attempts: int
    """Failed attempts before the final one."""
    code: str
    detail: str
    created_at: datetime
    redriven_at: datetime | None


async def list_dead_letters(
    database: Database,
    *,
    tenant_id: TenantId | None = None,
    queue: Queue | None = None,
    before: UUID | None = None,
    limit: int = 50,
) -> Sequence[DeadLetter]:
    """List dead letters, newest first, including redriven ones. ``before`` is the last id seen.

    Without ``tenant_id``, lists those of all tenants, using the operator role.
    """
    query = _newest(queue, before, limit)
    if tenant_id is None:
        async with system_transaction(database, SystemRole.OPERATOR) as connection:
            return await _letters(connection, query)
    async with Transaction(database, tenant_id) as tx:
        return await _letters(tx.connection, query.where(dead_letters.c.tenant_id == tenant_id))


async def find_dead_letter(database: Database, dead_letter: UUID) -> DeadLetter:
    """Return a dead letter of any tenant, using the operator role. Raises `DeadLetterNotFound`."""
    query = select(dead_letters).where(dead_letters.c.id == dead_letter)
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        found = await _letters(connection, query)
    if not found:
        raise DeadLetterNotFound
    return found[0]


RedriveHandler: TypeAlias = Callable[[Transaction, str], Awaitable[None]]
"""Callback that restarts the work for a task key, in the redrive's transaction."""


async def redrive(
    database: Database,
    tenant_id: TenantId,
    dead_letter: UUID,
    *,
    anew: Mapping[str, RedriveHandler] | None = None,
) -> None:
    """Put a dead letter's task back in its queue, due now, with its attempts reset.

    If a task with the same kind and key exists, it keeps its payload and becomes due. For kinds in
    ``anew`` the handler runs instead, because giving up ended what the task belonged to.

    Raises:
        DeadLetterNotFound: the tenant has no such dead letter.
        AlreadyRedriven: it was redriven before.
    """
    async with Transaction(database, tenant_id) as tx:
        letter = await _mark_redriven(tx.connection, tenant_id, dead_letter)
        handler = (anew or {}).get(letter.kind)
        if handler is not None:
            await handler(tx, letter.key)
        else:
            await tx.connection.execute(
                _REQUEUE, {"id": new_id(), "letter": dead_letter, "tenant_id": tenant_id}
            )
            tx.wake_on_commit(Queue(letter.queue))
        await tx.commit()


_REQUEUE = text(
    """
    INSERT INTO queue_messages AS q
        (id, tenant_id, queue, kind, key, payload, v, priority, ordering_key, position)
    SELECT :id, tenant_id, queue, kind, key, payload, v, priority, ordering_key, position
    FROM dead_letters WHERE tenant_id = :tenant_id AND id = :letter
    ON CONFLICT (tenant_id, queue, kind, key) DO UPDATE
    SET generation = q.generation + 1, attempts = 0, available_at = platform_now(),
        published_at = NULL, lease_until = CASE WHEN q.lease_id IS NOT NULL THEN q.lease_until END
    """
)


def _newest(queue: Queue | None, before: UUID | None, limit: int) -> Select[Any]:
    query = select(dead_letters).order_by(dead_letters.c.id.desc()).limit(limit)
    if queue is not None:
        query = query.where(dead_letters.c.queue == queue.value)
    if before is not None:
        query = query.where(dead_letters.c.id < before)
    return query


async def _letters(connection: AsyncConnection, query: Select[Any]) -> Sequence[DeadLetter]:
    return [_letter(row) for row in await connection.execute(query)]


async def _mark_redriven(
    connection: AsyncConnection, tenant_id: TenantId, dead_letter: UUID
) -> Row[Any]:
    is_letter = (dead_letters.c.tenant_id == tenant_id) & (dead_letters.c.id == dead_letter)
    marked: Row[Any] | None = (
        await connection.execute(
            update(dead_letters)
            .where(is_letter & dead_letters.c.redriven_at.is_(None))
            .values(redriven_at=NOW)
            .returning(dead_letters.c.queue, dead_letters.c.kind, dead_letters.c.key)
        )
    ).one_or_none()
    if marked is not None:
        return marked
    if (await connection.execute(select(dead_letters.c.id).where(is_letter))).one_or_none() is None:
        raise DeadLetterNotFound
    raise AlreadyRedriven


def _letter(row: Row[Any]) -> DeadLetter:
    return from_row(
        DeadLetter, row._mapping, tenant_id=TenantId(row.tenant_id), queue=Queue(row.queue)
    )
