"""Imports in steps: upload a file, preview it, correct its columns, and apply it.

Each pass runs in the background and stores its progress, so any process can show it.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from io import BytesIO
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.imports.import_store import (
    ImportFailure,
    ImportRun,
    ImportState,
    ImportStore,
)
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.options import ImportOptions, ListKind
from commerce_agent.application.services.imports.runner import ImportReport
from shared.kernel.errors import Detail, DomainError, TooMany, Unavailable
from shared.kernel.ids import TenantId, new_id

log = structlog.get_logger()

MAX_RUNS_PER_SHOP: Final = 3
"""Passes at once in one process. Each holds its file in memory."""
_PROGRESS_SECONDS: Final = 0.5


class TooManyImports(TooMany):
    code = "too_many_imports"
    message = "Other imports of this shop are still running. Try again when they have finished."


class ImportWizard:
    """Starts and tracks the passes over uploaded files."""

    def __init__(
        self, store: ImportStore, sheets: Mapping[ListKind, CatalogueSheets | CustomerSheets]
    ) -> None:
        self._store = store
        self._sheets = sheets
        self._running: dict[asyncio.Task[None], TenantId] = {}

    async def upload(
        self, tenant_id: TenantId, kind: ListKind, file_name: str, file: bytes
    ) -> ImportRun:
        """Store a file and start its preview, which changes nothing. Raises `TooManyImports`."""
        self._require_capacity(tenant_id)
        run = ImportRun(
            id=new_id(),
            tenant_id=tenant_id,
            kind=kind,
            file_name=file_name[:200],
            state=ImportState.CHECKING,
            options=ImportOptions(),
        )
        await self._store.add(run, file)
        self._start(run, file)
        return run

    async def get(self, tenant_id: TenantId, run_id: UUID) -> ImportRun:
        """Raises `ImportNotFound`."""
        return await self._store.get(tenant_id, run_id)

    async def preview(self, run: ImportRun, options: ImportOptions) -> None:
        """Preview the file again with other options, unless a pass is running or it is done."""
        if run.state in (ImportState.PREVIEWED, ImportState.FAILED):
            await self._begin(replace(run, state=ImportState.CHECKING, options=options))

    async def apply(self, run: ImportRun) -> None:
        """Import the valid rows of a previewed file. Asking twice imports them once."""
        if run.state is ImportState.PREVIEWED:
            await self._begin(replace(run, state=ImportState.IMPORTING))

    async def close(self) -> None:
        """Stop the running passes. The rows imported so far stay."""
        for task in self._running:
            task.cancel()
        await asyncio.gather(*self._running, return_exceptions=True)

    async def _begin(self, run: ImportRun) -> None:
        self._require_capacity(run.tenant_id)
        run = replace(run, attempt=run.attempt + 1, report=None, failure=None)
        file = await self._store.begin(run)
        if file is not None:
            self._start(run, file)

    def _require_capacity(self, tenant_id: TenantId) -> None:
        if list(self._running.values()).count(tenant_id) >= MAX_RUNS_PER_SHOP:
            raise TooManyImports(retry_after=timedelta(seconds=10))

    def _start(self, run: ImportRun, file: bytes) -> None:
        task = asyncio.create_task(self._run(run, file))
        self._running[task] = run.tenant_id
        task.add_done_callback(self._running.pop)

    async def _run(self, run: ImportRun, file: bytes) -> None:
        is_preview = run.state is ImportState.CHECKING

        def note_progress(report: ImportReport) -> None:
            nonlocal run
            run = replace(run, report=replace(report, faults=[]))

        sheets = self._sheets[run.kind]
        import_file = (
            partial(sheets.import_file, import_id=run.id)  # an import that resumes is undone whole
            if isinstance(sheets, CatalogueSheets)
            else sheets.import_file
        )
        work = asyncio.create_task(
            import_file(
                run.tenant_id,
                BytesIO(file),
                dry_run=is_preview,
                options=run.options,
                show=note_progress,
            )
        )
        try:
            while not (await asyncio.wait([work], timeout=_PROGRESS_SECONDS))[0]:
                with suppress(Unavailable):
                    await self._store.save(run)
            state = ImportState.PREVIEWED if is_preview else ImportState.DONE
            run = replace(run, state=state, report=work.result())
        except DomainError as error:
            failure = ImportFailure(
                error.code, data=dict(error.data), **Detail.of(error.detail).parts()
            )
            run = replace(run, state=ImportState.FAILED, failure=failure)
        except Exception:  # nobody awaits this task; the run shows as interrupted
            log.exception("import_crashed", tenant=str(run.tenant_id))
            return
        finally:
            work.cancel()
            await asyncio.wait([work])
        await self._save_result(run)

    async def _save_result(self, run: ImportRun) -> None:
        for _ in range(20):
            with suppress(Unavailable):
                await self._store.save(run)
                return
            await asyncio.sleep(1)
        log.warning("import_result_lost", tenant=str(run.tenant_id))
