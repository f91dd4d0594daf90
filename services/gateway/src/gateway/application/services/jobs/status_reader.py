"""Job status reads. Concurrent reads for one tenant share a query."""

from collections.abc import Callable, Sequence

from gateway.application.dto.job_dto import JobStatusDTO
from gateway.application.ports.cache_client import CacheClient
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.domain.entities.job import JobNotFound
from gateway.domain.value_objects.job_id import JobId
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.ids import TenantId


class JobStatusReader:
    """Per-process status reader. It never holds a database connection while it calls the cache."""

    def __init__(
        self, open_work: JobUnitOfWorkFactory, cache_of: Callable[[TenantId], CacheClient]
    ) -> None:
        self._open_work = open_work
        self._cache_of = cache_of
        # reading a hundred jobs costs little more than reading one
        self._batcher: Batcher[TenantId, JobId, JobStatusDTO] = Batcher(
            self._read_batch, small=MAX_BATCH_SIZE
        )

    async def get(self, tenant_id: TenantId, job_id: JobId) -> JobStatusDTO:
        """Return the job's status, from the cache if it has finished. Raises `JobNotFound`."""
        cache = self._cache_of(tenant_id)
        job = await cache.get(job_id)
        if job is None:
            job = await self.get_uncached(tenant_id, job_id)
            if job.status.is_final:
                await cache.set(job)
        return job

    async def get_uncached(self, tenant_id: TenantId, job_id: JobId) -> JobStatusDTO:
        """Return the status from the database, for a job that was unfinished a moment ago."""
        return await self._batcher.submit(tenant_id, job_id)

    async def _read_batch(
        self, tenant_id: TenantId, job_ids: Sequence[JobId]
    ) -> Sequence[JobStatusDTO | Exception]:
        async with self._open_work(tenant_id) as work:
            found = await work.jobs.find_jobs(job_ids)
        return [found.get(job_id) or JobNotFound() for job_id in job_ids]
