"""Ports for starting and finishing jobs and for publishing their status."""

from collections.abc import Mapping
from dataclasses import field
from datetime import timedelta
from typing import Any, NamedTuple, Protocol
from uuid import UUID

from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from shared.kernel.ids import TenantId
from shared.kernel.record import record


@record
class RunningJob:
    """A job that this worker is processing. ``run`` is its fencing token."""

    id: UUID
    tenant_id: TenantId
    run: int
    prompt: str = field(repr=False)
    config_name: str
    template_name: str
    is_multi: bool
    context: Mapping[str, Any] = field(repr=False)
    variables: Mapping[str, Any] = field(repr=False)
    needs_moderation: bool
    agent_config_name: str | None = None
    fallback_on_error: bool = False
    stream: bool
    priority: int
    retry_count: int
    max_retries: int
    has_callback: bool = False
    left: timedelta
    """Time until the job's deadline, measured when the run started."""
    reserve: timedelta = timedelta(0)
    """The `TryAgain.reserve` that the previous run left."""
    options: JobOptions = NO_OPTIONS
    batch_id: UUID | None = None


class Run(NamedTuple):
    """The identity of one run of a job."""

    job_id: UUID
    number: int


class JobNotifier(Protocol):
    """Best-effort job status notifications. Publishing does not wait for subscribers."""

    async def status(
        self,
        tenant_id: TenantId,
        job_id: UUID,
        status: str,
        run: int,
        ended: Mapping[str, Any] | None = None,
    ) -> None:
        """Publish a status. ``ended`` holds a completed job's row, which saves readers a query."""
        ...
