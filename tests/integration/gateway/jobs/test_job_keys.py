"""A job's idempotency key is committed with the job, on every route that creates jobs."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

import httpx2
import pytest
import pytest_asyncio

from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.infrastructure.persistence.units_of_work import SqlJobUnitOfWork
from shared.persistence.database import CommitUnclear
from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.gateway.jobs import ASKED, move, submit
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

Post = Callable[..., Awaitable[httpx2.Response]]
Count = Callable[[], Awaitable[Any]]

REPLAYED = "idempotency-replayed"


@pytest_asyncio.fixture(loop_scope="session")
async def headers(gateway_db: TestDatabase, shop: Shop) -> dict[str, str]:
    return await a_key(gateway_db, shop) | {"idempotency-key": "satu"}


@pytest_asyncio.fixture(loop_scope="session", params=["job", "batch", "retry"])
async def post(
    request: pytest.FixtureRequest,
    http: httpx2.AsyncClient,
    headers: dict[str, str],
    gateway_db: TestDatabase,
) -> Post:
    """A request that creates one job, always with the same key."""
    if request.param == "job":
        return partial(http.post, "/v1/jobs", json=ASKED, headers=headers)
    if request.param == "batch":
        return partial(http.post, "/v1/jobs/batch", json={"jobs": [ASKED]}, headers=headers)
    failed = await submit(http, headers)
    await move(gateway_db, failed["job_id"], "FAILED")
    return partial(http.post, f"/v1/jobs/{failed['job_id']}/retry", headers=headers)


@pytest.fixture
def queued(gateway_db: TestDatabase, shop: Shop) -> Count:
    query = "SELECT count(*) FROM jobs WHERE tenant_id = $1 AND status = 'QUEUED'"
    return partial(gateway_db.fetchval, query, shop.id)


async def race(*posts: Post) -> list[httpx2.Response]:
    """Send requests that all find their key unused before any of them goes on."""
    barrier = asyncio.Barrier(len(posts))
    record_factory = SqlIdempotencyStore.record_factory

    async def wait_for_the_others(*arguments: Any) -> Any:
        factory = await record_factory(*arguments)
        await barrier.wait()
        return factory

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(SqlIdempotencyStore, "record_factory", wait_for_the_others)
        return await asyncio.gather(*(post() for post in posts))


@pytest.mark.parametrize("is_committed", [True, False])
async def test_a_repeat_after_an_unclear_commit_returns_the_job_or_creates_it(
    post: Post, queued: Count, is_committed: bool
) -> None:
    commit = SqlJobUnitOfWork.commit

    async def lose_the_answer(work: SqlJobUnitOfWork) -> None:
        if is_committed:
            await commit(work)
        raise CommitUnclear

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(SqlJobUnitOfWork, "commit", lose_the_answer)
        is_problem(await post(), 503, "database_unavailable")

    again = await post()
    assert (again.status_code, REPLAYED in again.headers) == (202, is_committed)
    assert await queued() == 1


async def test_concurrent_repeats_get_the_same_response(post: Post, queued: Count) -> None:
    answers = await race(post, post, post)

    assert [answer.status_code for answer in answers] == [202] * 3
    assert sum(REPLAYED in answer.headers for answer in answers) == 2
    assert len({answer.content for answer in answers}) == 1
    for name in ("location", "content-type"):
        assert len({answer.headers[name] for answer in answers}) == 1
    assert await queued() == 1


@pytest.mark.parametrize(
    ("third_key", "third_prompt", "statuses"),
    [
        pytest.param("c", "tiga", [202, 202, 202], id="all valid"),
        pytest.param("c", "", [202, 202, 422], id="one invalid"),
        pytest.param("a", "tiga", [202, 202, 422], id="one key reused"),
    ],
)
async def test_jobs_that_arrive_together_each_keep_their_own_outcome(
    http: httpx2.AsyncClient,
    headers: dict[str, str],
    queued: Count,
    third_key: str,
    third_prompt: str,
    statuses: list[int],
) -> None:
    def post(key: str, prompt: str) -> Post:
        own = headers | {"idempotency-key": key}
        return partial(http.post, "/v1/jobs", json=ASKED | {"prompt": prompt}, headers=own)

    posts = [post("b", "satu"), post("a", "dua"), post(third_key, third_prompt)]
    answers = await race(*posts)

    assert sorted(answer.status_code for answer in answers) == statuses
    for repeat, first in zip(posts, answers, strict=True):
        again = await repeat()
        assert again.status_code == first.status_code
        assert again.json().get("job_id") == first.json().get("job_id")
    assert await queued() == statuses.count(202)


async def test_a_repeat_gets_the_job_while_the_first_request_waits_for_it(
    http: httpx2.AsyncClient, headers: dict[str, str], queued: Count
) -> None:
    first = asyncio.create_task(http.post("/v1/jobs?wait=60", json=ASKED, headers=headers))
    await until(queued)

    job = await submit(http, headers)

    await http.post(f"/v1/jobs/{job['job_id']}/cancel", headers=headers)
    assert (await first).json()["job_id"] == job["job_id"]


async def test_a_refusal_is_replayed_and_keeps_its_key(
    http: httpx2.AsyncClient, headers: dict[str, str]
) -> None:
    post = partial(http.post, "/v1/jobs", headers=headers)
    first = await post(json={"prompt": ""})
    again = await post(json={"prompt": ""})

    assert (again.status_code, again.content) == (422, first.content)
    is_problem(await post(json=ASKED), 422, "idempotency_key_reused")


async def test_a_key_expires_after_a_day(
    post: Post, queued: Count, gateway_db: TestDatabase, shop: Shop
) -> None:
    await post()
    await gateway_db.execute(
        "UPDATE idempotency_keys SET created_at = created_at - interval '25 hours'"
        " WHERE tenant_id = $1",
        shop.id,
    )

    second = await post()

    assert (await post()).json() == second.json()
    assert await queued() == 2


async def test_a_key_that_an_older_release_left_unfinished_creates_no_second_job(
    post: Post, queued: Count, gateway_db: TestDatabase, shop: Shop
) -> None:
    await post()
    await gateway_db.execute(
        "UPDATE idempotency_keys SET status = NULL, body = NULL,"
        " created_at = created_at - interval '2 minutes' WHERE tenant_id = $1",
        shop.id,
    )

    is_problem(await post(), 409, "outcome_unknown")
    assert await queued() == 1
