"""Jobs that are watched: their states, their text, and what watching leaves behind."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from datetime import timedelta
from functools import partial
from typing import Any
from uuid import UUID

import httpx2
import pytest
import pytest_asyncio

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.services.job_service import JobUnitOfWork
from gateway.application.services.jobs import (
    JobStatusReader,
    JobUpdate,
    JobWatcher,
    StatusUpdate,
    TextDelta,
    TextReset,
    status_event_id,
)
from gateway.bootstrap import build
from gateway.domain.value_objects.job_id import JobId
from gateway.infrastructure.cache.job_cache import JobCache
from gateway.wiring.container import Container
from shared.cache.memory import MemoryCache
from shared.cache.open import open_cache
from shared.cache.port import SubscriptionBuffer
from shared.config.settings import CacheSettings
from shared.jobs import (
    ENDED,
    delta_notification,
    progress_topic,
    reset_notification,
    status_notification,
    topic,
)
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json
from tests.support.gateway.app import Shop, a_key, serving, settings_for
from tests.support.gateway.jobs import ASKED, move, submit
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.redis import RedisForTests
from tests.support.waiting import until

pytestmark = pytest.mark.private_database

LONG = timedelta(minutes=5)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def container(gateway_db: TestDatabase) -> AsyncIterator[Container]:
    async with build(settings_for(gateway_db), asyncio.Event()) as built:
        yield built


@pytest.fixture
def cache(container: Container) -> MemoryCache:
    assert isinstance(container.cache, MemoryCache)
    return container.cache


@pytest_asyncio.fixture(loop_scope="session")
async def job(container: Container, shop: Shop) -> JobStatusDTO:
    async with container.open_jobs(shop.id) as work:
        job = await work.jobs.submit_job(JobDTO(prompt="Halo", stream=True))
        await work.commit()
    return job


@asynccontextmanager
async def watching(
    watch: JobWatcher, shop: Shop, job: JobStatusDTO, *, last_event_id: str | None = None
) -> AsyncIterator[AsyncIterator[JobUpdate]]:
    """The news of a job; they are closed however the block is left, as a disconnect does it."""
    news = watch.stream_updates(shop.id, job, last_event_id=last_event_id, lasting=LONG)
    try:
        yield news
    finally:
        await news.aclose()  # type: ignore[attr-defined] # an async generator


async def next_status(news: AsyncIterator[JobUpdate]) -> tuple[str, int]:
    each = await anext(news)
    assert isinstance(each, StatusUpdate)
    return str(each.job.status), each.job.run


def a_patient(container: Container) -> JobWatcher:
    """It never looks by itself: what it tells it was told by the cache."""
    return JobWatcher(container.job_looks, container.cache, container.stopping, poll=LONG)


async def test_states_and_text_come_in_order_and_the_job_ends_them(
    container: Container,
    cache: MemoryCache,
    shop: Shop,
    job: JobStatusDTO,
    gateway_db: TestDatabase,
) -> None:
    name = topic(shop.id, job.job_id)
    async with watching(a_patient(container), shop, job) as news:
        assert await next_status(news) == ("QUEUED", 0)
        await move(gateway_db, str(job.job_id), "PROCESSING")
        await cache.publish(name, status_notification("PROCESSING", 1))
        assert await next_status(news) == ("PROCESSING", 1)
        await cache.publish(name, reset_notification(1, 1, "local"))
        await cache.publish(name, delta_notification(1, 1, "Ba"))
        await cache.publish(name, delta_notification(1, 1, "ik."))
        assert [await anext(news) for _ in range(3)] == [
            TextReset(1, 1, "local"),
            TextDelta(1, 1, "Ba"),
            TextDelta(1, 1, "ik."),
        ]
        # another run: what the first one still writes is void
        await move(gateway_db, str(job.job_id), "QUEUED", "PROCESSING")
        await cache.publish(name, status_notification("PROCESSING", 2))
        assert await next_status(news) == ("PROCESSING", 2)
        await cache.publish(name, delta_notification(1, 1, "!"))
        await cache.publish(name, reset_notification(2, 1, "local"))
        assert await anext(news) == TextReset(2, 1, "local")
        # a word twice is news once
        await cache.publish(name, status_notification("PROCESSING", 2))
        await move(gateway_db, str(job.job_id), "COMPLETED")
        await cache.publish(name, status_notification("COMPLETED", 2))
        await cache.publish(name, status_notification("COMPLETED", 2))
        last = await anext(news)
        assert isinstance(last, StatusUpdate)
        assert (last.job.status, last.job.result, last.stamp) == (
            "COMPLETED",
            "Baik.",
            "2-COMPLETED",
        )
        with pytest.raises(StopAsyncIteration):
            await anext(news)
    assert not cache._listeners


async def test_reconnecting_client_skips_states_already_seen(
    container: Container,
    shop: Shop,
    job: JobStatusDTO,
    cache: MemoryCache,
    gateway_db: TestDatabase,
) -> None:
    name = topic(shop.id, job.job_id)
    async with watching(
        a_patient(container), shop, job, last_event_id=status_event_id(job)
    ) as news:
        following = asyncio.ensure_future(anext(news))
        await until(lambda: cache._listeners)
        await cache.publish(name, reset_notification(1, 1, "local"))
        assert await following == TextReset(1, 1, "local")
    await move(gateway_db, str(job.job_id), "PROCESSING", "FAILED")
    async with watching(a_patient(container), shop, job, last_event_id="1-FAILED") as news:
        assert await next_status(news) == ("FAILED", 1), "the last word is said to everybody"
        with pytest.raises(StopAsyncIteration):
            await anext(news)


async def test_disconnect_leaves_no_listener_or_task(
    container: Container, cache: MemoryCache, shop: Shop, job: JobStatusDTO
) -> None:
    tasks = asyncio.all_tasks()
    async with watching(container.job_watch, shop, job) as news:
        assert await next_status(news) == ("QUEUED", 0)
        reading = asyncio.ensure_future(anext(news))
        await asyncio.sleep(0)
        assert list(cache._listeners) == [
            each(shop.id, job.job_id) for each in (topic, progress_topic)
        ]
        reading.cancel()
        await asyncio.wait([reading])
    assert not cache._listeners
    assert asyncio.all_tasks() <= tasks


async def test_text_with_a_gap_is_taken_back(
    container: Container, cache: MemoryCache, shop: Shop, job: JobStatusDTO
) -> None:
    """A reader that is slower than the writer by more than the backlog."""
    name = topic(shop.id, job.job_id)
    async with watching(a_patient(container), shop, job) as news:
        await next_status(news)
        following = asyncio.ensure_future(anext(news))
        await asyncio.sleep(0)
        for number in range(1200):
            await cache.publish(name, delta_notification(1, 1, str(number)))
            if number % 100 == 99:
                await asyncio.sleep(0)
        assert await following == TextDelta(1, 1, "0")
        while (each := await anext(news)) != TextReset(1, 1):
            assert isinstance(each, TextDelta)
        await cache.publish(name, delta_notification(1, 1, "the rest"))
        await cache.publish(name, reset_notification(1, 2, "local"))
        assert await anext(news) == TextReset(1, 2)


async def test_subscription_buffer_reports_overflow() -> None:
    subscription = SubscriptionBuffer()
    for number in range(1001):
        assert not subscription.missed
        subscription.put(b"%d" % number)
    assert subscription.missed
    assert await subscription.next(LONG) == b"1"
    async with MemoryCache().subscribe("nothing") as silent:
        assert await silent.next(timedelta(milliseconds=1)) is None


async def test_a_watch_ends_itself_and_with_the_process(
    container: Container, shop: Shop, job: JobStatusDTO
) -> None:
    short = container.job_watch.stream_updates(
        shop.id, job, last_event_id=None, lasting=timedelta(0)
    )
    assert [type(each) async for each in short] == [StatusUpdate]

    stopping = asyncio.Event()
    stopping.set()
    watch = JobWatcher(container.job_looks, container.cache, stopping, poll=LONG)
    async with watching(watch, shop, job) as news:
        assert [type(each) async for each in news] == [StatusUpdate]
    assert (await watch.until_ended(shop.id, job, LONG)).status == "QUEUED"


async def test_concurrent_waiters_share_their_queries(
    container: Container,
    cache: MemoryCache,
    shop: Shop,
    job: JobStatusDTO,
    gateway_db: TestDatabase,
) -> None:
    """The first of them looks, the others together, and so once more when it has ended."""
    opened = []

    def open_jobs(tenant_id: TenantId) -> AbstractAsyncContextManager[JobUnitOfWork]:
        opened.append(tenant_id)
        return container.open_jobs(tenant_id)

    name = topic(shop.id, job.job_id)
    looks = JobStatusReader(open_jobs, partial(JobCache, cache, ttl=LONG))
    watch = JobWatcher(looks, cache, container.stopping, poll=LONG)
    waiting = [asyncio.create_task(watch.until_ended(shop.id, job, LONG)) for _ in range(50)]
    await until(lambda: len(cache._listeners[name]) == 50)
    await move(gateway_db, str(job.job_id), "PROCESSING")
    for word in (status_notification("PROCESSING", 1), delta_notification(1, 1, "Ba")):
        await cache.publish(progress_topic(shop.id, job.job_id), word)
    await move(gateway_db, str(job.job_id), "COMPLETED")
    await cache.publish(name, status_notification("COMPLETED", 1))
    ended = await asyncio.gather(*waiting)
    assert {each.result for each in ended} == {"Baik."}
    assert len(opened) <= 4


async def test_early_subscriber_gets_the_ended_job_without_a_query(
    container: Container, cache: MemoryCache, shop: Shop, gateway_db: TestDatabase
) -> None:
    """The word of the end says what stands in the row, whatever the job has gone through."""

    def open_jobs(tenant_id: TenantId) -> AbstractAsyncContextManager[JobUnitOfWork]:
        raise AssertionError("nobody has to look")

    looks = JobStatusReader(open_jobs, partial(JobCache, cache, ttl=LONG))
    watch = JobWatcher(looks, cache, container.stopping, poll=LONG)
    job_id = JobId.new()
    dto = JobDTO(prompt="Halo", metadata={"a": 1}, job_id=job_id)
    async with watch.subscribe(shop.id, job_id) as subscription:
        job = await container.job_submissions.submit(shop.id, dto)
        assert job.job_id == job_id
        await move(gateway_db, str(job_id), "PROCESSING", "RETRYING", "QUEUED", "PROCESSING")
        await move(gateway_db, str(job_id), "COMPLETED")
        await gateway_db.execute(
            "UPDATE jobs SET tokens_in = 19, tokens_out = 10, cost_nanos = 7, retry_count = 1,"
            ' template_version = 2, moderation = \'{"verdict": "allowed"}\','
            " started_at = platform_now(), finished_at = platform_now(),"
            " updated_at = platform_now() WHERE id = $1",
            job_id,
        )
        [row] = await gateway_db.fetch("SELECT * FROM jobs WHERE id = $1", job_id)
        ended = {name: row[name] for name in ENDED} | {"moderation": {"verdict": "allowed"}}
        word = status_notification("COMPLETED", row["run"], ended)
        await cache.publish(topic(shop.id, job_id), word)
        told = await watch.until_ended(shop.id, job, LONG, subscription)
    assert told == await container.job_looks.get(shop.id, job_id)


async def test_watching_outlives_the_database(
    container: Container, shop: Shop, job: JobStatusDTO, gateway_db: TestDatabase
) -> None:
    """What was accepted is not refused because nobody can look."""
    watch = JobWatcher(
        container.job_looks, container.cache, container.stopping, poll=timedelta(seconds=0.05)
    )
    waiting = asyncio.create_task(watch.until_ended(shop.id, job, LONG))
    await gateway_db.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
        " WHERE datname = current_database() AND usename = 'platform_app'"
    )
    await move(gateway_db, str(job.job_id), "PROCESSING", "COMPLETED")
    assert (await waiting).result == "Baik."


# over the wire


@asynccontextmanager
async def events_of(
    http: httpx2.AsyncClient, job_id: str, headers: dict[str, str]
) -> AsyncIterator[AsyncIterator[tuple[str, str | None, Any]]]:
    """Name, id and data of each event."""
    path = f"/v1/jobs/{job_id}/events"
    async with http.stream("GET", path, headers=headers, timeout=30) as answer:
        assert answer.status_code == 200
        assert answer.headers["content-type"].startswith("text/event-stream")
        assert answer.headers["cache-control"] in ("no-cache", "no-store")

        async def read() -> AsyncIterator[tuple[str, str | None, Any]]:
            event: dict[str, str] = {}
            async for line in answer.aiter_lines():
                if line:
                    name, _, value = line.partition(": ")
                    event[name] = value
                elif "event" in event:
                    yield event["event"], event.get("id"), decode_json(event["data"])
                    event = {}

        yield read()


@pytest.mark.parametrize("shared_cache", [True, False])
async def test_a_job_is_watched_over_http(
    shared_cache: bool, gateway_db: TestDatabase, shop: Shop, redis_server: RedisForTests
) -> None:
    """Without a cache that others share, the poll finds what nobody tells."""
    url = redis_server.url if shared_cache else None
    cache_settings = CacheSettings(redis_url=url)
    settings = settings_for(gateway_db, http_port=free_port()).model_copy(
        update={"cache": cache_settings}
    )
    key = await a_key(gateway_db, shop)
    async with (
        serving(settings) as (http, _),
        open_cache(cache_settings) as cache,
    ):
        job_id = (await submit(http, key, stream=True))["job_id"]
        async with events_of(http, job_id, key) as events:
            name, stamp, told = await anext(events)
            assert (name, stamp, told["status"]) == ("status", "0-QUEUED", "QUEUED")
            await move(gateway_db, job_id, "PROCESSING")
            name, stamp, told = await anext(events)
            assert (name, stamp, told["status"]) == ("status", "1-PROCESSING", "PROCESSING")
            if shared_cache:
                about = progress_topic(shop.id, UUID(job_id))
                await cache.publish(about, reset_notification(1, 1, "local"))
                await cache.publish(about, delta_notification(1, 1, "Baik\nsekali"))
                reset = await anext(events)
                delta = await anext(events)
                assert reset == ("reset", None, {"run": 1, "attempt": 1})
                assert delta == ("delta", None, {"run": 1, "attempt": 1, "text": "Baik\nsekali"})
            await move(gateway_db, job_id, "COMPLETED")
            name, stamp, told = await anext(events)
            assert (name, stamp) == ("status", "1-COMPLETED")
            assert told == (await http.get(f"/v1/jobs/{job_id}", headers=key)).json()
            assert told["result"] == "Baik."
            with pytest.raises(StopAsyncIteration):
                await anext(events)
        async with events_of(http, job_id, key | {"last-event-id": "1-COMPLETED"}) as events:
            assert [stamp async for _, stamp, _ in events] == ["1-COMPLETED"]


async def test_a_repeat_after_a_disconnect_gets_the_job(
    gateway_db: TestDatabase, shop: Shop
) -> None:
    settings = settings_for(gateway_db, http_port=free_port())
    key = await a_key(gateway_db, shop) | {"idempotency-key": "once"}
    async with serving(settings) as (http, _):
        with pytest.raises(httpx2.ReadTimeout):
            await http.post("/v1/jobs?wait=60", json=ASKED, headers=key, timeout=1)

        await until(lambda: gateway_db.fetch("SELECT 1 FROM jobs WHERE tenant_id = $1", shop.id))
        again = await http.post("/v1/jobs", json=ASKED, headers=key)
        assert (again.status_code, again.headers["idempotency-replayed"]) == (202, "true")
    count = await gateway_db.fetchval("SELECT count(*) FROM jobs WHERE tenant_id = $1", shop.id)
    assert count == 1


async def test_a_stop_does_not_wait_for_those_who_wait(
    gateway_db: TestDatabase, shop: Shop
) -> None:
    settings = settings_for(gateway_db, http_port=free_port())
    key = await a_key(gateway_db, shop)
    async with serving(settings) as (http, stop), asyncio.timeout(30):  # less than the wait
        waiting = asyncio.create_task(http.post("/v1/jobs?wait=60", json=ASKED, headers=key))
        await until(lambda: gateway_db.fetch("SELECT 1 FROM jobs WHERE tenant_id = $1", shop.id))
        stop.set()
        assert (await waiting).json()["status"] == "QUEUED"
