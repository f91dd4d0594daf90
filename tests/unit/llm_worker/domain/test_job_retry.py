"""The retry decision after a failed run of a job."""

import random
from datetime import timedelta
from itertools import count
from typing import Any
from unittest.mock import ANY

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from llm_worker.domain.services.job_retry import GiveUp, TryAgain, decide_retry
from llm_worker.infrastructure.llm.circuit_breaker import CircuitOpenError
from llm_worker.infrastructure.llm.errors import (
    ContextTooLong,
    ModelKeyInvalid,
    ModelRefused,
    ModelUnavailable,
)
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from llm_worker.infrastructure.llm.timeout import DeadlineExceeded, LLMTimeoutError
from shared.kernel.errors import DomainError, TooMany
from tests.support.llm.fake_time import Dice

HOUR = timedelta(hours=1)


def seconds(number: float) -> timedelta:
    return timedelta(seconds=number)


def decide(error: DomainError, **changes: Any) -> TryAgain | GiveUp:
    values: dict[str, Any] = {
        "called": True,
        "retry_count": 0,
        "max_retries": 3,
        "left": HOUR,
        "rng": Dice(0.0),
    }
    return decide_retry(error, **(values | changes))


@pytest.mark.parametrize(
    ("retry", "delay"), [(0, 1), (1, 5), (2, 30), (3, 120), (4, 300), (9, 300)]
)
def test_delays_climb_the_ladder(retry: int, delay: float) -> None:
    found = decide(ModelUnavailable(), retry_count=retry, max_retries=20)
    assert found == TryAgain(seconds(delay), counted=True)


@pytest.mark.parametrize("error", [ModelUnavailable(), LLMTimeoutError(5)])
def test_retries_end(error: DomainError) -> None:
    found = decide(error, retry_count=3)
    assert found == GiveUp(error.code, f"{error.detail} (after 3 retries)")


@pytest.mark.parametrize(
    "error", [ModelRefused(), ContextTooLong(), ModelKeyInvalid(), InvalidResponse()]
)
def test_permanent_errors_are_not_retried(error: DomainError) -> None:
    assert decide(error) == GiveUp(error.code, error.detail)


@pytest.mark.parametrize("kind", [ModelUnavailable, TooMany])
@pytest.mark.parametrize("told", [1, 5, 7, 120, 121, 600])
def test_a_requested_pause_is_not_rounded_and_counts_no_retry(kind: Any, told: float) -> None:
    found = decide(kind(retry_after=seconds(told)), retry_count=3)
    assert found == TryAgain(seconds(told), counted=False, reserve=ANY)


@pytest.mark.parametrize(("run", "delay"), [(1, 1), (2, 2), (5, 5), (900, 5)])
def test_repeated_short_pauses_grow_to_five_seconds(run: int, delay: float) -> None:
    found = decide(ModelUnavailable(retry_after=seconds(0)), run=run)
    assert found == TryAgain(seconds(delay), counted=False, reserve=ANY)


def test_an_open_circuit_is_waited_for() -> None:
    error = CircuitOpenError("x", retry_after=seconds(60), cause="model_unavailable")
    found = decide(error, called=False, retry_count=3)
    assert found == TryAgain(seconds(60), counted=False, reserve=seconds(120))


@pytest.mark.parametrize("cause", ["model_key_invalid", "model_quota_spent"])
def test_circuit_opened_by_a_bad_key_is_not_waited_for(cause: str) -> None:
    found = decide(CircuitOpenError("x", retry_after=seconds(60), cause=cause), called=False)
    assert isinstance(found, GiveUp)
    assert found.code == cause


def test_no_try_is_planned_beyond_the_deadline() -> None:
    found = decide(ModelUnavailable(retry_after=seconds(120)), left=seconds(120))
    assert isinstance(found, GiveUp)
    assert found.code == "model_unavailable"
    assert "the deadline leaves no time" in found.error


def test_the_deadline_is_named_when_it_has_passed() -> None:
    found = decide(DeadlineExceeded(3, "The model x"), left=seconds(0))
    assert found == GiveUp(
        "job_deadline_exceeded", "The deadline passed. The model x took more than 3 seconds"
    )


def test_jobs_that_failed_together_do_not_come_back_together() -> None:
    rng = random.Random(3)
    for error, job, least, most in (
        (ModelUnavailable(), {}, 1, 1.5),
        (ModelUnavailable(retry_after=seconds(60)), {}, 60, 72),
        (ModelUnavailable(), {"max_retries": 0, "reserve": seconds(10)}, 10, 12),
    ):
        delays = []
        for _ in range(200):
            found = decide(error, rng=rng, **job)
            assert isinstance(found, TryAgain)
            delays.append(found.delay.total_seconds())
        assert min(delays) >= least
        assert max(delays) - min(delays) >= 0.9 * (most - least)
        assert max(delays) <= most


def test_the_spread_does_not_reach_the_deadline() -> None:
    for throw in (0.0, 0.5, 0.999):
        found = decide(
            ModelUnavailable(retry_after=seconds(120)), left=seconds(121), rng=Dice(throw)
        )
        assert isinstance(found, TryAgain)
        assert seconds(120) <= found.delay < seconds(121)


def released_last_run(
    pauses: list[int | None], max_retries: int, throw: float
) -> tuple[float, int]:
    """Return the latest second of a job's last run in 0.5.0, and that run's number.

    Each run fails with the next Retry-After of ``pauses``, and then with none.
    """
    tiers = (1, 5, 30, 120, 300)
    now, retries = 0.0, 0
    for run, pause in enumerate([*pauses, *[None] * (max_retries + 1)], start=1):
        if pause is not None:
            now += 1.5 * next((tier for tier in tiers[1:] if pause <= tier), pause)
        elif retries < max_retries:
            now += tiers[min(retries, 4)] * (1 + throw / 2)
            retries += 1
        else:
            return now, run
    raise AssertionError("the retries never ended")


@settings(deadline=None)
@given(
    pauses=st.lists(st.none() | st.integers(0, 900), max_size=12),
    max_retries=st.integers(0, 20),
    throw=st.floats(0, 0.999),
)
@example(pauses=[7], max_retries=0, throw=0)
@example(pauses=[None, 60, None, 60, None, 60], max_retries=3, throw=0)
def test_a_job_survives_as_long_as_when_pauses_were_rounded_up(
    pauses: list[int | None], max_retries: int, throw: float
) -> None:
    released, released_runs = released_last_run(pauses, max_retries, throw)
    told = iter(pauses[:released_runs])
    now = seconds(0)
    job: dict[str, Any] = {"retry_count": 0, "max_retries": max_retries, "rng": Dice(throw)}

    for run in count(1):
        pause = next(told, None)
        error = ModelUnavailable(retry_after=None if pause is None else seconds(pause))
        found = decide(error, run=run, left=24 * HOUR - now, **job)
        if isinstance(found, GiveUp):
            break
        now += found.delay
        job["retry_count"] += found.counted
        job["reserve"] = found.reserve

    assert released - 0.001 <= now.total_seconds() <= released + 60
    assert run <= released_runs + 1 + released / 300
    assert job["retry_count"] == max_retries


def test_the_reserve_ends_before_the_deadline() -> None:
    found = decide(ModelUnavailable(), max_retries=0, reserve=HOUR, left=seconds(60))
    assert found == TryAgain(seconds(55), counted=False, reserve=ANY)

    found = decide(ModelUnavailable(), max_retries=0, reserve=HOUR, left=seconds(5))
    assert isinstance(found, GiveUp)
