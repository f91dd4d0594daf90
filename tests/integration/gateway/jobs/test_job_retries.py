"""Retrying the failed jobs of a batch or a period over REST."""

import asyncio
from dataclasses import dataclass
from typing import Any

import httpx2
import pytest
import pytest_asyncio

from gateway.application.services import job_retries
from gateway.domain.entities.api_key import Scope
from shared.jobs import STAFF_ASSISTANT_TEMPLATE
from tests.support.gateway.app import Shop, a_key, a_shop, is_problem
from tests.support.gateway.jobs import ASKED, move, submit
from tests.support.servers.postgres import TestDatabase

EVER = {"created_from": "2000-01-01T00:00:00Z"}


@dataclass
class Jobs:
    http: httpx2.AsyncClient
    db: TestDatabase
    shop: Shop
    key: dict[str, str]

    async def batch(self, size: int) -> tuple[dict[str, str], list[str]]:
        body = {"jobs": [ASKED] * size}
        made = (await self.http.post("/v1/jobs/batch", json=body, headers=self.key)).json()
        return {"batch_id": made["batch_id"]}, made["job_ids"]

    async def end_queued(self, status: str) -> None:
        queued = "SELECT id::text FROM jobs WHERE tenant_id = $1 AND status = 'QUEUED'"
        for row in await self.db.fetch(queued, self.shop.id):
            await move(self.db, row["id"], "PROCESSING", status)

    async def post(self, body: Any, headers: dict[str, str] | None = None) -> httpx2.Response:
        return await self.http.post("/v1/jobs/retry", json=body, headers=self.key | (headers or {}))

    async def retry(self, body: Any) -> int:
        answer = await self.post(body)
        assert answer.status_code == 202, answer.text
        return int(answer.json()["retried"])

    async def read(self, what: str, query: Any) -> Any:
        answer = await self.http.get(f"/v1/jobs/{what}", params=query, headers=self.key)
        assert answer.status_code == 200, answer.text
        return answer.json()


@pytest_asyncio.fixture(loop_scope="session")
async def jobs(http: httpx2.AsyncClient, gateway_db: TestDatabase, shop: Shop) -> Jobs:
    return Jobs(http, gateway_db, shop, await a_key(gateway_db, shop))


async def test_a_batch_has_one_result_per_job_after_two_rounds(jobs: Jobs) -> None:
    batch, ids = await jobs.batch(4)
    await jobs.batch(1)
    await move(jobs.db, ids[0], "PROCESSING", "COMPLETED")
    await jobs.http.post(f"/v1/jobs/{ids[1]}/cancel", headers=jobs.key)

    for _ in range(2):
        await jobs.end_queued("FAILED")
        assert await jobs.retry(batch) == 2
    progress = await jobs.read("progress", batch)
    assert progress["counts"] == {"COMPLETED": 1, "CANCELLED": 1, "QUEUED": 2}
    assert (progress["total"], progress["finished"]) == (4, 2)

    await jobs.end_queued("COMPLETED")
    assert await jobs.retry(batch) == 0
    first = await jobs.read("results", {**batch, "limit": 3})
    last = await jobs.read("results", {**batch, "cursor": first["next_cursor"]})
    results = first["data"] + last["data"]
    assert [result["original_job_id"] for result in results] == ids
    assert [result["job"]["result"] for result in results] == ["Baik.", None, "Baik.", "Baik."]


async def test_concurrent_requests_retry_each_job_once(jobs: Jobs) -> None:
    batch, _ = await jobs.batch(5)
    await jobs.end_queued("FAILED")

    retried = await asyncio.gather(*(jobs.retry(body) for body in (batch, EVER) * 3))

    assert sum(retried) == 5
    assert (await jobs.read("progress", EVER))["counts"] == {"QUEUED": 5}


async def test_steps_end_although_the_retries_fail_at_once(
    jobs: Jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(job_retries, "MAX_BATCH_SIZE", 3)
    monkeypatch.setattr(job_retries, "_JOBS_IN_MEMORY", 2)
    body, _ = await jobs.batch(7)

    for expected in ((3, 4), (3, 1), (1, 0), (0, 0)):
        await jobs.end_queued("FAILED")
        step = (await jobs.post(body)).json()
        assert (step["retried"], step["remaining"]) == expected
        body["failed_before"] = step["failed_before"]


async def test_a_repeated_key_gets_the_first_answer(jobs: Jobs) -> None:
    batch, _ = await jobs.batch(1)
    answers = []
    for _ in range(2):
        await jobs.end_queued("FAILED")
        answers.append((await jobs.post(batch, {"idempotency-key": "once"})).json())

    assert answers[0] == answers[1]
    assert (await jobs.read("progress", batch))["counts"] == {"FAILED": 1}


async def test_a_period_and_an_error_code_select_jobs(jobs: Jobs) -> None:
    _, inside, after = [await submit(jobs.http, jobs.key) for _ in range(3)]
    period = {"created_from": inside["created_at"], "created_before": after["created_at"]}
    await jobs.end_queued("FAILED")

    assert await jobs.retry(period | {"error_code": "model_key_invalid"}) == 0
    assert await jobs.retry(period | {"error_code": "model_refused"}) == 1
    (result,) = (await jobs.read("results", period))["data"]
    assert result["job"]["retry_of"] == inside["job_id"]


async def test_the_newest_of_two_single_retries_counts(jobs: Jobs) -> None:
    _, (job,) = await jobs.batch(1)
    for _ in range(2):
        await jobs.end_queued("FAILED")
        await jobs.http.post(f"/v1/jobs/{job}/retry", headers=jobs.key)

    assert await jobs.retry(EVER) == 0


async def test_the_staff_assistants_jobs_are_left_alone(jobs: Jobs) -> None:
    await submit(jobs.http, jobs.key, template_name=STAFF_ASSISTANT_TEMPLATE)
    await jobs.end_queued("FAILED")

    assert await jobs.retry(EVER) == 0


async def test_a_retried_job_cannot_be_redriven_too(jobs: Jobs) -> None:
    batch, (job,) = await jobs.batch(1)
    await jobs.end_queued("FAILED")
    letter = await jobs.db.fetchval(
        "INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, attempts, code) VALUES"
        " (gen_random_uuid(), $1, 'ai_tasks', 'job.run', $2, '{}', 3, 'attempts_spent')"
        " RETURNING id",
        jobs.shop.id,
        job,
    )

    assert await jobs.retry(batch) == 1

    redrive = f"/v1/crm/tenants/{jobs.shop.id}/dead-letters/{letter}/redrive"
    assert (await jobs.http.post(redrive, headers=jobs.key)).status_code == 409


async def test_refused_requests_and_other_shops_retry_nothing(jobs: Jobs) -> None:
    batch, _ = await jobs.batch(1)
    await jobs.end_queued("FAILED")
    stranger = await a_key(jobs.db, await a_shop(jobs.db))
    reader = await a_key(jobs.db, jobs.shop, Scope.JOBS_READ)

    assert (await jobs.post({})).status_code == 422
    for field in ("created_from", "created_before", "failed_before"):
        is_problem(await jobs.post(batch | {field: "2026-01-01T00:00"}), 422, "invalid_moment")
    is_problem(await jobs.post(batch, reader), 403, "scope_missing")
    is_problem(await jobs.post(batch, stranger), 404, "job_batch_not_found")
    assert (await jobs.post(EVER, stranger)).json()["retried"] == 0
    await jobs.http.put("/v1/llm-budget", json={"tokens_per_day": 0}, headers=jobs.key)
    is_problem(await jobs.post(batch), 429, "llm_budget_spent")

    assert (await jobs.read("progress", batch))["counts"] == {"FAILED": 1}
