"""Delivery of outgoing webhooks (``webhook.deliver``): job callbacks and shop events.

Delivery is at least once, and requests are signed according to Standard Webhooks.
"""

import random
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any, Final

import structlog

from commerce_agent.application.ports.webhooks import (
    Callback,
    CallbackSender,
    CallbackSubject,
    DeliveryRepository,
)
from commerce_agent.domain.services.callback_rules import retry_delay_after
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone
from shared.security.signatures import standard_signature

log = structlog.get_logger()

USER_AGENT: Final = "ai-platform-webhooks/1"
MAX_CONCURRENT_CALLS: Final = 12
"""Per process. Slow receivers must not use up the task slots that conversations need."""
MAX_CALLS_PER_TENANT: Final = 6


@dataclass(slots=True)
class CallLimiter:
    """Concurrency limit for webhook calls, so that hanging receivers cannot block the worker."""

    rng: random.Random
    _open: Counter[TenantId] = field(default_factory=Counter)

    @contextmanager
    def line(self, tenant_id: TenantId) -> Iterator[None]:
        """Hold a call slot. Raises `Postpone` if none is free."""
        if (
            self._open.total() >= MAX_CONCURRENT_CALLS
            or self._open[tenant_id] >= MAX_CALLS_PER_TENANT
        ):
            # Spread retries widely: thousands of tasks may be waiting, and each costs a claim.
            raise Postpone(timedelta(seconds=self.rng.uniform(1, 10)))
        self._open[tenant_id] += 1
        try:
            yield
        finally:
            self._open[tenant_id] -= 1


@dataclass(frozen=True, slots=True)
class CallbackService:
    """Records an attempt, calls the receiver, then records the result.

    After a crash in between, the task remains and the next worker calls again with the same
    ``webhook-id``.
    """

    store: DeliveryRepository
    sender: CallbackSender
    lines: CallLimiter
    rng: random.Random

    async def handle(self, claim: Claim) -> None:
        """Make one delivery attempt.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: too many calls are open, or the endpoint's circuit breaker is open.
            UnreadableCallbackTask: the task names neither a job nor a delivery.
        """
        subject = CallbackSubject.by(claim)
        with self.lines.line(claim.tenant_id):
            callback = await self.store.begin(claim, subject)
            if callback is None:
                return
            result = await self.sender.send(callback.url, signed_headers(callback), callback.body)
        retry_delay = None
        if result.error is not None and not result.final:
            retry_delay = retry_delay_after(
                callback.failures + 1, asked=result.retry_after, rng=self.rng
            )
        await self.store.settle(claim, callback, result, again=retry_delay)
        log.info(
            "callback_attempted",
            tenant_id=str(claim.tenant_id),
            delivery_id=str(callback.id),
            job_id=callback.job_id and str(callback.job_id),
            endpoint_id=callback.endpoint_id and str(callback.endpoint_id),
            attempt=callback.number,
            status=result.status,
            error=result.error,
            again_seconds=None if retry_delay is None else round(retry_delay.total_seconds()),
        )


def signed_headers(callback: Callback) -> dict[str, str]:
    """Build the request headers, with the Standard Webhooks signature."""
    message_id = str(callback.id)
    return {
        "content-type": "application/json",
        "user-agent": USER_AGENT,
        "webhook-id": message_id,
        "webhook-timestamp": str(callback.timestamp),
        "webhook-signature": standard_signature(
            callback.secrets,
            message_id=message_id,
            timestamp=callback.timestamp,
            body=callback.body,
        ),
    }


_COPIED_FIELDS: Final = (
    "status", "result", "agent_type", "retry_count", "max_retries", "next_retry_at", "tokens_in",
    "tokens_out", "config_name", "template_name", "template_version", "pipeline", "moderation",
    "priority", "stream", "metadata", "retry_of", "batch_id", "created_at", "started_at",
    "finished_at", "updated_at", "deadline_at", "tool_calls", "reasoning", "answered_by",
)  # fmt: skip


def callback_body(event: str, job: Mapping[str, Any]) -> bytes:
    """Serialize a job callback. ``job`` is the database row; the timestamp is its finish time."""
    payload = {"type": event, "timestamp": job["finished_at"], "data": serialize_job(job)}
    return encode_json(payload)


def event_body(name: str, at: datetime, body: Mapping[str, Any]) -> bytes:
    """Serialize the webhook payload of a shop event."""
    payload = {"type": name, "timestamp": at, "data": body}
    return encode_json(payload)


def serialize_job(job: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a job row to its REST representation. A test compares it with the REST schema."""
    code = job["error_code"]
    detail = job["error"]
    return {
        "job_id": job["id"],
        "error": None if code is None and detail is None else {"code": code, "detail": detail},
        "tokens": job["tokens_in"] + job["tokens_out"],
        "cost": {"amount": _dollars(job["cost_nanos"]), "currency": "USD"},
        **{name: job[name] for name in _COPIED_FIELDS},
    }


def _dollars(nanos: int) -> str:
    text = f"{Decimal(nanos).scaleb(-9):f}"
    return text.rstrip("0").rstrip(".") if "." in text else text
