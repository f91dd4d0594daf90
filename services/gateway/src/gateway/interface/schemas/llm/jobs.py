"""Request and response schemas for LLM jobs."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any, ClassVar
from uuid import UUID

import orjson
from pydantic import Field

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.services.job_service import MAX_BATCH_SIZE
from gateway.domain.entities.job import MAX_DEADLINE, MAX_RETRIES_LIMIT, Pipeline
from gateway.domain.repositories.job_repository import JobAttempt
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.prompt import MAX_PROMPT_LENGTH
from gateway.interface.schemas.common import Cost, RequestBody, ResponseBody, from_attributes
from llm_worker.domain.entities.agent_config import AgentType
from shared.kernel import limits

Name = Annotated[str, Field(min_length=1, max_length=limits.CONFIG_NAME)]
JsonObject = dict[str, Any]


class JobCreate(RequestBody):
    prompt: str = Field(
        description="The user prompt, 1 to 100000 characters.",
        # Only documented here: `Prompt` validates the length, with its own error code.
        json_schema_extra={"minLength": 1, "maxLength": MAX_PROMPT_LENGTH},
    )
    config_name: Name = Field(default="default-smart", description="The LLM configuration to use.")
    template_name: Name = Field(
        default="default-assistant",
        description=(
            "The system prompt template. `multi` ignores it, because each agent has its own: see "
            "`agent_config_name`."
        ),
    )
    pipeline: Pipeline = Field(
        default=Pipeline.SINGLE,
        description=(
            "`single`: one model call. `multi`: a router and the agent that it chooses, after "
            "moderation if the job `needs_moderation`."
        ),
    )
    context: JsonObject = Field(
        default_factory=dict,
        description="For `multi`: `is_followup`, `history`, and any other context for the agents.",
    )
    needs_moderation: bool | None = Field(
        default=None,
        description=(
            "Run moderation first. Only for `multi`. Defaults to JOB_DEFAULT_NEEDS_MODERATION, "
            "which is false unless the operator sets it."
        ),
    )
    agent_config_name: Name | None = Field(
        default=None,
        description=(
            "The agent configurations to use. Only for `multi`. Defaults to those named like "
            "`config_name`. `default` supplies the missing types."
        ),
    )
    fallback_on_error: bool = Field(
        default=False,
        description=(
            "Let the fallback agent answer when a provider's error would fail the job. Content "
            "that a provider refuses then never reaches that agent. Only for `multi`."
        ),
    )
    variables: JsonObject = Field(
        default_factory=dict, description="Values for the template's placeholders."
    )
    max_retries: int | None = Field(
        default=None,
        strict=True,
        ge=0,
        le=MAX_RETRIES_LIMIT,
        description="Retries after failed model calls. Defaults to JOB_DEFAULT_MAX_RETRIES.",
    )
    priority: int = Field(
        default=0,
        strict=True,
        ge=-10,
        le=10,
        description="Among your own jobs, higher priorities run first.",
    )
    deadline_seconds: float | None = Field(
        default=None,
        ge=1,
        le=MAX_DEADLINE.total_seconds(),
        allow_inf_nan=False,
        description=(
            "The job fails if it has not finished by then. Defaults to 3600, or, where jobs wait "
            "for the next day's budget, to one hour into that day."
        ),
    )
    callback_url: str | None = Field(
        default=None,
        max_length=limits.URL,
        description="A public https URL that is notified when the job finishes.",
    )
    metadata: JsonObject = Field(
        default_factory=dict, description="Your own data. Job lists can be filtered by it."
    )
    stream: bool = Field(
        default=False, description="Stream the text at `/events` as it is generated."
    )

    def dto(self, job_id: JobId | None = None) -> JobDTO:
        return JobDTO(**vars(self), job_id=job_id)


class BatchCreate(RequestBody):
    most_values: ClassVar[int] = 200_000

    jobs: list[JobCreate] = Field(min_length=1, max_length=MAX_BATCH_SIZE)
    metadata: JsonObject = {}

    def dtos(self) -> list[JobDTO]:
        return [job.dto() for job in self.jobs]


class JobError(ResponseBody):
    code: str | None = Field(description="The error code; null while the job waits for a retry.")
    detail: str | None


class JobResponse(ResponseBody):
    job_id: UUID
    status: JobStatus
    result: str | None = Field(description="The model's output, once the job has completed.")
    agent_type: AgentType | None = Field(description="The agent that produced the result.")
    error: JobError | None
    retry_count: int = Field(description="Retries after model calls that were made.")
    max_retries: int
    next_retry_at: datetime | None
    tokens: int
    tokens_in: int
    tokens_out: int
    cost: Cost
    config_name: str
    template_name: str = Field(
        description=(
            "The template used. For `multi`, the agent's template once an agent has replied."
        )
    )
    template_version: int | None = Field(description="The version of the template used.")
    pipeline: Pipeline
    moderation: Mapping[str, Any] | None
    priority: int
    stream: bool
    metadata: Mapping[str, Any]
    retry_of: UUID | None
    batch_id: UUID | None
    created_at: datetime
    started_at: datetime | None
    finished_at: datetime | None
    updated_at: datetime
    deadline_at: datetime

    @classmethod
    def of(cls, job: JobStatusDTO) -> "JobResponse":
        return cls.model_validate(cls._fields_of(job))

    @classmethod
    def json_of(cls, job: JobStatusDTO) -> bytes:
        """Serialise like `of`, but faster: our own data is not validated again."""
        return orjson.dumps(cls._fields_of(job), default=str, option=orjson.OPT_UTC_Z)

    @staticmethod
    def _fields_of(job: JobStatusDTO) -> dict[str, Any]:
        failed = job.error is not None or job.error_code is not None
        values = vars(job) | {
            "error": {"code": job.error_code, "detail": job.error} if failed else None,
            "tokens": job.tokens,
            "cost": Cost.fields_of(job.cost_nanos),
        }
        return dict(zip(_JOB_FIELDS, map(values.__getitem__, _JOB_FIELDS), strict=True))


_JOB_FIELDS = tuple(JobResponse.model_fields)


class AttemptResponse(ResponseBody):
    number: int = Field(description="Starts at 1 for each job.")
    run: int = Field(description="Increases each time a worker claims the job.")
    agent: str
    config_name: str
    model: str
    started_at: datetime
    milliseconds: int
    tokens_in: int
    tokens_out: int
    cost: Cost
    outcome: str = Field(description="`ok`, an error code, or `interrupted`.")
    error: str | None

    @classmethod
    def of(cls, attempt: JobAttempt) -> "AttemptResponse":
        return from_attributes(cls, attempt, cost=Cost.of(attempt.cost_nanos))


class BatchResponse(ResponseBody):
    batch_id: UUID
    total: int
    finished: int = Field(description="Jobs that are completed, failed or cancelled.")
    counts: Mapping[JobStatus, int] = Field(
        description="The number of jobs in each status that occurs."
    )
    metadata: Mapping[str, Any]
    created_at: datetime


class BatchAccepted(BatchResponse):
    job_ids: list[UUID] = Field(description="In the order of `jobs`.")
