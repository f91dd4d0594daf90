"""Job submission. Concurrent submissions for one tenant share a transaction."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, TypeAlias

from gateway.application.dto.job_dto import BatchDTO, JobDTO, JobStatusDTO
from gateway.application.services.job_service import InvalidBatch, JobUnitOfWorkFactory
from gateway.application.services.jobs.name_check import JobNameChecker
from gateway.domain.entities.job import DEFAULT_MAX_RETRIES, InvalidJob, Job
from shared.kernel.batcher import Batcher
from shared.kernel.clock import Clock, utc_now
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.ids import TenantId
from shared.security.addresses import AllowedHosts

JobInserter: TypeAlias = Callable[[TenantId, Sequence[Job]], Awaitable[bool]]
"""Commits new jobs, their events and their tasks in one statement.

Returns false, and writes nothing, if the tenant's budget has to be checked first.
"""


class JobSubmissions:
    """Per-process entry point for new jobs. Each job is accepted or rejected on its own.

    A job that arrives alone goes through `JobService.submit_job`. Jobs that arrive together are
    inserted by one statement, or by `JobService.submit_jobs` if one is invalid or a budget applies.
    """

    def __init__(
        self,
        open_work: JobUnitOfWorkFactory,
        names: JobNameChecker,
        accept_freely: JobInserter,
        *,
        default_max_retries: int = DEFAULT_MAX_RETRIES,
        now: Clock = utc_now,
        callback_hosts: AllowedHosts | None = None,
    ) -> None:
        self._callback_hosts = callback_hosts
        self._insert_jobs = accept_freely
        self._default_max_retries = default_max_retries
        self._now = now
        self._open_work = open_work
        self._names = names
        self._batcher: Batcher[TenantId, JobDTO, JobStatusDTO] = Batcher(self._submit)

    async def submit(self, tenant_id: TenantId, dto: JobDTO) -> JobStatusDTO:
        """Submit a job. It is committed when this returns.

        Raises: as `JobNameChecker.check` and `JobService.submit_job`.
        """
        await self._check(tenant_id, dto)
        return await self._batcher.submit(tenant_id, dto)

    async def submit_batch(
        self, tenant_id: TenantId, dtos: Sequence[JobDTO], metadata: Mapping[str, Any]
    ) -> BatchDTO:
        """Submit jobs atomically. They are committed when this returns.

        Raises: as `JobService.submit_batch`; an unknown model or template is an `InvalidBatch`.
        """
        for index, dto in enumerate(dtos):
            try:
                await self._check(tenant_id, dto)
            except Invalid as error:
                raise InvalidBatch.by(error, index) from error
        async with self._open_work(tenant_id) as work:
            batch = await work.jobs.submit_batch(dtos, metadata)
            await work.commit()
        return batch

    async def _check(self, tenant_id: TenantId, dto: JobDTO) -> None:
        hosts = self._callback_hosts
        if dto.callback_url and hosts and (reason := hosts.refusal(dto.callback_url)):
            raise InvalidJob(reason, field="callback_url")
        await self._names.check(tenant_id, dto)

    async def _submit(
        self, tenant_id: TenantId, dtos: Sequence[JobDTO]
    ) -> Sequence[JobStatusDTO | Exception]:
        if len(dtos) > 1:
            try:
                return await self._insert_directly(tenant_id, dtos) or await self._submit_many(
                    tenant_id, dtos
                )
            except DomainError:  # the tenant's budget or the database: it applies to all of them
                raise
            except Exception:  # noqa: BLE001, S110 - submitting them one by one finds the cause
                pass
        return [await self._submit_one(tenant_id, dto) for dto in dtos]

    async def _insert_directly(
        self, tenant_id: TenantId, dtos: Sequence[JobDTO]
    ) -> Sequence[JobStatusDTO]:
        """Insert all jobs in one statement, or none if one is invalid or a budget applies."""
        at, retries = self._now(), self._default_max_retries
        try:
            jobs = [dto.job(tenant_id, at=at, default_max_retries=retries) for dto in dtos]
        except Invalid:
            return ()
        accepted = await self._insert_jobs(tenant_id, jobs)
        return [JobStatusDTO.of(job) for job in jobs] if accepted else ()

    async def _submit_many(
        self, tenant_id: TenantId, dtos: Sequence[JobDTO]
    ) -> Sequence[JobStatusDTO | Exception]:
        async with self._open_work(tenant_id) as work:
            results = await work.jobs.submit_jobs(dtos)
            await work.commit()
        return results

    async def _submit_one(self, tenant_id: TenantId, dto: JobDTO) -> JobStatusDTO | Exception:
        try:
            async with self._open_work(tenant_id) as work:
                status = await work.jobs.submit_job(dto)
                await work.commit()
        except Exception as error:  # noqa: BLE001 - the batcher raises it in the submitter's task
            return error
        return status
