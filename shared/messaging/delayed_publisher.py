"""Delayed job retries, delivered through RabbitMQ's TTL queues and dead-letter exchange."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import UUID

import structlog

from shared.jobs import run_task
from shared.messaging.delays import delay_tier
from shared.persistence.unit_of_work import Transaction

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class DelayedTaskPublisher:
    """Publisher of delayed retries, in the caller's transaction.

    The retry is a row in the outbox, so it commits with the job's new status and survives the
    broker. `Relay.publish_delayed` then sends its message to a TTL queue, whose dead-letter
    exchange routes it to the work queue. Without a broker, workers wait for the row's due time.
    """

    tx: Transaction

    async def schedule_retry(
        self,
        job_id: UUID | str,
        message: Mapping[str, Any],
        delay_seconds: float,
        *,
        priority: int = 0,
        round_up: bool = True,
        log_fields: Mapping[str, Any] | None = None,
    ) -> timedelta:
        """Make the job due again after a delay, and return the delay that was used.

        Args:
            message: extra fields for the task's payload.
            round_up: round the delay up to one of `DELAY_TIERS`, at most 5 minutes. Pass false to
                keep a delay that has jitter or that a provider asked for.
            log_fields: extra fields for the ``scheduling_retry`` log event.
        """
        delay = timedelta(seconds=delay_seconds)
        if round_up:
            delay = delay_tier(delay)
        task = run_task(UUID(str(job_id)), priority=priority, delay=delay, payload=dict(message))
        await self.tx.enqueue(task)
        log.info(
            "scheduling_retry",
            detail="Scheduling retry",
            job_id=str(job_id),
            delay_seconds=delay.total_seconds(),
            **(log_fields or {}),
        )
        return delay
