"""Publishing a worker's circuit breaker states, and receiving reset requests."""

from datetime import timedelta

import pytest

from llm_worker.bootstrap import open_models
from llm_worker.infrastructure.cache.breaker_status import BreakerStatusPublisher
from llm_worker.infrastructure.llm.circuit_breaker import (
    CircuitBreakerConfig,
    CircuitBreakerRegistry,
    CircuitState,
)
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from llm_worker.infrastructure.llm.guards import ResilienceState
from shared.breakers import RESETS, SNAPSHOT_TTL, read_snapshots, request_reset
from shared.cache.memory import MemoryCache
from shared.config.settings import LlmSettings
from tests.support.llm.fake_time import FakeTime
from tests.support.waiting import until

SOON = timedelta(seconds=0.2)


async def broken(circuits: CircuitBreakerRegistry, name: str) -> None:
    async def call() -> None:
        raise ModelUnavailable

    with pytest.raises(ModelUnavailable):
        await circuits.get_or_create(name).call(call)


@pytest.fixture
def circuits() -> CircuitBreakerRegistry:
    return CircuitBreakerRegistry(CircuitBreakerConfig(failure_threshold=1))


async def test_snapshot_shows_the_state_of_every_breaker(
    circuits: CircuitBreakerRegistry,
) -> None:
    cache = MemoryCache()
    await broken(circuits, "openai:gpt:ab")
    circuits.get_or_create("anthropic:claude:cd")
    await BreakerStatusPublisher(cache, circuits, "llm-worker").publish()

    (worker,) = await read_snapshots(cache)
    assert worker.worker.startswith("llm-worker@")
    closed, opened = worker.breakers
    assert (closed.name, closed.state, closed.calls) == ("anthropic:claude:cd", "closed", 0)
    assert (opened.name, opened.state) == ("openai:gpt:ab", "open")
    assert (opened.calls, opened.failures, opened.opened) == (1, 1, 1)
    assert opened.cause == "model_unavailable"
    assert opened.retry_in_seconds is not None
    assert 55 < opened.retry_in_seconds <= 60


async def test_snapshot_of_a_stopped_worker_expires(circuits: CircuitBreakerRegistry) -> None:
    time = FakeTime()
    cache = MemoryCache(now=time.monotonic)
    await BreakerStatusPublisher(cache, circuits, "llm-worker").publish()
    assert len(await read_snapshots(cache)) == 1
    await time.sleep(SNAPSHOT_TTL.total_seconds() + 1)
    assert await read_snapshots(cache) == []


async def test_a_breaker_is_reset_when_asked_and_shown_at_once(
    circuits: CircuitBreakerRegistry,
) -> None:
    cache = MemoryCache()
    await broken(circuits, "a")
    await broken(circuits, "b")
    board = BreakerStatusPublisher(cache, circuits, "llm-worker")
    async with board.running():
        await cache.publish(RESETS, b"no request")
        assert await request_reset(cache, "a", timeout=SOON) == {board.worker: 1}
        assert circuits.states() == {"a": CircuitState.CLOSED, "b": CircuitState.OPEN}
        (worker,) = await read_snapshots(cache)
        assert [breaker.state for breaker in worker.breakers] == ["closed", "open"]
        assert await request_reset(cache, "nobody", timeout=SOON) == {board.worker: 0}
        assert await request_reset(cache, None, timeout=SOON) == {board.worker: 2}
        assert set(circuits.states().values()) == {CircuitState.CLOSED}
    assert await request_reset(cache, None, timeout=SOON) == {}


async def test_the_board_is_kept_up_to_date(
    circuits: CircuitBreakerRegistry, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "llm_worker.infrastructure.cache.breaker_status.PUBLISH_INTERVAL", timedelta(seconds=0.01)
    )
    cache = MemoryCache()
    async with BreakerStatusPublisher(cache, circuits, "llm-worker").running():
        await broken(circuits, "a")

        async def published():
            snapshots = await read_snapshots(cache)
            return snapshots and snapshots[0].breakers

        breakers = await until(published)
    assert breakers[0].state == "open"


async def test_a_process_with_several_services_has_its_breakers_once() -> None:
    shared = ResilienceState()
    settings = LlmSettings(circuit_breaker_failure_threshold=2)
    async with (
        open_models(settings, allow_hosts=(), guards=shared) as one,
        open_models(settings, allow_hosts=(), guards=shared) as other,
    ):
        assert one.circuits is other.circuits is shared.circuits
        assert one.caller._registry is other.caller._registry
        assert shared.circuits.get_or_create("a").config.failure_threshold == 2
