"""When a callback that was not taken is tried again."""

import random
from datetime import timedelta
from typing import Final

RETRY_DELAYS: Final = (
    timedelta(seconds=5),
    timedelta(minutes=1),
    timedelta(minutes=5),
    timedelta(minutes=30),
    timedelta(hours=2),
    timedelta(hours=5),
    timedelta(hours=8),
    timedelta(hours=8),
)
"""Waits after the first failure, the second, and so on: a day, all together."""
MAX_RETRY_DELAY: Final = timedelta(hours=8)
"""A receiver's Retry-After cannot ask for more than a rung has."""
_SPREAD: Final = 0.1


def retry_delay_after(
    failures: int, *, asked: timedelta | None, rng: random.Random
) -> timedelta | None:
    """How long to wait after so many failures, or ``None`` when they were enough.

    ``asked`` is the receiver's Retry-After. Waits are spread, so that callbacks that failed
    together do not come back together.
    """
    if failures > len(RETRY_DELAYS):
        return None
    wait = RETRY_DELAYS[failures - 1] * rng.uniform(1 - _SPREAD, 1 + _SPREAD)
    return wait if asked is None else max(wait, min(asked, MAX_RETRY_DELAY))


CIRCUIT_BREAKER_THRESHOLD: Final = 5
"""So many calls of an endpoint in a row that were not taken: it is left alone for a while."""
_FIRST_REST: Final = timedelta(minutes=1)
_LONGEST_REST: Final = timedelta(hours=1)
DISABLE_AFTER: Final = timedelta(days=3)
"""An endpoint that took nothing for so long is told nothing more until somebody says so."""


def cooldown_after(failures: int) -> timedelta:
    """How long an endpoint is left alone after so many failures in a row: not at all, then a
    minute, and twice as long with each call that tries it again."""
    if failures < CIRCUIT_BREAKER_THRESHOLD:
        return timedelta(0)
    return min(_FIRST_REST * (1 << min(failures - CIRCUIT_BREAKER_THRESHOLD, 10)), _LONGEST_REST)
