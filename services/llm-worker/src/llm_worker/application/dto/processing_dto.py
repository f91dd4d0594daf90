"""Requests, results and usage records of job processing."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from operator import attrgetter
from typing import Any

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
    """``ok``, ``cancelled``, or the code of the error."""
    error: str | None


@dataclass(slots=True)
class RunRecord:
    """The usage of one job run. Updated during the run, and still available after a failure."""

    attempts: list[Attempt] = field(default_factory=list)
    moderation: Mapping[str, Any] | None = None
    template_name: str | None = None
    """The template that produced the result, or the last one that was tried."""
    template_version: int | None = None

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


@record
class ProcessingResult:
    text: str = field(repr=False)
    tokens: int
    agent_type: str
    """The agent that produced the text: main, fallback or followup."""
