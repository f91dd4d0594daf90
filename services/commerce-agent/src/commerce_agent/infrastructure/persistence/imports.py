"""SQL storage for background imports."""

from dataclasses import replace
from functools import cache
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import (
    Column,
    ColumnElement,
    Integer,
    LargeBinary,
    PrimaryKeyConstraint,
    Table,
    Text,
    Uuid,
    delete,
    func,
    insert,
    select,
    update,
)

from commerce_agent.application.ports.imports.import_store import (
    LIFETIME,
    MAX_SILENCE,
    ImportFailure,
    ImportNotFound,
    ImportRun,
    ImportState,
)
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.metadata import metadata, tenant_id, timestamp_column
from shared.persistence.unit_of_work import Transaction

import_runs = Table(
    "import_runs",
    metadata,
    tenant_id(),
    Column("id", Uuid, nullable=False),
    Column("kind", Text, nullable=False),
    Column("attempt", Integer, nullable=False),
    Column("file", LargeBinary),
    Column("run", LargeBinary, nullable=False),
    timestamp_column("updated_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
)
"""Files in the import wizard, deleted after a day.

``run`` is JSON, stored as bytes because ``jsonb`` refuses the NUL characters that a file may hold.
"""


_INTERRUPTED = ImportFailure("import_interrupted", "The import was interrupted. Start it again.")
_NOW = func.platform_now(type_=import_runs.c.updated_at.type)


class SqlImportStore:
    """SQL implementation of `ImportStore`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def add(self, run: ImportRun, file: bytes) -> None:
        row = {"tenant_id": run.tenant_id, "id": run.id, "kind": run.kind, "file": file}
        async with Transaction(self._database, run.tenant_id) as tx:
            await tx.connection.execute(insert(import_runs).values(row | _columns(run)))
            await tx.commit()

    async def get(self, tenant_id: TenantId, run_id: UUID) -> ImportRun:
        query = select(import_runs.c.run, _NOW - import_runs.c.updated_at).filter_by(
            tenant_id=tenant_id, id=run_id
        )
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(query)).one_or_none()
        if row is None:
            raise ImportNotFound
        stored, silence = row
        run = _codec().validate_json(stored)
        if run.state.is_running and silence > MAX_SILENCE:
            return replace(run, state=ImportState.FAILED, failure=_INTERRUPTED)
        return run

    async def begin(self, run: ImportRun) -> bytes | None:
        statement = (
            update(import_runs)
            .where(_at_attempt(run, run.attempt - 1), import_runs.c.file.is_not(None))
            .values(_columns(run))
            .returning(import_runs.c.file)
        )
        async with Transaction(self._database, run.tenant_id) as tx:
            file: bytes | None = await tx.connection.scalar(statement)
            await tx.commit()
        return file

    async def save(self, run: ImportRun) -> None:
        columns = _columns(run) | ({"file": None} if run.state is ImportState.DONE else {})
        async with Transaction(self._database, run.tenant_id) as tx:
            await tx.connection.execute(
                update(import_runs).where(_at_attempt(run, run.attempt)).values(columns)
            )
            await tx.commit()

    async def delete_expired(self, tenant_id: TenantId) -> None:
        expired = import_runs.c.updated_at < _NOW - LIFETIME
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(
                delete(import_runs).where(import_runs.c.tenant_id == tenant_id, expired)
            )
            await tx.commit()


@cache
def _codec() -> TypeAdapter[ImportRun]:
    return TypeAdapter(ImportRun)


def _columns(run: ImportRun) -> dict[str, object]:
    return {"attempt": run.attempt, "run": _codec().dump_json(run), "updated_at": _NOW}


def _at_attempt(run: ImportRun, attempt: int) -> ColumnElement[bool]:
    columns = import_runs.c
    return (
        (columns.tenant_id == run.tenant_id) & (columns.id == run.id) & (columns.attempt == attempt)
    )
