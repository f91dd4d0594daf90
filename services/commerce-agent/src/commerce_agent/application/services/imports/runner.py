"""Taking a list in, a few hundred rows at a time: a bad row is told and stops no other."""

import asyncio
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields
from enum import StrEnum
from itertools import islice
from typing import Final, Protocol, TypeAlias

from commerce_agent.application.ports.sheets import Sheet, SheetRow
from commerce_agent.application.services.imports.report import FileReport, RowError
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

ROWS_PER_BATCH: Final = 200
"""In one transaction: few enough that orders hardly wait for their stock."""
MAX_REPORTED_ERRORS: Final = 1000
"""Told one by one; the others are only counted."""


class RowOutcome(StrEnum):
    """What became of a good row."""

    CREATED = "created"
    UPDATED = "updated"
    UNCHANGED = "unchanged"


RowOutcomes: TypeAlias = Mapping[int, RowOutcome | Sequence[RowError]]
"""By row number: what became of it, or everything that kept it out."""


@dataclass(slots=True, kw_only=True)
class ImportReport(FileReport):
    """What an import did, or, without ``applied``, would do."""

    applied: bool
    created: int = 0
    updated: int = 0
    unchanged: int = 0
    failed: int = 0
    faults: list[RowError] = field(default_factory=list)
    """The first thousand, in the order of the file."""

    @property
    def rows(self) -> int:
        return self.created + self.updated + self.unchanged + self.failed

    def describe(self, file: FileReport) -> None:
        """Add how the file was understood."""
        for each in fields(FileReport):
            setattr(self, each.name, getattr(file, each.name))

    def add(self, fates: RowOutcomes) -> None:
        for _, fate in sorted(fates.items()):
            if isinstance(fate, RowOutcome):
                setattr(self, fate.value, getattr(self, fate.value) + 1)
            else:
                self.failed += 1
                self.faults += fate[: MAX_REPORTED_ERRORS - len(self.faults)]


class RowWriter(Protocol):
    """Knows what the rows of one kind of list mean. It remembers the file that it reads."""

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        """Change what the rows speak of, each row whole or not at all; commits nothing.

        ``lock`` is for changes that will be committed.
        """
        ...


@dataclass(frozen=True, slots=True)
class SheetImport:
    """Imports into one tenant at a time. ``join`` opens repositories in a running transaction."""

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
        show: Callable[[ImportReport], None] = lambda _: None,
    ) -> ImportReport:
        """Take the list in; ``show`` is told after every few hundred rows.

        A dry run changes nothing. With ``all_or_nothing`` one bad row keeps all others out.

        Raises:
            UnreadableFile: the file breaks off; what came before is in, unless all or nothing.
        """
        if not dry_run and not all_or_nothing:
            return await self._batches(tenant_id, sheet, begin(), show)
        found = await self._look(tenant_id, sheet, begin(), show)
        if dry_run or found.failed:
            return found
        return await self._all(tenant_id, sheet, begin(), show)

    async def _batches(
        self,
        tenant_id: TenantId,
        sheet: Sheet,
        intake: RowWriter,
        show: Callable[[ImportReport], None],
    ) -> ImportReport:
        report = ImportReport(applied=True, expected=sheet.rows_expected)
        rows = sheet.rows()
        while batch := await _next(rows):
            report.add(await self._keep(tenant_id, intake, batch))
            show(report)
        return report

    async def _keep(
        self, tenant_id: TenantId, intake: RowWriter, batch: Sequence[SheetRow]
    ) -> RowOutcomes:
        try:
            async with self.uow(tenant_id) as uow:
                fates = await intake.take(uow, batch, lock=True)
                await uow.commit()
        except Unavailable:
            raise
        except DomainError as error:  # somebody else was quicker with one of them: find out which
            if len(batch) == 1:
                return {batch[0].number: [RowError.of(batch[0].number, error)]}
            apart: dict[int, RowOutcome | Sequence[RowError]] = {}
            for row in batch:
                apart.update(await self._keep(tenant_id, intake, [row]))
            return apart
        return fates

    async def _look(
        self,
        tenant_id: TenantId,
        sheet: Sheet,
        intake: RowWriter,
        show: Callable[[ImportReport], None],
    ) -> ImportReport:
        report = ImportReport(applied=False, expected=sheet.rows_expected)
        rows = sheet.rows()
        while batch := await _next(rows):
            async with self.uow(tenant_id) as uow:
                report.add(await intake.take(uow, batch, lock=False))
            show(report)
        return report

    async def _all(
        self,
        tenant_id: TenantId,
        sheet: Sheet,
        intake: RowWriter,
        show: Callable[[ImportReport], None],
    ) -> ImportReport:
        """In one transaction, whose rows others wait for until its end."""
        report = ImportReport(applied=True, expected=sheet.rows_expected)
        rows = sheet.rows()
        async with self.uow(tenant_id) as whole:
            while batch := await _next(rows):
                part = self.join(whole.tx)  # each forgets its rows: memory stays flat
                report.add(await intake.take(part, batch, lock=True))
                if report.failed:
                    report.applied = False
                    return report
                await part.flush()
                show(report)
            await whole.commit()
        return report


async def _next(rows: Iterator[SheetRow]) -> Sequence[SheetRow]:
    """In a thread, because the rows come from disk."""
    return await asyncio.to_thread(lambda: list(islice(rows, ROWS_PER_BATCH)))
