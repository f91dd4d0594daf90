"""Job status notifications over cache pub/sub. `shared.jobs` defines the messages."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from shared.cache.port import Cache
from shared.jobs import progress_topic, status_notification, topic
from shared.kernel.ids import TenantId

_MAX_RESULT_LENGTH = 20_000
"""In characters. Subscribers read a longer result from the database."""


@dataclass(frozen=True, slots=True)
class CacheJobNotifier:
    """Implements `JobNotifier` with cache pub/sub."""

    cache: Cache

    async def status(
        self,
        tenant_id: TenantId,
        job_id: UUID,
        status: str,
        run: int,
        ended: Mapping[str, Any] | None = None,
    ) -> None:
        if ended is not None and _length(ended) > _MAX_RESULT_LENGTH:
            ended = None
        has_started = status == "PROCESSING"
        job_topic = (progress_topic if has_started else topic)(tenant_id, job_id)
        await self.cache.publish(
            job_topic, status_notification(status, run, ended), may_wait=has_started
        )


def _length(ended: Mapping[str, Any]) -> int:
    arguments = (call["function"]["arguments"] for call in ended.get("tool_calls") or ())
    return sum(map(len, (ended["result"], ended.get("reasoning") or "", *arguments)))
