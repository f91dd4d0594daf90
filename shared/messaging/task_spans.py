"""The trace span of a task."""

from contextlib import AbstractContextManager, nullcontext
from datetime import timedelta

from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone
from shared.observability import tracing

_MAX_PLANNED_DELAY = timedelta(minutes=1)
"""A task that was planned further ahead, such as an order's expiry, starts a trace of its own."""


def task_span(claim: Claim) -> AbstractContextManager[None]:
    """Trace a task's handler, continuing the trace of whatever enqueued it."""
    if not tracing.is_enabled():
        return nullcontext()
    attributes = {
        "messaging.system": "postgresql",
        "messaging.operation.type": "process",
        "messaging.destination.name": claim.queue.value,
        "messaging.message.id": str(claim.id),
        "ai_platform.tenant.id": str(claim.tenant_id),
    }
    return tracing.task_span(
        f"process {claim.kind}", attributes, _parent(claim), expected=(Postpone,)
    )


def _parent(claim: Claim) -> str | None:
    if claim.kind.startswith("inbox."):  # such a task has its event's id
        return tracing.webhook_traceparent(claim.id)
    return claim.traceparent if claim.age - claim.waited <= _MAX_PLANNED_DELAY else None
