"""Repository interface for following jobs through their retries.

A retry is a new job, which can be retried in turn. The newest of these is the original's *latest*
job. A job that was never retried is its own latest.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, Protocol
from uuid import UUID

from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class JobSelection:
    """The original jobs of a batch or a period. Empty fields do not filter."""

    batch_id: UUID | None = None
    created_from: datetime | None = None
    created_before: datetime | None = None


class LatestJob(NamedTuple):
    original_id: JobId
    original_created_at: datetime
    id: JobId


class JobRetryRepository(Protocol):
    """The retries of one tenant, inside its transaction."""

    async def now(self) -> datetime:
        """Read the clock that stamps the jobs."""
        ...

    async def count_latest(self, which: JobSelection) -> Mapping[JobStatus, int]: ...

    async def list_latest(
        self, which: JobSelection, *, limit: int, after: tuple[datetime, JobId] | None
    ) -> Sequence[LatestJob]:
        """List by the original's creation time and id, oldest first."""
        ...

    async def claim_failed(
        self, which: JobSelection, *, failed_before: datetime, error_code: str | None, limit: int
    ) -> tuple[Sequence[JobId], int]:
        """Return the oldest latest jobs that failed, and how many more there are.

        The caller must retry them: their dead letters are closed, and other claims wait until the
        transaction ends.
        """
        ...
