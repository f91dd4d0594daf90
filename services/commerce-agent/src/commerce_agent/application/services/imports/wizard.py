"""Imports in steps: upload a file, preview it, correct its columns, and apply it.

Each pass runs in the background and stores its progress, so any process can show it. What needs
the shop's model or a PDF reader is left to the worker's `ListReading`.
"""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from io import BytesIO
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.imports.import_store import (
    ImportRun,
    ImportState,
    ImportStore,
)
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets, is_pdf
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.options import ImportOptions, ListKind
from commerce_agent.application.services.imports.reading.columns import stage_after_preview
from commerce_agent.application.services.imports.reading.models import (
    ImagesNeedModel,
    ReadingModelSource,
)
from commerce_agent.application.services.imports.reading.rows import (
    ListProgress,
    ListStage,
    ReadList,
)
from commerce_agent.application.services.imports.runner import ImportReport
from shared.kernel.errors import Conflict, DomainError, TooMany, Unavailable
from shared.kernel.ids import TenantId, new_id

log = structlog.get_logger()

MAX_RUNS_PER_SHOP: Final = 3
"""Passes at once in one process. Each holds its file in memory."""
_PROGRESS_SECONDS: Final = 0.5
_EDIT_WAIT_SECONDS: Final = 5
"""An edit waits this long for its preview, so that the page can stay where it is."""


class TooManyImports(TooMany):
    code = "too_many_imports"
    message = "Other imports of this shop are still running. Try again when they have finished."


class ListBusy(Conflict):
    code = "list_busy"
    message = "The list is being checked or imported. Try again in a moment."


class ImportWizard:
    """Starts and tracks the passes over uploaded files."""

    def __init__(
        self,
        store: ImportStore,
        sheets: Mapping[ListKind, CatalogueSheets | CustomerSheets],
        models: ReadingModelSource | None = None,
    ) -> None:
        self._models = models
        self._store = store
        self._sheets = sheets
        self._running: dict[asyncio.Task[None], TenantId] = {}

    async def upload(
        self, tenant_id: TenantId, kind: ListKind, file_name: str, file: bytes
    ) -> ImportRun:
        """Store a file and start its preview, which changes nothing. Raises `TooManyImports`."""
        self._require_capacity(tenant_id)
        run = _new_run(tenant_id, kind, file_name)
        if self._models and kind is ListKind.PRODUCTS and is_pdf(file):
            run = replace(run, reading=ListProgress(stage=ListStage.PDF))

        await self._store.add(run, file)
        if not run.is_being_read:
            self._start(run, file)
        return run

    async def upload_images(
        self, tenant_id: TenantId, name: str, images: Sequence[bytes]
    ) -> ImportRun:
        """Store the normalized pictures of a price list for the model to read.

        Raises `ImagesNeedModel`, `ModelReadsNoImages`.
        """
        if self._models is None:
            raise ImagesNeedModel
        models = await self._models.of(tenant_id)
        models.require_vision()

        reading = ListProgress(stage=ListStage.ROWS, pictures=len(images))
        run = replace(_new_run(tenant_id, ListKind.PRODUCTS, name), reading=reading)
        await self._store.add(run, b"", images)
        return run

    async def picture(self, run: ImportRun, position: int) -> bytes:
        """Raises `ImportNotFound`."""
        return await self._store.picture(run, position)

    async def get(self, tenant_id: TenantId, run_id: UUID) -> ImportRun:
        """Raises `ImportNotFound`."""
        return await self._store.get(tenant_id, run_id)

    async def preview(self, run: ImportRun, options: ImportOptions) -> None:
        """Preview the file again with other options, unless a pass is running or it is done.

        A failed reading of rows resumes.
        """
        if run.reading and run.reading.stage is ListStage.COLUMNS:
            run = replace(run, reading=None)
        if run.state in (ImportState.PREVIEWED, ImportState.FAILED):
            await self._begin(replace(run, state=ImportState.CHECKING, options=options))

    async def skip_model(self, run: ImportRun) -> None:
        """End a slow or failed reading, and preview the file as a shop without a model would."""
        if run.reading and run.reading.can_skip_model:
            skipped = run.reading.pages_skipped + run.reading.pictures
            reading = ListProgress(stage=ListStage.FINISHED, pages_skipped=skipped)
            await self._begin(replace(run, state=ImportState.CHECKING, reading=reading))

    async def edit(self, run: ImportRun, edited: ReadList) -> None:
        """Replace the rows that were read, and preview them. Raises `ListBusy`."""
        if run.reading is None or run.state is not ImportState.PREVIEWED:
            raise ListBusy

        reading = replace(run.reading, found=edited)
        preview = await self._begin(replace(run, state=ImportState.CHECKING, reading=reading))
        if preview is None:
            raise ListBusy
        await asyncio.wait([preview], timeout=_EDIT_WAIT_SECONDS)

    async def apply(self, run: ImportRun, *, confirms_prices: bool = False) -> None:
        """Import the valid rows of a previewed file. Asking twice imports them once."""
        if run.state is ImportState.PREVIEWED:
            options = replace(run.options, confirms_prices=confirms_prices)
            await self._begin(replace(run, state=ImportState.IMPORTING, options=options))

    async def close(self) -> None:
        """Stop the running passes. The rows imported so far stay."""
        for task in self._running:
            task.cancel()
        await asyncio.gather(*self._running, return_exceptions=True)

    async def _begin(self, run: ImportRun) -> asyncio.Task[None] | None:
        self._require_capacity(run.tenant_id)
        run = replace(run, attempt=run.attempt + 1, report=None, failure=None)
        file = await self._store.begin(run)
        if file is None or run.is_being_read:
            return None
        return self._start(run, file)

    def _require_capacity(self, tenant_id: TenantId) -> None:
        if list(self._running.values()).count(tenant_id) >= MAX_RUNS_PER_SHOP:
            raise TooManyImports(retry_after=timedelta(seconds=10))

    def _start(self, run: ImportRun, file: bytes) -> asyncio.Task[None]:
        task = asyncio.create_task(self._run(run, file))
        self._running[task] = run.tenant_id
        task.add_done_callback(self._running.pop)
        return task

    async def _run(self, run: ImportRun, file: bytes) -> None:
        is_preview = run.state is ImportState.CHECKING

        def note_progress(report: ImportReport) -> None:
            nonlocal run
            run = replace(run, report=replace(report, faults=[]))

        sheets = self._sheets[run.kind]
        upload = BytesIO(file)
        import_file = (
            # an import that resumes is undone whole
            partial(sheets.import_file, run.tenant_id, run.read_list or upload, import_id=run.id)
            if isinstance(sheets, CatalogueSheets)
            else partial(sheets.import_file, run.tenant_id, upload)
        )
        work = asyncio.create_task(
            import_file(dry_run=is_preview, options=run.pass_options, show=note_progress)
        )
        try:
            while not (await asyncio.wait([work], timeout=_PROGRESS_SECONDS))[0]:
                with suppress(Unavailable):
                    await self._store.save(run)
            run = run.finished(work.result())
        except DomainError as error:
            run = run.failed(error)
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
                if not await self._pass_to_model(run):
                    await self._store.save(run)
                return
            await asyncio.sleep(1)
        log.warning("import_result_lost", tenant=str(run.tenant_id))

    async def _pass_to_model(self, run: ImportRun) -> bool:
        """Start a reading if the first preview found a text or unknown headers."""
        is_first = run.attempt == 1 and run.kind is ListKind.PRODUCTS
        stage = stage_after_preview(run) if is_first else None
        if stage is None or self._models is None:
            return False
        models = await self._models.of(run.tenant_id)
        if not models.for_text:
            return False

        run = replace(run, state=ImportState.CHECKING, attempt=2, reading=ListProgress(stage=stage))
        await self._store.begin(run)
        return True


def _new_run(tenant_id: TenantId, kind: ListKind, file_name: str) -> ImportRun:
    return ImportRun(
        id=new_id(),
        tenant_id=tenant_id,
        kind=kind,
        file_name=file_name[:200],
        state=ImportState.CHECKING,
        options=ImportOptions(),
    )
