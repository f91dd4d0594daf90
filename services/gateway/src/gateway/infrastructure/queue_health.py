"""Samples of the queues' backlog and of the broker's reachability, for `/ready` and metrics."""

import asyncio
from contextlib import suppress
from time import monotonic

from prometheus_client import Gauge

from shared.kernel.tasks import Queue
from shared.messaging.broker import BROKER_ERRORS, connect
from shared.messaging.status import queue_status
from shared.persistence.database import Database, DatabaseUnavailable

WAITING = Gauge("queue_waiting_tasks", "Tasks that are due and not claimed", ["queue"])
OLDEST = Gauge("queue_oldest_due_seconds", "How long the oldest waiting task is due", ["queue"])
DEAD = Gauge("queue_dead_letters", "Dead letters that were not redriven", ["queue"])

_CACHE_SECONDS = 10
"""`/ready` is public, so a caller must not be able to cause a scan or a connection per request."""
_TIMEOUT_SECONDS = 2


class QueueHealth:
    """Measures in the gateway what a worker that is down cannot report itself."""

    def __init__(self, database: Database, broker_url: str | None) -> None:
        self._database = database
        self._broker_url = broker_url
        self._lock = asyncio.Lock()
        self._sample: dict[str, bool] = {}
        self._expires = 0.0

    async def sample(self) -> dict[str, bool]:
        """Return whether the ``queues`` move and, if there is one, the ``broker`` answers."""
        async with self._lock:
            if monotonic() >= self._expires:
                probes = {"queues": self._are_queues_moving()}
                if self._broker_url is not None:
                    probes["broker"] = _broker_answers(self._broker_url)
                results = await asyncio.gather(*probes.values())
                self._sample = dict(zip(probes, results, strict=True))
                self._expires = monotonic() + _CACHE_SECONDS
            return self._sample

    async def _are_queues_moving(self) -> bool:
        try:
            async with asyncio.timeout(_TIMEOUT_SECONDS):
                statuses = await queue_status(self._database)
        except DatabaseUnavailable, TimeoutError:
            return False
        for queue in Queue:
            kinds = [status for status in statuses if status.queue == queue]
            waits = [kind.oldest_due.total_seconds() for kind in kinds if kind.oldest_due]
            WAITING.labels(queue.value).set(sum(kind.waiting for kind in kinds))
            OLDEST.labels(queue.value).set(max(waits, default=0))
            DEAD.labels(queue.value).set(sum(kind.dead for kind in kinds))
        return not any(status.is_stalled for status in statuses)


async def _broker_answers(url: str) -> bool:
    with suppress(*BROKER_ERRORS):
        async with asyncio.timeout(_TIMEOUT_SECONDS), connect(url):
            return True
    return False
