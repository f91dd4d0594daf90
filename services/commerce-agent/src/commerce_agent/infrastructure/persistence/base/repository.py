"""The repository of aggregates that are one row each, for all that need nothing special."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar
from uuid import UUID

from sqlalchemy import RowMapping, Table, delete, insert, select
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    Versioned,
    violated_constraint,
    write_changes,
)
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId

A = TypeVar("A", bound=Versioned)


@dataclass(frozen=True, slots=True, kw_only=True)
class AggregateMapping(Generic[A]):
    """How one kind of aggregate becomes a row and is read from one."""

    table: Table
    to_row: Callable[[A], Row]
    from_row: Callable[[RowMapping], A]
    missing: type[NotFound]
    refusals: Mapping[str, type[Conflict]] = field(default_factory=dict)
    """What it means when a constraint of this name says no."""


class OneRowRepository(Generic[A]):
    """Such aggregates of one tenant, inside its transaction."""

    def __init__(
        self, connection: AsyncConnection, tenant_id: TenantId, how: AggregateMapping[A]
    ) -> None:
        self._connection = connection
        self._tenant_id = tenant_id
        self._how = how
        self._kept: IdentityMap[A] = IdentityMap(how.to_row)

    async def get(self, wanted: UUID) -> A:
        """Raises the kind's own `NotFound`."""
        found = self._kept.find(wanted) or await self._first(self._how.table.c.id == wanted)
        if found is None:
            raise self._how.missing
        return found

    def add(self, new: A) -> None:
        self._kept.add(new)

    async def remove(self, gone: A) -> None:
        """Delete it at once. Raises what ``refusals`` says when something needs it."""
        table = self._how.table
        with self._explained():
            await self._connection.execute(
                delete(table).where(table.c.tenant_id == self._tenant_id, table.c.id == gone.id)
            )
        self._kept.forget(gone)

    async def flush(self) -> list[DomainEvent]:
        with self._explained():
            for new in self._kept.new():
                row = self._how.to_row(new)
                values = {"tenant_id": self._tenant_id, "id": new.id, "version": new.version}
                await self._connection.execute(insert(self._how.table).values(values | row))
            for changed, changes, _ in self._kept.changed():
                await write_changes(
                    self._connection,
                    self._how.table,
                    tenant_id=self._tenant_id,
                    aggregate=changed,
                    changes=changes,
                )
        return self._kept.settle()

    async def _first(self, *which: Any) -> A | None:
        found = await self._all(*which)
        return found[0] if found else None

    async def _all(self, *which: Any) -> list[A]:
        table = self._how.table
        query = select(table).where(table.c.tenant_id == self._tenant_id, *which).order_by("id")
        rows = (await self._connection.execute(query)).mappings()
        return [self._kept.load(self._how.from_row(row)) for row in rows]

    @contextmanager
    def _explained(self) -> Iterator[None]:
        try:
            yield
        except IntegrityError as error:
            refusal = self._how.refusals.get(violated_constraint(error) or "")
            if refusal is None:
                raise
            raise refusal from error
