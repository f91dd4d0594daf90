"""Runs an import in batches. An invalid row is reported and does not stop the others."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, replace
from enum import StrEnum
from functools import partial
from itertools import islice
from typing import Any, Final, Protocol, TypeAlias

from commerce_agent.application.ports.imports.sheets import Sheet, SheetRow
from commerce_agent.application.services.imports.reading.rows import ReadList
from commerce_agent.application.services.imports.report import FileReport, ImportQuestion, RowError
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.services.imports.readiness import Readiness
from commerce_agent.domain.services.imports.updates import ShopUpdate
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

ROWS_PER_BATCH: Final = 200
"""Rows per transaction: few enough that orders barely wait for the stock locks."""
SAMPLE_ROWS: Final = 5
MAX_REPORTED_ERRORS: Final = 1000
"""Errors beyond this number are only counted."""


class RowOutcome(StrEnum):
    """The outcome of a valid row."""

    CREATED = "created"
    UPDATED = "updated"
    UNCHANGED = "unchanged"


RowOutcomes: TypeAlias = Mapping[int, RowOutcome | Sequence[RowError]]
"""Each row's outcome or errors, by `SheetRow.key`."""


@dataclass(slots=True, kw_only=True)
class ImportReport(FileReport):
    """The result of an import or, if ``applied`` is false, the result that it would have."""

    applied: bool
    created: int = 0
    updated: int = 0
    unchanged: int = 0
    failed: int = 0
    faults: list[RowError] = field(default_factory=list)
    """The first `MAX_REPORTED_ERRORS` errors, in file order."""
    sample: list[dict[str, str]] = field(default_factory=list, compare=False)
    """In a dry run, the first valid rows as they were read."""
    readiness: Readiness | None = field(default=None, compare=False)
    """For a catalogue, the products that customers can order afterwards."""
    update: ShopUpdate | None = field(default=None, compare=False)
    questions: list[ImportQuestion] = field(default_factory=list, compare=False)
    """For a catalogue, all that the console asks, in the form in which a program answers it."""
    read_list: ReadList | None = field(default=None, compare=False)
    """The rows that were read from a file of plain text."""

    @property
    def rows(self) -> int:
        return self.created + self.updated + self.unchanged + self.failed

    @property
    def is_complete(self) -> bool:
        """False if a row was left out, or a part of one waits for an answer."""
        return not self.failed and not any(question.waits for question in self.questions)

    def as_json(self) -> dict[str, Any]:
        """Return the fields that programs get, over REST and from the command line."""
        data: dict[str, Any] = asdict(replace(self, read_list=None)) | {"rows": self.rows}
        del data["expected"], data["sample"], data["read_list"]
        questions = data.pop("questions")
        if data["update"]:
            data["update"]["questions"] = questions
        for fault in data["faults"]:
            del fault["message_id"], fault["values"]
        return data

    def describe(self, file: FileReport) -> None:
        """Copy in the report on how the file was parsed."""
        for each in fields(FileReport):
            setattr(self, each.name, getattr(file, each.name))

    def add(self, fates: RowOutcomes) -> None:
        for _, outcome in sorted(fates.items()):
            if isinstance(outcome, RowOutcome):
                setattr(self, outcome.value, getattr(self, outcome.value) + 1)
            else:
                self.failed += 1
                self.faults += outcome[: MAX_REPORTED_ERRORS - len(self.faults)]
        self.faults.sort(key=lambda fault: fault.row)


ShowProgress: TypeAlias = Callable[[ImportReport], None]
_TakeBatch: TypeAlias = Callable[[Sequence[SheetRow]], Awaitable[RowOutcomes]]


class RowWriter(Protocol):
    """Applies the rows of one kind of import. An instance serves one pass over a file."""

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        """Apply each row completely or not at all, without committing.

        Set ``lock`` if the changes will be committed.
        """
        ...


@dataclass(frozen=True, slots=True)
class SheetImport:
    """Runs imports. ``join`` opens a unit of work inside a running transaction."""

    uow: UnitOfWorkFactory
    join: Callable[[Transaction], UnitOfWork]

    async def run(
        self,
        tenant_id: TenantId,
        sheet: Sheet,
        begin: Callable[[], RowWriter],
        *,
        dry_run: bool = False,
        all_or_nothing: bool = False,
        show: ShowProgress = lambda _: None,
    ) -> ImportReport:
        """Import a sheet, calling ``show`` with the progress after each batch.

        A dry run changes nothing. With ``all_or_nothing``, one invalid row rejects the whole file.

        Raises:
            UnreadableFile: the file is truncated. Earlier rows stay, unless ``all_or_nothing``.
        """
        if not dry_run and not all_or_nothing:
            return await _take_all(sheet, partial(self._commit_batch, tenant_id, begin()), show)
        take = partial(self._try_batch, tenant_id, begin())
        preview = await _take_all(sheet, take, show, applied=False)
        if dry_run or preview.failed:
            return preview
        return await self._import_atomically(tenant_id, sheet, begin(), show)

    async def _commit_batch(
        self, tenant_id: TenantId, writer: RowWriter, batch: Sequence[SheetRow]
    ) -> RowOutcomes:
        try:
            async with self.uow(tenant_id) as uow:
                outcomes = await writer.take(uow, batch, lock=True)
                await uow.commit()
        except Unavailable:
            raise
        except DomainError as error:  # a concurrent change: retry row by row to find it
            if len(batch) == 1:
                return {batch[0].key: [RowError.of(batch[0].number, error)]}
            row_outcomes: dict[int, RowOutcome | Sequence[RowError]] = {}
            for row in batch:
                row_outcomes.update(await self._commit_batch(tenant_id, writer, [row]))
            return row_outcomes
        return outcomes

    async def _try_batch(
        self, tenant_id: TenantId, writer: RowWriter, batch: Sequence[SheetRow]
    ) -> RowOutcomes:
        async with self.uow(tenant_id) as uow:
            return await writer.take(uow, batch, lock=False)

    async def _import_atomically(
        self, tenant_id: TenantId, sheet: Sheet, writer: RowWriter, show: ShowProgress
    ) -> ImportReport:
        """Import everything in one transaction, which holds its row locks until the end."""
        report = ImportReport(applied=True, expected=sheet.rows_expected)
        async with self.uow(tenant_id) as outer:
            async for batch in _batches(sheet):
                batch_uow = self.join(outer.tx)  # one per batch keeps memory flat
                report.add(await writer.take(batch_uow, batch, lock=True))
                if report.failed:
                    return replace(report, applied=False)
                await batch_uow.flush()
                show(report)
            await outer.commit()
        return report


async def _take_all(
    sheet: Sheet, take: _TakeBatch, show: ShowProgress, *, applied: bool = True
) -> ImportReport:
    report = ImportReport(applied=applied, expected=sheet.rows_expected)
    async for batch in _batches(sheet):
        outcomes = await take(batch)
        report.add(outcomes)
        if not applied:
            valid = (row for row in batch if isinstance(outcomes.get(row.key), RowOutcome))
            for row in islice(valid, SAMPLE_ROWS - len(report.sample)):
                report.sample.append({name: str(cell)[:200] for name, cell in row.cells.items()})
        show(report)
    return report


async def _batches(sheet: Sheet) -> AsyncIterator[Sequence[SheetRow]]:
    """Read each batch in a thread, because the rows come from disk."""
    rows = sheet.rows()
    while batch := await asyncio.to_thread(lambda: list(islice(rows, ROWS_PER_BATCH))):
        yield batch
