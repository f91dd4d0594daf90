"""Console pages for LLM jobs, work that failed for good, and the models' circuit breakers."""

from typing import Final
from uuid import UUID

from fastapi import Response

from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.job import IllegalJobTransition
from gateway.domain.repositories.job_repository import JobFilter
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Cursor

router = console_router("/console/jobs", Scope.JOBS_READ)

_PAGE_SIZE: Final = 25


@router.get("")
async def jobs_page(
    view: CurrentView, status: JobStatus | None = None, cursor: Cursor = None
) -> Response:
    filters = JobFilter(statuses=frozenset([status] if status else ()))
    async with view.services.open_jobs(view.tenant_id) as work:
        jobs = await work.jobs.list_jobs(filters, limit=_PAGE_SIZE, cursor=cursor)
    return await view.page("console/jobs/list.html", jobs=jobs, job_status=status)


@router.get("/failed")
async def failed_work_page(view: CurrentView, cursor: Cursor = None) -> Response:
    view.require(Scope.WORK_READ)
    failed = await view.services.dead_letters.list(view.tenant_id, limit=_PAGE_SIZE, cursor=cursor)
    return await view.page("console/jobs/failed.html", failed=failed)


@router.post("/failed/{dead_letter_id}/retry")
async def retry_failed_work(view: CurrentView, dead_letter_id: UUID) -> Response:
    view.require(Scope.WORK_WRITE)
    await view.services.dead_letters.redrive(view.tenant_id, dead_letter_id)
    return done(_("It is being tried again."))


@router.get("/models")
async def models_page(view: CurrentView) -> Response:
    view.require(Scope.MODELS_READ)
    breakers = await view.services.llm_configs.breakers(view.tenant_id)
    return await view.page("console/jobs/models.html", breakers=breakers)


@router.get("/{job_id}")
async def job_page(view: CurrentView, job_id: UUID) -> Response:
    job = await view.services.job_looks.get(view.tenant_id, JobId.of(job_id))
    async with view.services.open_jobs(view.tenant_id) as work:
        prompt = await work.jobs.get_prompt(job.job_id)
        messages = await work.jobs.get_messages(job.job_id)
        steps = await work.jobs.list_steps(job.job_id, limit=MAX_PAGE_SIZE)
    return await view.page(
        "console/jobs/job.html",
        job=job,
        prompt=prompt,
        messages=messages,
        steps=steps.data,
        waits_for_budget=job.status is JobStatus.QUEUED and await _is_budget_spent(view),
    )


async def _is_budget_spent(view: CurrentView) -> bool:
    async with view.services.open_models(view.tenant_id) as work:
        usage = await work.budget.today()
        return usage.exhausts(await work.budget.get())


@router.post("/{job_id}/retry")
async def retry_job(view: CurrentView, job_id: UUID) -> Response:
    view.require(Scope.JOBS_WRITE)
    async with view.services.open_jobs(view.tenant_id) as work:
        job = await work.jobs.retry_job(JobId.of(job_id))
        await work.commit()
    return done(_("It is being tried again."), go_to=f"/console/jobs/{job.job_id}")


@router.post("/{job_id}/cancel")
async def cancel_job(view: CurrentView, job_id: UUID) -> Response:
    view.require(Scope.JOBS_WRITE)
    try:
        async with view.services.open_jobs(view.tenant_id) as work:
            await work.jobs.cancel_job(JobId.of(job_id))
            await work.commit()
    except IllegalJobTransition:
        return done(_("The job had already ended."))
    return done(_("The job is cancelled."))
