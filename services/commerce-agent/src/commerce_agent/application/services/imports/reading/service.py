"""The worker's reading of an uploaded price list (``import.read``).

Progress is stored after each model call, so a restart or a retry repeats at most one.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from io import BytesIO
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.imports.import_store import (
    ImportNotFound,
    ImportRun,
    ImportState,
    ImportStore,
)
from commerce_agent.application.ports.imports.list_reader import (
    ListContext,
    ListCutOff,
    ListNotRead,
    ListReader,
)
from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.reading.columns import FoundColumns
from commerce_agent.application.services.imports.reading.models import (
    ReadingModels,
    ReadingModelSource,
)
from commerce_agent.application.services.imports.reading.prices import add_proposal, with_omissions
from commerce_agent.application.services.imports.reading.rows import ListProgress, ListStage
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.tasks import Claim

log = structlog.get_logger()

PART_LINES: Final = 50
"""Their rows usually fit a model's default limit of 4,096 tokens."""
_MIN_PART_LINES: Final = 8
_MAX_NAMES: Final = 500
_CONTEXT_LINES: Final = 40
"""A part is shown with this many lines around it and from each end, for headings and toppings."""


class NoProductsFound(Invalid):
    code = "no_products_found"
    message = "The AI found no products in this list. A photo must be sharp and show the prices."


@dataclass(frozen=True, slots=True, kw_only=True)
class ListReading:
    """Turns an upload into a preview. It changes nothing in the catalogue."""

    uow: UnitOfWorkFactory
    store: ImportStore
    sheets: CatalogueSheets
    models: ReadingModelSource
    reader: ListReader

    async def handle(self, claim: Claim) -> None:
        while (run := await self._waiting_run(claim)) and run.reading:
            try:
                run = await self._step(run, run.reading)
            except Invalid as error:
                run = run.failed(error)
            await self.store.save(run)

        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        if run := await self._waiting_run(claim):
            await self.store.save(run.failed(ListNotRead()))

    async def _waiting_run(self, claim: Claim) -> ImportRun | None:
        with suppress(ImportNotFound):
            run = await self.store.get(claim.tenant_id, UUID(claim.key))
            return run if run.is_being_read else None
        return None

    async def _step(self, run: ImportRun, reading: ListProgress) -> ImportRun:
        models = await self.models.of(run.tenant_id)
        file = await self.store.file(run)
        if reading.stage is ListStage.PDF:
            return await self._open_pdf(run, models, file)

        text = await asyncio.to_thread(self.sheets.files.text_of, file)
        if reading.stage is ListStage.COLUMNS:
            return await self._read_columns(run, models, file, is_text=text is not None)
        if text is None or not (models.for_text or reading.pictures):
            return await self._preview(run, replace(reading, found=None), file)

        lines = _numbered_lines(text)
        if reading.lines != len(lines):
            return replace(run, reading=replace(reading, lines=len(lines)))
        if reading.lines_read < reading.lines:
            return replace(run, reading=await self._read_part(reading, models, lines))
        if reading.pictures_read < reading.pictures:
            return replace(run, reading=await self._read_image(run, reading, models))
        if reading.found is None or not reading.found.rows:
            from_the_start = replace(reading, lines_read=0, pictures_read=0, found=None)
            return replace(run, reading=from_the_start).failed(NoProductsFound())
        reading = await asyncio.to_thread(with_omissions, reading, text, models.tenant.currency)
        return await self._preview(run, reading, b"")

    async def _open_pdf(self, run: ImportRun, models: ReadingModels, file: bytes) -> ImportRun:
        content = await self.sheets.pdfs.read_pdf(file)
        if not content.text:
            models.require_vision()
        if not content.text and content.pages_skipped:
            detail = Detail(
                "This PDF has more than %(limit)s scanned pages. Split it.",
                limit=limits.LIST_IMAGES,
            )
            raise UnreadableFile(detail)

        pictures = content.pictures if models.for_images else ()
        skipped = content.pages_skipped + len(content.pictures) - len(pictures)
        reading = ListProgress(stage=ListStage.ROWS, pictures=len(pictures), pages_skipped=skipped)
        run = replace(run, reading=reading)
        await self.store.replace_upload(run, content.text.encode(), pictures)
        return run

    async def _read_columns(
        self, run: ImportRun, models: ReadingModels, file: bytes, *, is_text: bool
    ) -> ImportRun:
        """Preview a table with the model's columns. If that fails, the first preview stands."""
        columns = FoundColumns.of(run)
        try:
            proposed = await self.reader.read_columns(models, columns.cells, columns.known)
        except ListNotRead as error:
            log.warning("import_columns_not_proposed", tenant=str(run.tenant_id), code=error.code)
            proposed = {}
        if proposed is None and is_text:
            return replace(
                run, reading=ListProgress(stage=ListStage.ROWS), report=None, failure=None
            )

        if mapping := columns.mapping(proposed or {}):
            mapped = replace(run, options=replace(run.options, columns=mapping))
            reading = ListProgress(stage=ListStage.COLUMNS, proposed_columns=mapping)
            mapped = await self._preview(mapped, reading, file)
            if mapped.report and mapped.report.failed < mapped.report.rows:
                return mapped

        state = ImportState.FAILED if run.failure else ImportState.PREVIEWED
        return replace(run, state=state, reading=None)

    async def _read_part(
        self,
        reading: ListProgress,
        models: ReadingModels,
        lines: Mapping[int, str],
        size: int = PART_LINES,
    ) -> ListProgress:
        """Read the next lines. If the answer is cut off, read half as many."""
        part = range(reading.lines_read + 1, min(reading.lines_read + size, len(lines)) + 1)
        shown = _with_context(lines, part)
        context = await self._context(reading, models)
        try:
            proposal = await self.reader.read_text(models, shown, part, context)
        except ListCutOff:
            if len(part) <= _MIN_PART_LINES:
                raise
            return await self._read_part(reading, models, lines, len(part) // 2)

        # a row that cites no line stays, without a price
        own = tuple(row for row in proposal.rows if row.line in part or row.line not in lines)
        reading = add_proposal(reading, replace(proposal, rows=own), models.tenant.currency, lines)
        return replace(reading, lines_read=part[-1])

    async def _read_image(
        self, run: ImportRun, reading: ListProgress, models: ReadingModels
    ) -> ListProgress:
        models.require_vision()
        image = await self.store.picture(run, reading.pictures_read)
        context = await self._context(reading, models)
        proposal = await self.reader.read_image(models, image, context)
        reading = add_proposal(reading, proposal, models.tenant.currency, None)
        return replace(reading, pictures_read=reading.pictures_read + 1)

    async def _context(self, reading: ListProgress, models: ReadingModels) -> ListContext:
        rows = list(reading.found.rows.values()) if reading.found else []
        shop = await self.sheets.variants(models.tenant.id, limit=_MAX_NAMES)
        names = [(known.product, known.row.name) for known in shop if known.is_on_sale]
        return ListContext(rows[-1].category if rows else "", names[:_MAX_NAMES])

    async def _preview(self, run: ImportRun, reading: ListProgress, file: bytes) -> ImportRun:
        finished = replace(reading, stage=ListStage.FINISHED)
        run = replace(run, reading=finished, report=None, failure=None)
        try:
            report = await self.sheets.import_file(
                run.tenant_id,
                run.read_list or BytesIO(file),
                dry_run=True,
                options=run.pass_options,
            )
        except Invalid as error:
            return run.failed(error)
        return run.finished(report)


def _numbered_lines(text: str) -> dict[int, str]:
    lines = [line.strip() for line in text[: limits.LIST_TEXT].splitlines() if line.strip()]
    if len(text) > limits.LIST_TEXT or len(lines) > limits.LIST_LINES:
        raise UnreadableFile("This list is too long for the AI. Split it, or use a spreadsheet.")
    return dict(enumerate(lines, 1))


def _with_context(lines: Mapping[int, str], part: range) -> dict[int, str]:
    anchors = (1, part[0], part[-1], len(lines))
    return {
        number: line
        for number, line in lines.items()
        if number in part or any(abs(number - anchor) < _CONTEXT_LINES for anchor in anchors)
    }
