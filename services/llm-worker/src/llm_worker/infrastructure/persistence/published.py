"""SQL for versioned rows with one published version, shared by templates and agents."""

import builtins
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from typing import Any, ClassVar

from sqlalchemy import ColumnElement, Table, and_, func, insert, select, update
from sqlalchemy.dialects.postgresql import distinct_on
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from llm_worker.domain.entities.agent_config import AgentConfig
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.published import (
    NoEarlierVersion,
    PlatformRowsAreReadOnly,
    VersionNotFound,
    VersionTaken,
)
from llm_worker.infrastructure.persistence.invalid_rows import Loaded, load_rows
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId, new_id

Found = Mapping[Any, Any]


class SqlPublishedRepository[Record: PromptTemplate | AgentConfig, *Key](ABC):
    """Implements `PublishedRepository` for a tenant or (``tenant_id=None``) the platform.

    A unique index on published rows makes the later of two concurrent writers fail.
    """

    _table: ClassVar[Table]
    _key_names: ClassVar[tuple[str, ...]]
    """The columns that identify a record, apart from tenant and version."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId | None) -> None:
        self._connection = connection
        self._tenant_id = tenant_id
        self._key = [self._table.c[name] for name in self._key_names]
        self._visible = (self._table.c.tenant_id == tenant_id) | self._table.c.tenant_id.is_(None)

    @abstractmethod
    def _to_record(self, row: Found) -> Record: ...

    @abstractmethod
    def _to_row(self, record: Record) -> dict[str, Any]: ...

    @abstractmethod
    def _not_found(self, *key: *Key) -> NotFound: ...

    async def get(self, *key: *Key) -> Record:
        found = await self._published(self._has(key))
        if not found:
            raise self._not_found(*key)
        return self._to_record(found[0])

    async def list(self) -> builtins.list[Record]:
        return (await self.inspect()).valid

    async def inspect(self) -> Loaded[Record]:
        """Return the published rows, valid and invalid."""
        return self._load(await self._published())

    async def versions(self, *key: *Key) -> Sequence[Record]:
        table = self._table
        query = (
            select(table)
            .where(self._visible, self._has(key))
            .order_by(table.c.tenant_id.is_(None), table.c.version.desc())
        )
        rows = (await self._connection.execute(query)).mappings().all()
        if not rows:
            raise self._not_found(*key)
        return self._load([row for row in rows if row["tenant_id"] == rows[0]["tenant_id"]]).valid

    async def save(self, record: Record, *, publish: bool = True) -> Record:
        if record.tenant_id != self._tenant_id:
            raise PlatformRowsAreReadOnly
        values = self._to_row(record)
        key = [values[name] for name in self._key_names]
        newest = select(func.coalesce(func.max(self._table.c.version), 0)).where(self._own(key))
        row = {
            "id": new_id(),
            "tenant_id": self._tenant_id,
            "version": (await self._connection.execute(newest)).scalar_one() + 1,
            "active": publish,
            **values,
        }
        try:
            async with self._connection.begin_nested():
                if publish:
                    await self._unpublish(key)
                await self._connection.execute(insert(self._table).values(row))
        except IntegrityError as error:
            raise VersionTaken from error
        return self._to_record(row)

    async def publish(self, *key: *Key, version: int) -> None:
        wanted = update(self._table).where(self._own(key), self._table.c.version == version)
        try:
            async with self._connection.begin_nested():
                await self._unpublish(key)
                moved = await self._connection.execute(wanted.values(active=True))
                if moved.rowcount == 0:
                    raise VersionNotFound(version=version)
        except IntegrityError as error:
            raise VersionTaken from error

    async def withdraw(self, *key: *Key) -> None:
        if not await self._unpublish(key):
            raise self._not_found(*key)

    async def roll_back(self, *key: *Key) -> int:
        version = self._table.c.version
        published = select(version).where(self._own(key), self._table.c.active)
        current = (await self._connection.execute(published)).scalar_one_or_none()
        if current is None:
            raise self._not_found(*key)
        before = select(func.max(version)).where(self._own(key), version < current)
        earlier: int | None = (await self._connection.execute(before)).scalar_one()
        if earlier is None:
            raise NoEarlierVersion(version=current)
        await self.publish(*key, version=earlier)
        return earlier

    async def _published(self, *where: ColumnElement[bool]) -> Sequence[Found]:
        """Return each key's published row, preferring the tenant's."""
        table = self._table
        query = (
            select(table)
            .ext(distinct_on(*self._key))
            .where(self._visible, table.c.active, *where)
            .order_by(*self._key, table.c.tenant_id.is_(None))
        )
        return (await self._connection.execute(query)).mappings().all()

    def _load(self, rows: Sequence[Found]) -> Loaded[Record]:
        return load_rows(self._table.name, ((row["name"], row) for row in rows), self._to_record)

    async def _unpublish(self, key: Sequence[object]) -> int:
        marked = update(self._table).where(self._own(key), self._table.c.active)
        return (await self._connection.execute(marked.values(active=False))).rowcount

    def _own(self, key: Sequence[object]) -> ColumnElement[bool]:
        return (self._table.c.tenant_id == self._tenant_id) & self._has(key)

    def _has(self, key: Sequence[object]) -> ColumnElement[bool]:
        return and_(*(column == str(value) for column, value in zip(self._key, key, strict=True)))
