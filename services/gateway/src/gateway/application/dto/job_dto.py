"""Data transfer objects for job submissions and job status."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

from gateway.domain.entities.job import (
    DEFAULT_DEADLINE,
    AgentRole,
    InvalidJob,
    Job,
    Pipeline,
    plain_fields,
)
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.prompt import Prompt
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from shared.kernel.ids import TenantId
from shared.kernel.record import record

_TIMESTAMP_FIELDS = ("started_at", "finished_at", "updated_at")


@record
class JobDTO:
    """An unvalidated job submission; `Job.create` validates it."""

    prompt: str = field(repr=False)
    config_name: str = "default-smart"
    template_name: str = "default-assistant"
    pipeline: Pipeline = Pipeline.SINGLE
    context: Mapping[str, Any] = field(default_factory=dict, repr=False)
    needs_moderation: bool | None = False
    """``None``: `JobSubmissions` applies JOB_DEFAULT_NEEDS_MODERATION."""
    agent_config_name: str | None = None
    fallback_on_error: bool = False
    variables: Mapping[str, Any] = field(default_factory=dict, repr=False)
    max_retries: int | None = None
    """``None``: JOB_DEFAULT_MAX_RETRIES."""
    priority: int = 0
    deadline_seconds: float | None = None
    """``None``: one hour, plus the time the tenant lets jobs wait for the daily budget."""
    callback_url: str | None = None
    metadata: Mapping[str, Any] = field(default_factory=dict)
    stream: bool = False
    job_id: JobId | None = None
    """An id chosen in advance, so that the caller can subscribe before the job exists."""
    options: JobOptions = NO_OPTIONS
    request_digest: UUID | None = None
    waits_for_budget: bool = True
    """False refuses the job even if the tenant lets jobs wait for the next day's budget."""

    def job(
        self,
        tenant_id: TenantId,
        *,
        at: datetime,
        default_max_retries: int,
        timeout: timedelta = timedelta(0),
        batch_id: UUID | None = None,
    ) -> Job:
        """Build the `Job`. ``timeout`` is the time the tenant lets jobs wait for a budget.

        Raises:
            InvalidPrompt, InvalidJob, InvalidData: the submission is invalid.
            LLMBudgetSpent: it would have to wait, and may not.
        """
        if timeout and not self.waits_for_budget:
            raise LLMBudgetSpent(retry_after=timeout)
        return Job.create(
            **plain_fields(self) | {"needs_moderation": bool(self.needs_moderation)},
            tenant_id=tenant_id,
            prompt=Prompt(self.prompt),
            at=at,
            max_retries=default_max_retries if self.max_retries is None else self.max_retries,
            deadline=(
                DEFAULT_DEADLINE + timeout
                if self.deadline_seconds is None
                else _deadline(self.deadline_seconds)
            ),
            batch_id=batch_id,
            job_id=self.job_id,
            options=self.options,
            request_digest=self.request_digest,
        )


@dataclass(kw_only=True)  # not frozen, because frozen fields are several times slower to set
class JobStatusDTO:
    """A snapshot of a job, without its prompt. Treat it as immutable."""

    job_id: JobId
    status: JobStatus
    result: str | None = field(repr=False)
    agent_type: AgentRole | None
    answered_by: str | None = None
    moderation: Mapping[str, Any] | None
    error: str | None
    error_code: str | None
    retry_count: int
    max_retries: int
    next_retry_at: datetime | None
    config_name: str
    template_name: str
    template_version: int | None
    pipeline: Pipeline
    priority: int
    stream: bool
    tokens_in: int
    tokens_out: int
    cost_nanos: int
    metadata: Mapping[str, Any]
    retry_of: JobId | None
    batch_id: UUID | None
    run: int
    created_at: datetime
    started_at: datetime | None
    finished_at: datetime | None
    updated_at: datetime
    deadline_at: datetime
    tool_calls: Sequence[Mapping[str, Any]] | None = field(default=None, repr=False)
    reasoning: str | None = field(default=None, repr=False)

    @classmethod
    def of(cls, job: Job) -> JobStatusDTO:
        return cls(job_id=job.id, **{name: getattr(job, name) for name in _COPIED_FIELDS})

    def completed(self, run: int, ended: Mapping[str, Any]) -> JobStatusDTO:
        """Return a completed copy; ``ended`` is the completion payload from `shared.jobs`."""
        timestamps = {
            name: datetime.fromisoformat(ended[name]).astimezone(UTC) for name in _TIMESTAMP_FIELDS
        }
        cleared = {"status": JobStatus.COMPLETED, "run": run, "error": None, "next_retry_at": None}
        return JobStatusDTO(**{**vars(self), **ended, **timestamps, **cleared})

    @property
    def tokens(self) -> int:
        return self.tokens_in + self.tokens_out


_COPIED_FIELDS = [each.name for each in fields(JobStatusDTO) if each.name != "job_id"]


def _deadline(seconds: float) -> timedelta:
    try:
        return timedelta(seconds=seconds)
    except (OverflowError, ValueError) as error:  # too large, or NaN
        raise InvalidJob(
            "deadline_seconds is not a valid duration", field="deadline_seconds"
        ) from error
