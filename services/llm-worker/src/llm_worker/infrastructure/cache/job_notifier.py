"""Word about jobs on the cache's topics; `shared.jobs` says what the messages look like."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from shared.cache.port import Cache
from shared.jobs import progress_topic, status_notification, topic
from shared.kernel.ids import TenantId

_LONGEST_RESULT = 20_000
"""Characters: a longer one is read from the row by those who wait for it."""


@dataclass(frozen=True, slots=True)
class CacheJobNotifier:
    """Keeps the promise of `JobNotifier`."""

    cache: Cache

    async def status(
        self,
        tenant_id: TenantId,
        job_id: UUID,
        status: str,
        run: int,
        ended: Mapping[str, Any] | None = None,
    ) -> None:
        if ended is not None and len(ended["result"]) > _LONGEST_RESULT:
            ended = None
        has_begun = status == "PROCESSING"
        where = (progress_topic if has_begun else topic)(tenant_id, job_id)
        await self.cache.publish(where, status_notification(status, run, ended), may_wait=has_begun)
