"""SQL storage for background imports."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import (
    ARRAY,
    Column,
    ColumnElement,
    Integer,
    LargeBinary,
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
    MAX_READING_SILENCE,
    MAX_SILENCE,
    ImportFailure,
    ImportNotFound,
    ImportRun,
    ImportState,
)
from commerce_agent.application.tasks import list_reading_task
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import TenantId
from shared.persistence.metadata import tenant_table, timestamp_column
from shared.persistence.unit_of_work import Transaction

import_runs = tenant_table(
    "import_runs",
    Column("id", Uuid, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("attempt", Integer, nullable=False),
    Column("file", LargeBinary),
    Column("run", LargeBinary, nullable=False),
    timestamp_column("updated_at", now=True),
    Column("pictures", ARRAY(LargeBinary)),
)
"""Files in the import wizard, deleted after a day.

``run`` is JSON, stored as bytes because ``jsonb`` refuses the NUL characters that a file may hold.
"""


_INTERRUPTED = ImportFailure("import_interrupted", "The import was interrupted. Start it again.")
_NOW = func.platform_now(type_=import_runs.c.updated_at.type)


class SqlImportStore(SqlQueries):
    """SQL implementation of `ImportStore`."""

    async def add(self, run: ImportRun, file: bytes, images: Sequence[bytes] = ()) -> None:
        row = {
            "tenant_id": run.tenant_id,
            "id": run.id,
            "kind": run.kind,
            "file": file,
            "pictures": list(images) or None,
        }
        async with Transaction(self._database, run.tenant_id) as tx:
            await tx.connection.execute(insert(import_runs).values(row | _columns(run)))
            if run.is_being_read:
                await tx.enqueue(list_reading_task(run.id))
            await tx.commit()

    async def get(self, tenant_id: TenantId, run_id: UUID) -> ImportRun:
        query = select(import_runs.c.run, _NOW - import_runs.c.updated_at).filter_by(
            tenant_id=tenant_id, id=run_id
        )
        row = (await self._execute(tenant_id, query)).one_or_none()
        if row is None:
            raise ImportNotFound
        stored, silence = row
        run = _codec().validate_json(stored)
        max_silence = MAX_READING_SILENCE if run.is_being_read else MAX_SILENCE
        if run.state.is_running and silence > max_silence:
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
            if file is not None and run.is_being_read:
                await tx.enqueue(list_reading_task(run.id))
            await tx.commit()
        return file

    async def save(self, run: ImportRun) -> None:
        if run.state is ImportState.DONE:
            await self._update(replace(run, reading=None), file=None, pictures=None)
        else:
            await self._update(run)

    async def file(self, run: ImportRun) -> bytes:
        return await self._content(run, import_runs.c.file) or b""

    async def picture(self, run: ImportRun, position: int) -> bytes:
        is_known = run.reading is not None and 0 <= position < run.reading.pictures
        picture = (
            await self._content(run, import_runs.c.pictures[position + 1]) if is_known else None
        )
        if picture is None:
            raise ImportNotFound
        return picture

    async def replace_upload(self, run: ImportRun, file: bytes, images: Sequence[bytes]) -> None:
        await self._update(run, file=file, pictures=list(images))

    async def _content(self, run: ImportRun, column: ColumnElement[bytes]) -> bytes | None:
        query = select(column).where(
            import_runs.c.tenant_id == run.tenant_id, import_runs.c.id == run.id
        )
        return (await self._execute(run.tenant_id, query)).scalar_one_or_none()

    async def _update(self, run: ImportRun, **upload: object) -> None:
        columns = _columns(run) | upload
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
    stored = _codec().dump_json(run, exclude=None if run.reading else {"reading"})
    return {"attempt": run.attempt, "run": stored, "updated_at": _NOW}


def _at_attempt(run: ImportRun, attempt: int) -> ColumnElement[bool]:
    columns = import_runs.c
    return (
        (columns.tenant_id == run.tenant_id) & (columns.id == run.id) & (columns.attempt == attempt)
    )
