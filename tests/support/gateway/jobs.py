"""Submitting jobs and configuring models over REST."""

from typing import Any
from uuid import UUID

import httpx2
import pytest_asyncio

from tests.support.gateway.app import Shop, a_key
from tests.support.servers.postgres import TestDatabase

ASKED = {"prompt": "Apa kabar?", "config_name": "offline"}


async def submit(http: httpx2.AsyncClient, key: dict[str, str], **more: Any) -> Any:
    answer = await http.post("/v1/jobs", json=ASKED | more, headers=key)
    assert answer.status_code == 202, answer.text
    return answer.json()


async def move(db: TestDatabase, job_id: str, *statuses: str) -> None:
    """Let the job go this way, as a worker would."""
    for status in statuses:
        await db.execute(
            "UPDATE jobs SET status = $2, run = run + ($2 = 'PROCESSING')::integer,"
            " result = CASE WHEN $2 = 'COMPLETED' THEN 'Baik.' END,"
            " agent_type = CASE WHEN $2 = 'COMPLETED' THEN 'main' END,"
            " error_code = CASE WHEN $2 = 'FAILED' THEN 'model_refused' END,"
            " error = CASE WHEN $2 IN ('FAILED', 'RETRYING') THEN 'The model is away.' END,"
            " next_retry_at = CASE WHEN $2 = 'RETRYING' THEN platform_now() END,"
            " finished_at = CASE WHEN $2 IN ('COMPLETED', 'FAILED') THEN platform_now() END"
            " WHERE id = $1",
            UUID(job_id),
            status,
        )


@pytest_asyncio.fixture(loop_scope="session")
async def key(gateway_db: TestDatabase, shop: Shop) -> dict[str, str]:
    return await a_key(gateway_db, shop)
