"""Retry backoff and circuit breaker rules for outbound webhooks."""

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
"""Delays after the first failure, the second, and so on; about one day in total."""
MAX_RETRY_DELAY: Final = timedelta(hours=8)
"""Upper bound on a receiver's Retry-After, equal to the longest scheduled delay."""
_JITTER: Final = 0.1


def retry_delay_after(
    failures: int, *, asked: timedelta | None, rng: random.Random
) -> timedelta | None:
    """Return the delay before the next attempt, or ``None`` if the retries are exhausted.

    ``asked`` is the receiver's Retry-After. Jitter keeps deliveries that failed together from being
    retried together.
    """
    if failures > len(RETRY_DELAYS):
        return None
    wait = RETRY_DELAYS[failures - 1] * rng.uniform(1 - _JITTER, 1 + _JITTER)
    return wait if asked is None else max(wait, min(asked, MAX_RETRY_DELAY))


CIRCUIT_BREAKER_THRESHOLD: Final = 5
"""Consecutive failures after which deliveries to an endpoint pause."""
_MIN_COOLDOWN: Final = timedelta(minutes=1)
_MAX_COOLDOWN: Final = timedelta(hours=1)
DISABLE_AFTER: Final = timedelta(days=3)
"""An endpoint that fails for this long is disabled until it is re-enabled manually."""


def cooldown_after(failures: int) -> timedelta:
    """Return an endpoint's cooldown after consecutive failures.

    It is zero below the threshold, then one minute, doubling with each failure up to an hour.
    """
    if failures < CIRCUIT_BREAKER_THRESHOLD:
        return timedelta(0)
    return min(_MIN_COOLDOWN * (1 << min(failures - CIRCUIT_BREAKER_THRESHOLD, 10)), _MAX_COOLDOWN)
