"""Identity map and change tracking, so that repositories write only what changed."""

from collections.abc import Callable, Iterator
from typing import Any, Protocol, TypeAlias
from uuid import UUID

from sqlalchemy import Table, update
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.optimistic_lock import (
    EXPECTED_VERSIONS,
    VersionConflict,
    expect_version,
)
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId

Row: TypeAlias = dict[str, Any]
"""An aggregate's own columns, without tenant, id and version."""


class Versioned(Protocol):
    """An aggregate with a row of its own."""

    version: int

    @property
    def id(self) -> UUID: ...

    def pull_events(self) -> list[DomainEvent]: ...


class IdentityMap[A: Versioned]:
    """Tracks the aggregates of one unit of work, each with the row it was loaded from.

    Loading the same row twice returns the same object.
    """

    def __init__(self, to_row: Callable[[A], Row]) -> None:
        self._to_row = to_row
        self._aggregates: dict[UUID, A] = {}
        self._rows: dict[UUID, Row | None] = {}

    def find(self, aggregate_id: UUID) -> A | None:
        return self._aggregates.get(aggregate_id)

    def load(self, aggregate: A) -> A:
        """Track a loaded aggregate. Return the already tracked instance if there is one.

        Raises:
            VersionConflict: it has changed since `expecting_unchanged` was given it.
        """
        if (expected := EXPECTED_VERSIONS.get()) and aggregate.id not in self._aggregates:
            expect_version(aggregate.version, expected.get(aggregate.id))
        known = self._aggregates.setdefault(aggregate.id, aggregate)
        self._rows.setdefault(aggregate.id, self._to_row(known))
        return known

    def add(self, aggregate: A) -> None:
        """Track a new aggregate that has no row yet."""
        self._aggregates[aggregate.id] = aggregate
        self._rows[aggregate.id] = None

    def forget(self, aggregate: A) -> None:
        """Stop tracking a deleted aggregate, discarding its events."""
        del self._aggregates[aggregate.id], self._rows[aggregate.id]

    def new(self) -> list[A]:
        """Return the unsaved aggregates in id order, so concurrent writers lock in one order."""
        return [a for a in self._sorted() if self._rows[a.id] is None]

    def stored(self) -> list[tuple[A, Row]]:
        """Return each aggregate that has a row, with that row as it was loaded, in id order."""
        return [(a, row) for a in self._sorted() if (row := self._rows[a.id]) is not None]

    def changed(self) -> Iterator[tuple[A, Row, Row]]:
        """Yield each modified aggregate, its changed columns and its loaded row, in id order."""
        for aggregate, before in self.stored():
            if changes := changed_columns(before, self._to_row(aggregate)):
                yield aggregate, changes, before

    def settle(self) -> list[DomainEvent]:
        """Mark all tracked aggregates as clean and return their pending domain events."""
        events: list[DomainEvent] = []
        expected = EXPECTED_VERSIONS.get() or {}
        for aggregate in self._sorted():
            if expected.get(aggregate.id) != aggregate.version:  # the new version is the caller's
                expected.pop(aggregate.id, None)
            self._rows[aggregate.id] = self._to_row(aggregate)
            events.extend(aggregate.pull_events())
        return events

    def _sorted(self) -> list[A]:
        return [self._aggregates[key] for key in sorted(self._aggregates)]


def changed_columns(before: Row, after: Row) -> Row:
    return {name: value for name, value in after.items() if value != before[name]}


async def write_changes(
    connection: AsyncConnection,
    table: Table,
    *,
    tenant_id: TenantId,
    aggregate: Versioned,
    changes: Row,
) -> None:
    """Update the changed columns, with optimistic locking on ``version``.

    Other columns are not written, so changes that other statements made to them are preserved.

    Raises:
        VersionConflict: the row was changed or deleted since it was read.
    """
    own = table.c.id == aggregate.id
    if "tenant_id" in table.c:
        own &= table.c.tenant_id == tenant_id
    written = await connection.execute(
        update(table)
        .where(own, table.c.version == aggregate.version)
        .values(**changes, version=aggregate.version + 1)
    )
    if written.rowcount != 1:
        raise VersionConflict
    aggregate.version += 1


def violated_constraint(error: IntegrityError) -> str | None:
    """Return the name of the constraint that a statement violated."""
    cause: BaseException | None = error.orig
    while cause is not None:
        name = getattr(cause, "constraint_name", None)
        if name:
            return str(name)
        cause = cause.__cause__
    return None
