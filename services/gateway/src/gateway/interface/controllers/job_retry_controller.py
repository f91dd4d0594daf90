"""Routes to retry the failed jobs of a batch or a period, and to follow them."""

from datetime import datetime
from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query

from gateway.application.ports.idempotency import KeyRecord, KeyRecordFactory, StoredResponse
from gateway.application.services.job_retries import JobProgress, JobRetries, RetriedJobs
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.crm.dependencies import Service
from gateway.domain.repositories.job_retry_repository import JobSelection
from gateway.interface.controllers.job_controller import Reader, Writer
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute, PendingKey
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from gateway.interface.schemas.llm.job_retries import (
    FailedJobsRetry,
    JobProgressResponse,
    JobResultResponse,
    RetriedJobsResponse,
)

router = APIRouter(tags=["jobs"], route_class=ApiRoute)


async def _retries(open_jobs: Service[JobUnitOfWorkFactory]) -> JobRetries:
    return JobRetries(open_jobs)


async def _selection(
    batch_id: UUID | None = None,
    created_from: Annotated[
        datetime | None, Query(description="Only jobs created at or after this time.")
    ] = None,
    created_before: datetime | None = None,
) -> JobSelection:
    return JobSelection(batch_id=batch_id, created_from=created_from, created_before=created_before)


Retries = Annotated[JobRetries, Depends(_retries)]
Selection = Annotated[JobSelection, Depends(_selection)]


@router.post(
    "/v1/jobs/retry",
    status_code=202,
    response_model=RetriedJobsResponse,
    responses=errors(404, 429),
)
async def retry_failed_jobs(
    body: FailedJobsRetry, tenant: Writer, retries: Retries, key: PendingKey = None
) -> RetriedJobs:
    """Retry the failed jobs of a batch or a period.

    Give `batch_id` or `created_from`. A job that has been retried is skipped, unless its newest
    retry has failed too. One request creates up to 1000 jobs. While `remaining` is above 0, repeat
    it with the response's `failed_before`. Returns 429 `llm_budget_spent` if the daily budget is
    used up.
    """
    return await retries.retry_failed(
        tenant,
        body.selection(),
        failed_before=body.failed_before,
        error_code=body.error_code,
        key_of=partial(_key_of, key) if key else None,
    )


@router.get("/v1/jobs/progress", response_model=JobProgressResponse, responses=errors(404))
async def get_job_progress(tenant: Reader, which: Selection, retries: Retries) -> JobProgress:
    """Count the jobs of a batch or a period. Each counts once, as its newest retry."""
    return await retries.progress(tenant, which)


@router.get("/v1/jobs/results", responses=errors(404))
async def list_job_results(
    tenant: Reader, which: Selection, retries: Retries, limit: Limit = 50, cursor: Cursor = None
) -> PageOf[JobResultResponse]:
    """List the jobs of a batch or a period, oldest first, each with its newest retry."""
    page = await retries.results(tenant, which, limit=limit, cursor=cursor)
    return page_of(page, JobResultResponse.of)


def _key_of(key: KeyRecordFactory, outcome: RetriedJobs) -> KeyRecord:
    body = RetriedJobsResponse.model_validate(outcome).model_dump_json().encode()
    return key(StoredResponse(status=202, body=body, headers={"content-type": "application/json"}))
