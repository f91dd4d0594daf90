"""Cache interface for job status. The cache never holds the only copy of anything."""

from typing import Protocol

from gateway.application.dto.job_dto import JobStatusDTO
from gateway.domain.value_objects.job_id import JobId


class CacheClient(Protocol):
    """A cache of one tenant's finished jobs, which are immutable, and a publisher of changes."""

    async def get(self, job_id: JobId) -> JobStatusDTO | None:
        """Return a finished job if it is cached."""
        ...

    async def set(self, job: JobStatusDTO) -> None:
        """Cache a finished job for REDIS_JOB_TTL."""
        ...

    async def publish(self, job: JobStatusDTO) -> None:
        """Publish the job's status to watchers and its worker after the commit."""
        ...
