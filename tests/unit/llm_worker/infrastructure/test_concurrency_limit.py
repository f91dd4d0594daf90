"""Places for calls to one destination: how many, in which order, and for how long one waits."""

import asyncio
from datetime import timedelta

import pytest

from llm_worker.infrastructure.llm.backoff import RetryBudget, retry_with_backoff
from llm_worker.infrastructure.llm.concurrency_limit import (
    BulkCapacity,
    ConcurrencyLimiter,
    ModelAtCapacity,
    SpareCapacity,
)
from tests.support.llm.fake_time import FakeTime

LONG = timedelta(seconds=5)
NO_TIME = timedelta(0)


class Calls:
    """Calls through a limiter that end when they are told to."""

    def __init__(self, limiter: ConcurrencyLimiter) -> None:
        self.limiter = limiter
        self.running: list[str] = []
        self._ends: dict[str, asyncio.Event] = {}

    async def begin(self, name: str, *, to: str = "one") -> asyncio.Task[None]:
        """Call, and go as far as that goes at the moment."""
        self._ends[name] = asyncio.Event()
        task = asyncio.create_task(self._call(name, to))
        await self._settled()
        return task

    async def end(self, name: str) -> None:
        self._ends[name].set()
        await self._settled()

    async def _call(self, name: str, to: str) -> None:
        async with self.limiter.slot(to, within=LONG):
            self.running.append(name)
            await self._ends[name].wait()
            self.running.remove(name)

    async def _settled(self) -> None:
        for _ in range(5):
            await asyncio.sleep(0)


@pytest.fixture
def calls() -> Calls:
    return Calls(ConcurrencyLimiter(2))


async def test_no_more_than_the_limit_are_under_way_and_the_first_come_are_next(
    calls: Calls,
) -> None:
    tasks = [await calls.begin(name) for name in "abcd"]
    assert calls.running == ["a", "b"]
    await calls.end("b")
    assert calls.running == ["a", "c"]
    await calls.end("a")
    assert calls.running == ["c", "d"]
    for name in "cd":
        await calls.end(name)
    await asyncio.gather(*tasks)


async def test_each_destination_has_its_own_places(calls: Calls) -> None:
    tasks = [await calls.begin(name) for name in "abc"]
    tasks.append(await calls.begin("d", to="another"))
    assert calls.running == ["a", "b", "d"]
    for name in "abcd":
        await calls.end(name)
    await asyncio.gather(*tasks)


async def test_cancelled_waiter_gives_its_place_to_the_next(calls: Calls) -> None:
    tasks = {name: await calls.begin(name) for name in "abcd"}
    tasks["c"].cancel()
    await calls.end("a")
    assert calls.running == ["b", "d"]
    for name in "bd":
        await calls.end(name)
    assert [task.cancelled() for task in tasks.values()] == [False, False, True, False]


async def test_a_place_that_is_given_to_a_cancelled_waiter_is_not_lost(calls: Calls) -> None:
    tasks = {name: await calls.begin(name) for name in "abc"}
    calls._ends["a"].set()
    await asyncio.sleep(0)  # a ends and hands its place to c
    tasks["c"].cancel()
    await calls.begin("d")
    assert calls.running == ["b", "d"]
    for name in "bd":
        await calls.end(name)


async def test_a_cancelled_call_frees_its_place(calls: Calls) -> None:
    tasks = {name: await calls.begin(name) for name in "abc"}
    tasks["a"].cancel()
    await calls.begin("d")
    assert calls.running[-1] == "c"
    for name in "bcd":
        await calls.end(name)


async def test_a_call_that_fails_frees_its_place() -> None:
    limiter = ConcurrencyLimiter(1)
    for _ in range(3):
        with pytest.raises(ValueError):
            async with limiter.slot("one", within=NO_TIME):
                raise ValueError


async def test_waiting_too_long_for_a_slot_raises_model_at_capacity(calls: Calls) -> None:
    for name in "ab":
        await calls.begin(name)
    with pytest.raises(ModelAtCapacity) as raised:
        async with calls.limiter.slot("one", within=NO_TIME):
            raise AssertionError("both places are taken")
    assert raised.value.code == "model_at_capacity"
    assert raised.value.retry_after == timedelta(seconds=1)
    assert not raised.value.blames_provider
    await calls.end("a")
    async with calls.limiter.slot("one", within=NO_TIME):
        assert calls.running == ["b"]
    await calls.end("b")


async def test_model_at_capacity_is_not_retried_and_spends_no_budget() -> None:
    time = FakeTime()
    tries = 0
    budget = RetryBudget(floor=1, monotonic=time.monotonic)

    async def full() -> None:
        nonlocal tries
        tries += 1
        raise ModelAtCapacity

    with pytest.raises(ModelAtCapacity):
        await retry_with_backoff(full, budget=budget, sleep=time.sleep, monotonic=time.monotonic)
    assert (tries, time.slept) == (1, [])
    assert budget.take()


async def test_destinations_that_nobody_calls_are_forgotten(calls: Calls) -> None:
    """Keys come and go; a limit that changes holds for whoever calls next."""
    await calls.begin("a")
    await calls.end("a")
    assert calls.limiter._slots == {}
    calls.limiter.limit = 1
    for name in "bc":
        await calls.begin(name)
    assert calls.running == ["b"]
    for name in "bc":
        await calls.end(name)


async def test_background_work_takes_no_slot_and_waits_for_the_live_calls():
    live = ConcurrencyLimiter(1)
    spare = SpareCapacity(live)

    async with spare.slot("one", within=NO_TIME), live.slot("one", within=NO_TIME):
        with pytest.raises(ModelAtCapacity):
            await spare.slot("one", within=NO_TIME).__aenter__()
        async with spare.slot("another", within=NO_TIME):
            assert list(live._slots) == ["one"]


async def test_bulk_calls_leave_half_of_the_places_to_live_ones():
    limiter = ConcurrencyLimiter(4)
    bulk, live = Calls(BulkCapacity(limiter)), Calls(limiter)
    tasks = [await calls.begin(name) for calls in (bulk, live) for name in "abc"]

    assert (bulk.running, live.running) == (["a", "b"], ["a", "b"])
    for task in tasks:
        task.cancel()
    await asyncio.wait(tasks)
