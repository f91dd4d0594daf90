"""Request and response schemas for LLM jobs."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any, ClassVar, Self
from uuid import UUID

from pydantic import (
    Field,
    TypeAdapter,
    ValidationInfo,
    field_validator,
    model_validator,
)
from pydantic_core import PydanticKnownError

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.services.job_service import MAX_BATCH_SIZE
from gateway.domain.entities.job import MAX_DEADLINE, MAX_RETRIES_LIMIT, Pipeline
from gateway.domain.repositories.job_repository import JobAttempt, JobBatch
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.prompt import MAX_PROMPT_LENGTH
from gateway.interface.schemas.common import (
    Cost,
    RequestBody,
    ResponseBody,
    from_attributes,
    refuse,
)
from gateway.interface.schemas.llm.job_options import JobOptionsBody, shown_prompt
from gateway.interface.schemas.llm.messages import (
    JobMessage,
    Messages,
    MessageToolCall,
    check_file_count,
)
from llm_worker.domain.entities.agent_config import AgentType
from llm_worker.domain.services.job_context import history_of
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, NO_TEMPLATE, JobOptions, Json
from shared.kernel import limits

Name = Annotated[str, Field(min_length=1, max_length=limits.CONFIG_NAME)]
JsonObject = dict[str, Any]


_OPTIONS = frozenset({*JobOptionsBody.model_fields, "messages", "template_version"})


class JobCreate(JobOptionsBody):
    messages: Messages | None = Field(
        default=None,
        description="The conversation in OpenAI's form, with images and PDFs. Instead of `prompt`.",
    )
    prompt: str | None = Field(
        default=None,
        validate_default=True,
        description="A single message of the user, 1 to 100000 characters.",
        # Only documented here: `Prompt` validates the length, with its own error code.
        json_schema_extra={"minLength": 1, "maxLength": MAX_PROMPT_LENGTH},
    )
    config_name: Name = Field(default="default-smart", description="The LLM configuration to use.")
    template_name: Name = Field(
        default="default-assistant",
        description=(
            "The system prompt template. `multi` ignores it, because each agent has its own: see "
            "`agent_config_name`. A job with `messages` has none unless it names one."
        ),
    )
    template_version: int | None = Field(
        default=None,
        strict=True,
        ge=1,
        description="A version of that template, also a draft. Not for `multi`.",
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
        description=(
            "Data for the model. `history` holds the messages before `prompt`, and for `multi`, "
            "`is_followup` chooses the agent."
        ),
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

    @field_validator("prompt")
    @classmethod
    def _prompt_or_messages(cls, prompt: str | None, info: ValidationInfo) -> str | None:
        has_messages = info.data.get("messages", ...) is not None  # invalid ones are absent
        if prompt is None and not has_messages:
            raise PydanticKnownError("missing")
        if prompt is not None and has_messages:
            refuse("give either prompt or messages")
        return prompt

    @model_validator(mode="after")
    def _is_usable(self) -> Self:
        if self.messages is not None:
            self._check_unused_fields()
        self._job_options()
        return self

    def dto(self, job_id: JobId | None = None) -> JobDTO:
        values = {name: getattr(self, name) for name in _DTO_FIELDS}
        options = self._job_options()
        if self.messages is not None:
            values["prompt"] = shown_prompt(options.messages)
            values["template_name"] = self._template_for_messages()
        return JobDTO(**values, options=options, job_id=job_id)

    def _job_options(self) -> JobOptions:
        given = enumerate(self.messages or ())
        messages = [message.value(f"messages[{index}]") for index, message in given]
        if "history" in self.context and not messages:
            messages = self._history_with_files()
        if not messages and self.model_fields_set.isdisjoint(_OPTIONS):
            return NO_OPTIONS
        return self._options(messages, template_version=self.template_version)

    def _history_with_files(self) -> list[Json]:
        """Validate the history. If it has files to store, return it, followed by the prompt."""
        history = history_of(self.context)
        for position, message in history.items():
            if message is None:
                refuse(
                    "must be a message with a role and a content", "context", "history", position
                )
        place = {"context": {"history": history}}
        messages = _HISTORY.validate_python(place)["context"]["history"]
        values = [each.value(f"context.history[{index}]") for index, each in messages.items()]
        has_files = any(isinstance(each["content"], list) for each in values)
        check_file_count(messages.values(), "context", "history")
        return [*values, {"role": "user", "content": self.prompt}] if has_files else []

    def _template_for_messages(self) -> str:
        is_named = "template_name" in self.model_fields_set
        return self.template_name if is_named else NO_TEMPLATE

    def _check_unused_fields(self) -> None:
        """Refuse what a job with messages would not use."""
        if self.context.get("history"):
            refuse("put the history into messages", "context", "history")
        has_template = self._template_for_messages() != NO_TEMPLATE
        if self.pipeline is Pipeline.MULTI and has_template:
            refuse("multi has a template for each agent: see agent_config_name", "template_name")
        if self.pipeline is Pipeline.SINGLE and "is_followup" in self.context:
            refuse("requires pipeline=multi", "context", "is_followup")
        if self.pipeline is Pipeline.SINGLE and not has_template:
            for name in ("variables", "template_version"):
                if getattr(self, name):
                    refuse("needs a template_name", name)


_DTO_FIELDS = tuple(JobCreate.model_fields.keys() - _OPTIONS)
_HISTORY = TypeAdapter(dict[str, dict[str, dict[int, JobMessage]]])
"""Validates a history within its path, so that an error names its place."""


class BatchCreate(RequestBody):
    max_values: ClassVar[int] = 200_000

    jobs: list[JobCreate] = Field(min_length=1, max_length=MAX_BATCH_SIZE)
    metadata: JsonObject = {}
    batch_id: UUID | None = Field(
        default=None, description="Adds the jobs to this batch, which keeps its own `metadata`."
    )

    @model_validator(mode="after")
    def _has_one_metadata(self) -> Self:
        if self.batch_id and self.metadata:
            refuse("a batch keeps the metadata of its first request", "metadata")
        return self

    def dtos(self) -> list[JobDTO]:
        return [job.dto() for job in self.jobs]


class JobError(ResponseBody):
    code: str | None = Field(description="The error code; null while the job waits for a retry.")
    detail: str | None


class JobResponse(ResponseBody):
    job_id: UUID
    status: JobStatus
    result: str | None = Field(description="The model's output, once the job has completed.")
    tool_calls: list[MessageToolCall] | None = Field(
        default=None, description="The calls of your `tools` that the model asks for."
    )
    reasoning: str | None = Field(
        default=None, description="The block of reasoning that opened the model's last answer."
    )
    agent_type: AgentType | None = Field(description="The agent that produced the result.")
    error: JobError | None
    retry_count: int = Field(description="Retries after model calls that were made.")
    max_retries: int
    next_retry_at: datetime | None
    tokens: int
    tokens_in: int
    tokens_out: int
    cost: Cost
    config_name: str = Field(description="The LLM configuration that the job names.")
    answered_by: str | None = Field(
        description="The LLM configuration that produced the result, which may be a fallback."
    )
    template_name: str = Field(
        description=(
            "The template used, or empty. For `multi`, that of the agent that has replied."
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
    def of(cls, job: JobStatusDTO) -> JobResponse:
        failed = job.error is not None or job.error_code is not None
        values = vars(job) | {
            "error": {"code": job.error_code, "detail": job.error} if failed else None,
            "tokens": job.tokens,
            "cost": Cost.of(job.cost_nanos),
        }
        return cls.model_validate(values)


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
    outcome: str = Field(description="`ok` if usable, an error code, `cancelled` or `interrupted`.")
    error: str | None
    output: str | None = Field(default=None, description="What the model wrote.")
    verdict: str | None = Field(
        default=None, description="Moderation's verdict, or the agent that the router chose."
    )

    @classmethod
    def of(cls, attempt: JobAttempt) -> AttemptResponse:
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
    cost: Cost = Field(
        default_factory=lambda: Cost.of(0), description="Of its jobs and their retries."
    )
    cancelled_at: datetime | None = None

    @classmethod
    def of(cls, batch: JobBatch) -> Self:
        return from_attributes(cls, batch, cost=Cost.of(batch.cost_nanos))


class BatchAccepted(BatchResponse):
    job_ids: list[UUID] = Field(description="In the order of `jobs`.")
