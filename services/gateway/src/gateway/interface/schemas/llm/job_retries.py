"""Request and response schemas for retrying many jobs."""

from collections.abc import Mapping
from datetime import datetime
from typing import Self
from uuid import UUID

from pydantic import Field, model_validator

from gateway.application.services.job_retries import JobResult
from gateway.domain.repositories.job_retry_repository import JobSelection
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.llm.jobs import JobResponse
from shared.kernel import limits


class FailedJobsRetry(RequestBody):
    batch_id: UUID | None = None
    created_from: datetime | None = Field(
        default=None, description="Only jobs created at or after this time."
    )
    created_before: datetime | None = None
    error_code: str | None = Field(
        default=None, max_length=limits.NAME, description="Only jobs that failed with this code."
    )
    failed_before: datetime | None = Field(
        default=None, description="Only jobs that failed before this time, by default now."
    )

    @model_validator(mode="after")
    def _require_selection(self) -> Self:
        if self.batch_id is None and self.created_from is None:
            raise ValueError("give batch_id or created_from")
        return self

    def selection(self) -> JobSelection:
        return self.build(JobSelection, but={"error_code", "failed_before"})


class RetriedJobsResponse(ResponseBody):
    retried: int = Field(description="New jobs that this request created.")
    remaining: int = Field(description="Failed jobs that are left for the next request.")
    failed_before: datetime = Field(description="Send this with the next request.")


class JobProgressResponse(ResponseBody):
    total: int
    finished: int = Field(description="Jobs that are completed, failed or cancelled.")
    counts: Mapping[JobStatus, int] = Field(
        description="The number of jobs in each status that occurs."
    )
    as_of: datetime = Field(description="The server's time.")


class JobResultResponse(ResponseBody):
    original_job_id: UUID
    job: JobResponse = Field(description="The newest retry, or the original if it has none.")

    @classmethod
    def of(cls, result: JobResult) -> Self:
        return cls(original_job_id=result.original_job_id, job=JobResponse.of(result.job))
