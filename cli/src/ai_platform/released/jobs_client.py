"""The method of `JobsClient` with which ``jobs batch`` submitted single jobs."""

from collections.abc import Mapping
from typing import Any

from ai_platform.jobs.client import JobsClient, Json


async def submit_with_retry(self: JobsClient, job: Mapping[str, Any], *, key: str) -> Json:
    """Submit a job, retrying while the server is unavailable or rate limiting."""
    return await self._request_with_retries(
        "POST", "/v1/jobs", json=dict(job), headers={"Idempotency-Key": key}
    )
