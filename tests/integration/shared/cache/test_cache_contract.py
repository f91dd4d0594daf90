"""The contract of the cache port, in memory and on Redis."""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta
from uuid import uuid4

import pytest
import pytest_asyncio
from redis.asyncio import Redis

from shared.cache.memory import MemoryCache
from shared.cache.port import Cache
from shared.cache.redis import RedisCache
from tests.support.servers.fault_proxy import FaultProxy
from tests.support.servers.redis import RedisForTests
from tests.support.waiting import until

MINUTE = timedelta(minutes=1)


@pytest_asyncio.fixture(params=["memory", "redis"], loop_scope="session")
async def cache(
    request: pytest.FixtureRequest, redis_server: RedisForTests
) -> AsyncIterator[Cache]:
    if request.param == "memory":
        yield MemoryCache()
        return
    opened = RedisCache(redis_server.url, prefix=f"test:{uuid4().hex}:")
    yield opened
    await opened.aclose()


async def test_set_get_and_delete(cache: Cache) -> None:
    assert await cache.get("k") is None
    await cache.set("k", b"\x00\xffv", MINUTE)
    assert await cache.get("k") == b"\x00\xffv"
    await cache.set("k", b"w", MINUTE)
    assert await cache.get("k") == b"w"
    await cache.delete("k")
    assert await cache.get("k") is None
    await cache.delete("k")


async def is_gone(cache: Cache, key: str) -> bool:
    return await cache.get(key) is None


async def delivered(cache: Cache, topic: str, message: bytes) -> None:
    """Publish, and wait until the message is no longer on its way."""
    async with cache.subscribe("behind") as behind:
        await cache.publish(topic, message)
        await cache.publish("behind", b"it has passed")
        await anext(behind)


async def test_subscribers_hear_their_topics_from_now_on(cache: Cache) -> None:
    await delivered(cache, "a", b"too early")
    async with cache.subscribe("a", "b") as messages:
        await cache.publish("c", b"not ours")
        await cache.publish("a", b"1")
        await cache.publish("b", b"2")
        assert [await anext(messages), await anext(messages)] == [b"1", b"2"]


async def test_deferrable_messages_keep_their_order_and_arrive_alone_too(cache: Cache) -> None:
    any_bytes = bytes(range(256)) * 300
    async with cache.subscribe("a") as messages:
        await cache.publish("a", b"", may_wait=True)
        await cache.publish("a", any_bytes)
        assert [await anext(messages), await anext(messages)] == [b"", any_bytes]
        await cache.publish("a", b"alone", may_wait=True)
        assert await anext(messages) == b"alone"


async def test_every_subscriber_hears_everything(cache: Cache) -> None:
    async with cache.subscribe("a") as one, cache.subscribe("a") as two:
        await cache.publish("a", b"x")
        assert (await anext(one), await anext(two)) == (b"x", b"x")


async def test_many_listen_and_each_hears_its_own(cache: Cache) -> None:
    async def hear(number: int) -> bytes:
        async with cache.subscribe(f"t{number}") as messages:
            listening.append(number)
            return await anext(messages)

    listening: list[int] = []
    hearing = [asyncio.create_task(hear(number)) for number in range(100)]
    await until(lambda: len(listening) == 100)
    for number in range(100):
        await cache.publish(f"t{number}", f"{number}".encode())
    assert await asyncio.gather(*hearing) == [f"{number}".encode() for number in range(100)]


async def test_resubscribing_to_a_topic_receives_messages_again(cache: Cache) -> None:
    for word in (b"1", b"2", b"3"):
        async with cache.subscribe("a") as messages:
            await cache.publish("a", word)
            assert await anext(messages) == word
        await delivered(cache, "a", b"nobody listens")


async def test_a_subscriber_on_a_slow_connection_misses_nothing(redis_server):
    prefix = f"test:{uuid4().hex}:"
    async with FaultProxy.before(redis_server.url) as proxy:
        slow = RedisCache(proxy.address(redis_server.url), prefix=prefix)
        quick = RedisCache(redis_server.url, prefix=prefix)
        async with slow.subscribe("connected"):
            proxy.delay(0.1)
            async with slow.subscribe("a") as messages:
                await quick.publish("a", b"at once")
                assert await anext(messages) == b"at once"
        await slow.aclose()
        await quick.aclose()


async def test_working_cache_is_healthy(cache: Cache) -> None:
    assert await cache.healthy() is True


async def test_memory_forgets_in_time_and_keeps_to_its_size() -> None:
    time = [0.0]
    cache = MemoryCache(capacity=2, now=lambda: time[0])
    await cache.set("a", b"1", timedelta(seconds=10))
    time[0] = 9.9
    assert await cache.get("a") == b"1"
    time[0] = 10.0
    assert await cache.get("a") is None
    for key in ("b", "c", "d"):
        await cache.set(key, b"1", MINUTE)
    assert [await cache.get(key) for key in ("b", "c", "d")] == [None, b"1", b"1"]


async def test_redis_forgets_in_time(redis_server: RedisForTests) -> None:
    cache = RedisCache(redis_server.url, prefix=f"test:{uuid4().hex}:")
    await cache.set("a", b"1", timedelta(milliseconds=1))
    await until(lambda: is_gone(cache, "a"))
    await cache.aclose()


async def test_without_a_server_nothing_is_found_and_nothing_fails() -> None:
    time = [0.0]
    with RedisForTests(private=True) as server:
        cache = RedisCache(server.url, now=lambda: time[0])
        async with cache.subscribe("t") as messages:
            await cache.set("k", b"v", MINUTE)
            assert await cache.get("k") == b"v"
            server.kill()
            assert await cache.get("k") is None
            await cache.set("k", b"w", MINUTE)
            await cache.delete("k")
            await cache.publish("t", b"lost")
            assert await cache.healthy() is False
            server.start()
            time[0] = 100.0  # the rest after a failure is over
            assert await cache.healthy() is True
            await cache.set("k", b"x", MINUTE)
            assert await cache.get("k") == b"x"
            waiting = asyncio.ensure_future(anext(messages))

            async def is_subscribed_again():
                await cache.publish("t", b"here")
                return waiting.done()

            await until(is_subscribed_again)
            assert waiting.result() == b"here"
        await cache.aclose()


async def test_topics_that_are_always_heard_need_no_subscription() -> None:
    with RedisForTests(private=True) as server:
        cache = RedisCache(server.url, prefix="p:", always="job:*7f")
        async with Redis.from_url(server.url) as asked:
            for _ in range(2):
                async with cache.subscribe("job:1:7f", "job:2:7f") as ours:
                    async with cache.subscribe("job:1:80") as other:
                        assert await asked.pubsub_channels() == [b"p:job:1:80"]
                        for topic in ("job:1:7f", "job:1:80", "job:3:7f", "job:2:7f"):
                            await cache.publish(topic, topic.encode())
                        assert await anext(other) == b"job:1:80"
                        assert [await anext(ours), await anext(ours)] == [b"job:1:7f", b"job:2:7f"]
                    server.kill()
                    server.start()
                    await cache.healthy()
                    again = asyncio.ensure_future(anext(ours))

                    async def is_back(again: asyncio.Future[bytes] = again) -> bool:
                        await cache.publish("job:1:7f", b"here")
                        return again.done()

                    await until(is_back)
                    await cache.publish("job:1:7f", b"last")
                    while await anext(ours) != b"last":  # those that were on their way
                        pass
        await cache.aclose()


async def test_a_failed_server_is_left_alone_for_a_moment() -> None:
    time = [0.0]
    with RedisForTests(private=True) as server:
        cache = RedisCache(server.url, now=lambda: time[0])
        await cache.set("k", b"v", MINUTE)
        server.kill()
        assert await cache.get("k") is None
        server.start()
        await cache.set("k", b"v", MINUTE)
        assert await cache.get("k") is None  # nobody asked
        time[0] = 100.0
        await cache.set("k", b"v", MINUTE)
        assert await cache.get("k") == b"v"
        await cache.aclose()


async def test_keys_are_listed_by_how_they_begin(cache: Cache) -> None:
    assert await cache.entries("a*:") == {}
    for key in ("a*:1", "a*:2", "ab:3", "b"):
        await cache.set(key, key.encode(), MINUTE)
    await cache.set("a*:gone", b"x", timedelta(milliseconds=1))
    await until(lambda: is_gone(cache, "a*:gone"))
    assert await cache.entries("a*:") == {"a*:1": b"a*:1", "a*:2": b"a*:2"}
    assert len(await cache.entries("")) == 4


async def test_closing_flushes_pending_publishes(redis_server: RedisForTests) -> None:
    prefix = f"test:{uuid4().hex}:"
    leaving, staying = (RedisCache(redis_server.url, prefix=prefix) for _ in range(2))
    async with staying.subscribe("t") as received:
        for word in (b"1", b"2"):
            await leaving.publish("t", word)
        await leaving.aclose()
        assert [await anext(received), await anext(received)] == [b"1", b"2"]
    await staying.aclose()


async def test_nobody_waits_for_a_server_to_publish(cache: Cache) -> None:
    with pytest.raises(StopIteration):
        cache.publish("t", b"word").send(None)
