"""Retry delays for tasks, with jitter so that tasks that failed together do not retry together."""

import random
from datetime import timedelta

_INITIAL_DELAY = timedelta(seconds=2)
_MAX_DELAY = timedelta(seconds=60)
_MAX_RETRY_AFTER = timedelta(minutes=10)


def delay_after_error(attempts: int, rng: random.Random) -> timedelta:
    """Return a random delay: up to 2 s at first, times four per attempt, capped at a minute."""
    ceiling: timedelta = min(_MAX_DELAY, _INITIAL_DELAY * 4 ** min(attempts, 8))
    return rng.random() * ceiling


def delay_while_unavailable(
    age: timedelta, retry_after: timedelta | None, rng: random.Random
) -> timedelta:
    """Return a random delay of up to the task's age (2 s to a minute), so no counter is needed.

    A ``retry_after`` is used instead, capped at ten minutes, plus up to a third as jitter.
    """
    if retry_after is not None and retry_after > timedelta(0):
        return min(retry_after, _MAX_RETRY_AFTER) * rng.uniform(1, 1.33)
    return rng.random() * min(_MAX_DELAY, max(_INITIAL_DELAY, age))
