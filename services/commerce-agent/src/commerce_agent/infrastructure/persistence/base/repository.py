"""Base classes for a tenant's stores, and for repositories of single-row aggregates."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from sqlalchemy import CursorResult, Executable, RowMapping, Table, delete, insert, select, update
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
from shared.persistence.driver.prepared import Prepared, Record


@dataclass(frozen=True, slots=True, kw_only=True)
class AggregateMapping[A: Versioned]:
    """Maps one aggregate type to and from its table."""

    table: Table
    to_row: Callable[[A], Row]
    from_row: Callable[[RowMapping], A]
    missing: type[NotFound]
    refusals: Mapping[str, type[Conflict]] = field(default_factory=dict)
    """The error to raise for each violated constraint, by constraint name."""


class TenantStore:
    """Base class for a store of one tenant's rows, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def _run(
        self, statement: Executable, /, **values: object
    ) -> CursorResult[*tuple[Any, ...]]:
        """Run a statement that has the parameter ``tenant``."""
        return await self._connection.execute(statement, {"tenant": self._tenant_id, **values})

    async def _scalar(self, statement: Executable, /, **values: object) -> Any:
        return (await self._run(statement, **values)).scalar()

    async def _fetch(self, statement: Prepared, /, **values: object) -> Sequence[Record]:
        return await statement.fetch(self._connection, {"tenant": self._tenant_id, **values})

    async def _insert_row(self, table: Table, /, **values: object) -> None:
        await self._connection.execute(insert(table).values(tenant_id=self._tenant_id, **values))

    async def _update_rows(self, table: Table, key: Row, /, **values: object) -> None:
        own = update(table).filter_by(tenant_id=self._tenant_id, **key)
        await self._connection.execute(own.values(**values))

    async def _delete_rows(self, table: Table, /, **key: object) -> None:
        await self._connection.execute(delete(table).filter_by(tenant_id=self._tenant_id, **key))

    async def _write_changes(self, table: Table, aggregate: Versioned, changes: Row) -> None:
        await write_changes(
            self._connection, table, tenant_id=self._tenant_id, aggregate=aggregate, changes=changes
        )


class OneRowRepository[A: Versioned](TenantStore):
    """Base repository for one tenant's single-row aggregates, inside a transaction."""

    _mapping: AggregateMapping[A]

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[A] = IdentityMap(self._mapping.to_row)

    async def find(self, wanted: UUID) -> A | None:
        is_wanted = self._mapping.table.c.id == wanted
        return self._identity_map.find(wanted) or await self._first(is_wanted)

    async def get(self, wanted: UUID) -> A:
        """Return an aggregate by id, or raise the mapping's `NotFound` error."""
        found = self._identity_map.find(wanted) or await self.find(wanted)
        if found is None:
            raise self._mapping.missing
        return found

    def add(self, new: A) -> None:
        self._identity_map.add(new)

    async def remove(self, gone: A) -> None:
        """Delete an aggregate now. Raises an error from ``refusals`` if it is still in use."""
        with self._map_constraint_errors():
            await self._delete_rows(self._mapping.table, id=gone.id)
        self._identity_map.forget(gone)

    async def flush(self) -> list[DomainEvent]:
        with self._map_constraint_errors():
            await self._insert_new()
            for changed, changes, _ in self._identity_map.changed():
                await self._write_changes(self._mapping.table, changed, changes)
        return self._identity_map.settle()

    async def _insert_new(self) -> None:
        for new in self._identity_map.new():
            row = self._mapping.to_row(new)
            values = {"tenant_id": self._tenant_id, "id": new.id, "version": new.version}
            await self._connection.execute(insert(self._mapping.table).values(values | row))

    async def _first(self, *where: Any) -> A | None:
        found = await self._all(*where)
        return found[0] if found else None

    async def _all(self, *where: Any) -> list[A]:
        table = self._mapping.table
        query = select(table).where(table.c.tenant_id == self._tenant_id, *where).order_by("id")
        rows = (await self._connection.execute(query)).mappings()
        return [self._identity_map.load(self._mapping.from_row(row)) for row in rows]

    @contextmanager
    def _map_constraint_errors(self) -> Iterator[None]:
        try:
            yield
        except IntegrityError as error:
            error_type = self._mapping.refusals.get(violated_constraint(error) or "")
            if error_type is None:
                raise
            raise error_type from error
