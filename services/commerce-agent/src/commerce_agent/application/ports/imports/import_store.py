"""Port for uploaded files that are previewed and imported in the background."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from enum import StrEnum
from typing import Any, Final, Protocol
from uuid import UUID

from commerce_agent.application.services.imports.options import ImportOptions, ListKind
from commerce_agent.application.services.imports.reading.rows import (
    ListProgress,
    ListStage,
    ReadList,
)
from commerce_agent.application.services.imports.runner import ImportReport
from shared.kernel.errors import Detail, DomainError, NotFound
from shared.kernel.ids import TenantId

LIFETIME: Final = timedelta(days=1)
MAX_SILENCE: Final = timedelta(seconds=30)
"""A run that saved no progress for this long has lost its process."""
MAX_READING_SILENCE: Final = timedelta(minutes=30)
"""The same for a run that waits for the worker and the model."""


class ImportNotFound(NotFound):
    code = "import_not_found"
    message = "This import has expired. Upload the file again."


class ImportState(StrEnum):
    CHECKING = "checking"
    PREVIEWED = "previewed"
    IMPORTING = "importing"
    DONE = "done"
    FAILED = "failed"

    @property
    def is_running(self) -> bool:
        return self in (ImportState.CHECKING, ImportState.IMPORTING)


@dataclass(frozen=True, slots=True)
class ImportFailure:
    """The error that stopped a run as a whole."""

    code: str
    detail: str
    data: dict[str, Any] = field(default_factory=dict)
    message_id: str = field(default="", compare=False)
    values: dict[str, Any] = field(default_factory=dict, compare=False)
    """With ``message_id``, the parts of the error's `Detail`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportRun:
    """An uploaded file, and the progress or result of its latest pass."""

    id: UUID
    tenant_id: TenantId
    kind: ListKind
    file_name: str
    state: ImportState
    options: ImportOptions
    report: ImportReport | None = None
    failure: ImportFailure | None = None
    attempt: int = 1
    """Counts the passes. Only the latest may save its progress."""
    reading: ListProgress | None = None

    @property
    def needs_reading(self) -> bool:
        return self.reading is not None and self.reading.stage is not ListStage.FINISHED

    @property
    def is_being_read(self) -> bool:
        return self.needs_reading and self.state is ImportState.CHECKING

    @property
    def read_list(self) -> ReadList | None:
        """The rows that are imported in place of the file, once all of it has been read."""
        return self.reading.found if self.reading and not self.needs_reading else None

    @property
    def pass_options(self) -> ImportOptions:
        """The options of this pass. A preview shows doubtful prices, and its button then asks."""
        is_preview = self.state is ImportState.CHECKING
        return replace(self.options, confirms_prices=True) if is_preview else self.options

    def finished(self, report: ImportReport) -> ImportRun:
        """End a pass. The rows of a text become editable, as the model's are."""
        reading = self.reading
        if report.read_list:
            reading = replace(
                reading or ListProgress(stage=ListStage.FINISHED), found=report.read_list
            )
        state = ImportState.DONE if report.applied else ImportState.PREVIEWED
        return replace(self, state=state, report=replace(report, read_list=None), reading=reading)

    def failed(self, error: DomainError) -> ImportRun:
        parts = Detail.of(error.detail).parts()
        failure = ImportFailure(error.code, data=dict(error.data), **parts)
        return replace(self, state=ImportState.FAILED, failure=failure)


class ImportStore(Protocol):
    """`add` and `begin` also enqueue the worker's task for a run that is being read."""

    async def add(self, run: ImportRun, file: bytes, images: Sequence[bytes] = ()) -> None: ...

    async def get(self, tenant_id: TenantId, run_id: UUID) -> ImportRun:
        """Get a run; one that lost its process has failed. Raises `ImportNotFound`."""
        ...

    async def begin(self, run: ImportRun) -> bytes | None:
        """Store the next attempt and return the file, or ``None`` if another began it first."""
        ...

    async def save(self, run: ImportRun) -> None:
        """Store progress or a result. The upload is deleted once the import is done."""
        ...

    async def file(self, run: ImportRun) -> bytes:
        """Return the uploaded file; empty if there are only pictures, or it was deleted."""
        ...

    async def picture(self, run: ImportRun, position: int) -> bytes:
        """Return a picture, counted from 0. Raises `ImportNotFound`."""
        ...

    async def replace_upload(self, run: ImportRun, file: bytes, images: Sequence[bytes]) -> None:
        """Store the run with the text and the pictures that were taken from its PDF."""
        ...
