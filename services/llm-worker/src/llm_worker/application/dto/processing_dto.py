"""Requests, results and usage records of job processing."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from operator import attrgetter
from typing import Any, Self
from uuid import UUID

from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from shared.jobs import RouteReason
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId
from shared.kernel.record import record


@record
class Attempt:
    """One model call and the agent that made it. The router counts as an agent."""

    agent: str
    config_name: str
    model: str
    started_at: datetime
    milliseconds: int
    tokens_in: int
    tokens_out: int
    """Both counts are 0 if no response arrived, because the provider then reports no usage."""
    cost_nanos: int
    """Billionths of a US dollar."""
    outcome: str
    """``ok``, ``cancelled``, or the code of the error, also of one found in the output."""
    error: str | None
    output: str | None = field(default=None, repr=False)
    """What the model wrote. It is not recorded for a chat, which has its journal."""
    reasoning: str | None = field(default=None, repr=False)
    """The block that was removed from the output."""
    verdict: str | None = None
    """The decision of moderation or of the router."""
    is_platform_model: bool = False
    """True if the operator pays for it."""
    is_unpriced: bool = False
    """True if a real model used tokens and had no cost."""

    def rejected(self, error: DomainError) -> Self:
        """Return the attempt with the error that was found in its output, unless it had one."""
        is_ok = self.outcome == "ok"
        return replace(self, outcome=error.code, error=error.detail) if is_ok else self


@dataclass(slots=True)
class RunRecord:
    """The usage of one job run. Updated during the run, and still available after a failure."""

    attempts: list[Attempt] = field(default_factory=list)
    moderation: Mapping[str, Any] | None = None
    template_name: str | None = None
    """The template that produced the result, or the last one that was tried."""
    template_version: int | None = None
    route_reasons: dict[int, RouteReason] = field(default_factory=dict)
    """The router's decisions without a model, by the position of the attempt that follows."""
    tool_calls: Sequence[Mapping[str, Any]] | None = None
    """The calls that the result asks the job's caller to make, in OpenAI's form."""

    @property
    def tokens_in(self) -> int:
        return sum(map(attrgetter("tokens_in"), self.attempts))

    @property
    def tokens_out(self) -> int:
        return sum(map(attrgetter("tokens_out"), self.attempts))

    @property
    def tokens(self) -> int:
        return self.tokens_in + self.tokens_out

    @property
    def cost_nanos(self) -> int:
        return sum(map(attrgetter("cost_nanos"), self.attempts))

    @property
    def platform_cost_nanos(self) -> int:
        return sum(each.cost_nanos for each in self.attempts if each.is_platform_model)

    @property
    def unpriced_calls(self) -> int:
        return sum(map(attrgetter("is_unpriced"), self.attempts))


@record
class ProcessingRequest:
    """A prompt, with the model configuration and template to use for it."""

    tenant_id: TenantId
    prompt: str = field(repr=False)
    config_name: str
    template_name: str
    variables: Mapping[str, Any] = field(default_factory=dict, repr=False)
    retry_count: int = 0
    deadline: timedelta
    """Time remaining for the whole request."""
    agent_config_name: str | None = None
    """``None`` uses the agents named like ``config_name``."""
    fallback_on: Callable[[DomainError], bool] | None = None
    """Selects the model errors after which the fallback agent answers."""
    options: JobOptions = NO_OPTIONS
    """Its messages, if it has any, take the place of ``prompt``."""
    context: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """For the single pipeline. The multi-agent pipeline takes it as an argument."""
    batch_id: UUID | None = None


@record
class ProcessingResult:
    text: str = field(repr=False)
    tokens: int
    agent_type: str
    """The agent that produced the text: main, fallback or followup."""
