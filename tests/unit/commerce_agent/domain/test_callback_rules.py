import random
from datetime import timedelta

import pytest

from commerce_agent.domain.services.callback_rules import (
    MAX_RETRY_DELAY,
    RETRY_DELAYS,
    retry_delay_after,
)

RNG = random.Random(7)


def test_the_waits_last_about_a_day() -> None:
    assert timedelta(hours=22) < sum(RETRY_DELAYS, timedelta()) < timedelta(hours=26)
    assert list(RETRY_DELAYS) == sorted(RETRY_DELAYS)


@pytest.mark.parametrize("failures", range(1, len(RETRY_DELAYS) + 1))
def test_each_failure_has_its_rung_spread_by_a_tenth(failures: int) -> None:
    waits = {retry_delay_after(failures, asked=None, rng=RNG) for _ in range(100)}
    rung = RETRY_DELAYS[failures - 1]
    assert len(waits) > 50
    assert all(wait is not None and 0.9 * rung <= wait <= 1.1 * rung for wait in waits)


def test_after_the_last_rung_there_is_no_more() -> None:
    assert retry_delay_after(len(RETRY_DELAYS) + 1, asked=timedelta(seconds=1), rng=RNG) is None


def test_retry_after_is_honoured_within_bounds() -> None:
    assert retry_delay_after(1, asked=timedelta(minutes=7), rng=RNG) == timedelta(minutes=7)
    assert retry_delay_after(1, asked=timedelta(days=30), rng=RNG) == MAX_RETRY_DELAY
    asked_less = retry_delay_after(4, asked=timedelta(seconds=1), rng=RNG)
    assert asked_less is not None
    assert asked_less >= 0.9 * RETRY_DELAYS[3]
