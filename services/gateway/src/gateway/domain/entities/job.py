"""The job aggregate: one LLM request and its life cycle."""

from collections.abc import Mapping, Sequence
from dataclasses import field, fields
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Literal, TypeAlias
from urllib.parse import urlsplit
from uuid import UUID

from gateway.domain.events.job_events import (
    JobCancelled,
    JobCompleted,
    JobCreated,
    JobFailed,
    JobRetrying,
)
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.plain_json import validate_json_object
from gateway.domain.value_objects.prompt import Prompt
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, NO_TEMPLATE, JobOptions
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.events import Aggregate, json_value
from shared.kernel.ids import TenantId


class JobNotFound(NotFound):
    code = "job_not_found"
    message = "There is no such job."


class InvalidJob(Invalid):
    """A field of the job is invalid. ``data['field']`` names it."""

    code = "invalid_job"
    message = "The job has an invalid field."


class IllegalJobTransition(Conflict, ValueError):
    code = "illegal_job_transition"
    message = "The job's current status does not allow this action."


class RetriesExhausted(Conflict):
    code = "job_retries_spent"
    message = "The job has reached its maximum number of retries."


class JobNotFinished(Conflict):
    code = "job_not_finished"
    message = "The job has not finished. Only a finished job can be retried."


class Pipeline(StrEnum):
    SINGLE = "single"
    """One model, one system prompt."""
    MULTI = "multi"
    """Moderation, then a router, then the agent that the router picks."""


AgentRole: TypeAlias = Literal["main", "fallback", "followup"]
"""The agent that produced a job's result."""

DEFAULT_DEADLINE = timedelta(hours=1)
DEFAULT_MAX_RETRIES = 3
MAX_RETRIES_LIMIT = 20
MAX_DEADLINE = timedelta(days=7)
_MAX_PRIORITY = 10
_MAX_JSON_SIZES = {"context": 200_000, "variables": 100_000, "metadata": 10_000}
_PLAIN_FIELDS = (
    "config_name",
    "template_name",
    "pipeline",
    "context",
    "variables",
    "needs_moderation",
    "agent_config_name",
    "fallback_on_error",
    "priority",
    "metadata",
    "callback_url",
    "stream",
)


class Job(Aggregate):
    """One prompt, its status and its result. The methods define the job life cycle.

    A transition that the status does not allow raises `IllegalJobTransition` and changes nothing.
    Workers apply the same transitions in batched SQL, fenced by ``run``;
    ``test_job_lifecycle_contract.py`` checks that both give the same rows and events.
    """

    id: JobId
    tenant_id: TenantId
    prompt: Prompt
    config_name: str
    template_name: str
    created_at: datetime
    deadline_at: datetime
    """A job that has not finished by this time fails."""
    updated_at: datetime
    pipeline: Pipeline = Pipeline.SINGLE
    context: Mapping[str, Any] = field(default_factory=dict)
    variables: Mapping[str, Any] = field(default_factory=dict)
    needs_moderation: bool = False
    agent_config_name: str | None = None
    """The agents to use in place of those of the job's model."""
    fallback_on_error: bool = False
    """If true, the fallback agent answers after a provider's final error."""
    priority: int = 0
    metadata: Mapping[str, Any] = field(default_factory=dict)
    callback_url: str | None = None
    stream: bool = False
    """If true, text is streamed to watchers as the model writes it."""
    retry_of: JobId | None = None
    batch_id: UUID | None = None
    options: JobOptions = NO_OPTIONS
    """If it has messages, ``prompt`` is only shown in the console."""
    request_digest: UUID | None = None
    """Identifies the HTTP request, so that a client which sends it again finds this job."""
    status: JobStatus = JobStatus.QUEUED
    run: int = 0
    """Fencing token: each start increments it, and writes from earlier runs are rejected."""
    result: str | None = None
    tool_calls: Sequence[Mapping[str, Any]] | None = None
    reasoning: str | None = None
    """The block of reasoning that was removed from the model's last answer."""
    agent_type: AgentRole | None = None
    answered_by: str | None = None
    """The model configuration that produced the result."""
    moderation: Mapping[str, Any] | None = None
    template_version: int | None = None
    error: str | None = None
    """The reason why the job failed or awaits a retry. Cleared when it starts again."""
    error_code: str | None = None
    tokens_in: int = 0
    tokens_out: int = 0
    cost_nanos: int = 0
    """Billionths of a US dollar."""
    retry_count: int = 0
    """Retries after failed model calls. Waiting without a call does not count."""
    max_retries: int = DEFAULT_MAX_RETRIES
    next_retry_at: datetime | None = None
    started_at: datetime | None = None
    """Time of the first start."""
    finished_at: datetime | None = None

    @classmethod
    def create(
        cls,
        *,
        at: datetime | None = None,
        deadline: timedelta = DEFAULT_DEADLINE,
        job_id: JobId | None = None,
        **request: Any,
    ) -> Job:
        """Create a queued job. ``request`` holds its fields from ``tenant_id`` to the digest.

        Raises:
            InvalidJob: a name, number, URL or the deadline is out of range.
            InvalidData: context, variables or metadata is too large or not plain JSON.
        """
        at = at or utc_now()
        job = cls(id=job_id or JobId.new(), created_at=at, updated_at=at, deadline_at=at, **request)
        job._validate(deadline)
        job.deadline_at += deadline
        job._record(
            JobCreated(
                tenant_id=job.tenant_id,
                occurred_at=at,
                job_id=job.id,
                config_name=job.config_name,
                retry_of=job.retry_of,
                batch_id=job.batch_id,
            )
        )
        return job

    def _validate(self, deadline: timedelta) -> None:
        _check_range("priority", self.priority, -_MAX_PRIORITY, _MAX_PRIORITY)
        _check_range("max_retries", self.max_retries, 0, MAX_RETRIES_LIMIT)
        if not timedelta(seconds=1) <= deadline <= MAX_DEADLINE:
            raise InvalidJob(
                "deadline_seconds must be between 1 and 604800", field="deadline_seconds"
            )
        if self.agent_config_name is not None:
            _validate_name(self.agent_config_name, field="agent_config_name")
        if self.pipeline is Pipeline.SINGLE:
            for name in ("needs_moderation", "agent_config_name", "fallback_on_error"):
                if getattr(self, name):
                    raise InvalidJob(f"{name} requires pipeline=multi", field=name)
        elif self.options is not NO_OPTIONS:
            _check_multi_options(self.options, fallback_on_error=self.fallback_on_error)
        if self.template_name != NO_TEMPLATE or not self.options.messages:
            _validate_name(self.template_name, field="template_name")
        _validate_name(self.config_name, field="config_name")
        for name, size in _MAX_JSON_SIZES.items():
            given = getattr(self, name) or {}
            setattr(self, name, validate_json_object(given, field=name, max_length=size))
        if self.callback_url is not None:
            _validate_url(self.callback_url)

    def copy_for_retry(self, *, at: datetime) -> Job:
        """Create a new job with the same request and time limit, outside any batch.

        Raises:
            JobNotFinished: this job has not finished.
        """
        if not self.status.is_final:
            raise JobNotFinished(status=self.status)
        return Job.create(
            **plain_fields(self),
            tenant_id=self.tenant_id,
            prompt=self.prompt,
            at=at,
            max_retries=self.max_retries,
            deadline=self.deadline_at - self.created_at,
            retry_of=self.id,
            options=self.options,
        )

    @property
    def can_retry(self) -> bool:
        return self.retry_count < self.max_retries

    def to_dict(self) -> dict[str, Any]:
        """Return the job's fields as JSON values."""
        values = {each.name: getattr(self, each.name) for each in fields(self) if each.init}
        values["prompt"] = self.prompt.content
        values["options"] = self.options.to_json()
        return {name: json_value(value) for name, value in values.items()}

    def start(self, *, at: datetime) -> int:
        """Start a run and return its number, the fencing token for its writes."""
        self._transition_to(JobStatus.PROCESSING, at)
        self.run += 1
        self.error = None
        self.started_at = self.started_at or at
        return self.run

    def complete(
        self, result: str, agent_type: AgentRole = "main", *, at: datetime | None = None
    ) -> None:
        """Store the result. ``agent_type`` is the agent that produced it."""
        at = at or utc_now()
        self._transition_to(JobStatus.COMPLETED, at)
        self.result = result
        self.agent_type = agent_type
        self.error = None
        self._record(
            JobCompleted(
                tenant_id=self.tenant_id, occurred_at=at, job_id=self.id, agent_type=agent_type
            )
        )

    def fail(self, code: str, error: str, *, at: datetime) -> None:
        """Fail the job permanently. ``error`` is a sentence for the user."""
        self._transition_to(JobStatus.FAILED, at)
        self.error_code = code
        self.error = error
        self._record(
            JobFailed(tenant_id=self.tenant_id, occurred_at=at, job_id=self.id, error_code=code)
        )

    def mark_for_retry(
        self,
        delay_seconds: float,
        *,
        at: datetime | None = None,
        error: str | None = None,
        counts: bool = True,
    ) -> None:
        """Schedule a retry, no later than the deadline.

        ``counts`` is false if the job only has to wait: a circuit is open, a budget is spent, or
        the provider gave a retry time.

        Raises:
            RetriesExhausted: ``max_retries`` is reached; nothing was changed.
        """
        at = at or utc_now()
        if counts and not self.can_retry and self.status is JobStatus.PROCESSING:
            raise RetriesExhausted(retry_count=self.retry_count)
        self._transition_to(JobStatus.RETRYING, at)
        self.next_retry_at = min(at + timedelta(seconds=delay_seconds), self.deadline_at)
        self.retry_count += counts
        self.error = error
        self._record(
            JobRetrying(
                tenant_id=self.tenant_id,
                occurred_at=at,
                job_id=self.id,
                retry_count=self.retry_count,
                next_retry_at=self.next_retry_at,
            )
        )

    def requeue(self, *, at: datetime) -> None:
        """Queue the job again when its retry is due."""
        if self.status is not JobStatus.RETRYING:
            raise self._illegal_transition(JobStatus.QUEUED)
        self._transition_to(JobStatus.QUEUED, at)

    def release(self, *, at: datetime) -> None:
        """Queue the job again after its worker stopped or died, without counting a retry."""
        if self.status is not JobStatus.PROCESSING:
            raise self._illegal_transition(JobStatus.QUEUED)
        self._transition_to(JobStatus.QUEUED, at)

    def cancel(self, *, at: datetime) -> None:
        """Cancel the job. The result of a run in progress is discarded."""
        self._transition_to(JobStatus.CANCELLED, at)
        self._record(JobCancelled(tenant_id=self.tenant_id, occurred_at=at, job_id=self.id))

    def _transition_to(self, target: JobStatus, at: datetime) -> None:
        if not self.status.can_transition_to(target):
            raise self._illegal_transition(target)
        self.status = target
        self.updated_at = at
        self.next_retry_at = None
        if target.is_final:
            self.finished_at = at

    def _illegal_transition(self, target: JobStatus) -> IllegalJobTransition:
        return IllegalJobTransition(
            Detail(
                "a job cannot go from %(status)s to %(target)s", status=self.status, target=target
            ),
            status=self.status,
        )


def plain_fields(source: object) -> dict[str, Any]:
    """Return the fields that pass unchanged from a submission to its job, row and retry."""
    return {name: getattr(source, name) for name in _PLAIN_FIELDS}


def _validate_name(text: str, *, field: str) -> None:
    if not 1 <= len(text) <= limits.CONFIG_NAME or text != text.strip() or not text.isprintable():
        raise InvalidJob(
            f"{field} must have 1 to {limits.CONFIG_NAME} printable characters", field=field
        )


def _check_multi_options(options: JobOptions, *, fallback_on_error: bool) -> None:
    for name in ("tools", "template_version"):
        if getattr(options, name):
            raise InvalidJob(f"{name} requires pipeline=single", field=name)
    if options.messages and options.messages[-1]["role"] != "user":
        raise InvalidJob("pipeline=multi needs a user's message at the end", field="messages")
    if options.response_format and fallback_on_error:
        raise InvalidJob(
            "the fallback agent's apology cannot fit a response_format", field="fallback_on_error"
        )


def _check_range(field: str, value: int, minimum: int, maximum: int) -> None:
    if not minimum <= value <= maximum:
        raise InvalidJob(f"{field} must be between {minimum} and {maximum}", field=field)


def _validate_url(text: str) -> None:
    """Validate the URL's syntax. Its address is checked at delivery, because DNS can change."""
    invalid = InvalidJob("callback_url must be an http or https URL", field="callback_url")
    if len(text) > limits.URL or not text.isascii() or not text.isprintable() or " " in text:
        raise invalid
    try:
        parts = urlsplit(text)
        host = parts.hostname
        _ = parts.port
    except ValueError as error:
        raise invalid from error
    if parts.scheme not in ("http", "https") or not host or parts.username is not None:
        raise invalid
