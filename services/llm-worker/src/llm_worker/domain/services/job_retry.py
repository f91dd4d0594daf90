"""The retry policy for failed job runs."""

import random
from dataclasses import dataclass
from datetime import timedelta

from shared.kernel.errors import DomainError, TooMany, Unavailable
from shared.messaging.delays import DELAY_TIERS, delay_tier

_JITTER = 0.5
"""Jitter, as a fraction of the delay, so that jobs that failed together do not retry together."""
_MIN_RETRY_AFTER = DELAY_TIERS[1]
"""The minimum delay after a Retry-After.

Shorter delays were already handled within the call. Thousands of jobs must not retry every second
while one of them probes the provider.
"""
_PERMANENT_CAUSES = frozenset({"model_key_invalid", "model_quota_spent"})
"""Errors that open a circuit breaker and that waiting does not fix."""


@dataclass(frozen=True, slots=True)
class TryAgain:
    delay: timedelta
    """At least one backoff tier, and at least the provider's Retry-After."""
    counted: bool
    """True if this attempt counts towards the job's ``max_retries``."""


@dataclass(frozen=True, slots=True)
class GiveUp:
    code: str
    error: str
    """A message for the user."""


def decide_retry(
    error: DomainError,
    *,
    called: bool,
    retry_count: int,
    max_retries: int,
    left: timedelta,
    rng: random.Random,
) -> TryAgain | GiveUp:
    """Decide whether a failed job is retried, and after what delay.

    Only temporary errors are retried, and never a rejected key or an exhausted quota. If no model
    was ``called`` (a circuit is open) or the provider sent Retry-After, the retry is not counted
    and only ``left``, the time until the deadline, limits it. Otherwise each retry uses the next
    backoff tier.
    """
    if not isinstance(error, Unavailable | TooMany):
        return GiveUp(error.code, error.detail)
    cause = error.data.get("cause")
    if cause in _PERMANENT_CAUSES:
        return GiveUp(cause, error.detail)
    if left <= timedelta(0):
        return GiveUp("job_deadline_exceeded", f"The deadline passed. {error.detail}")
    retry_after = error.retry_after
    counted = called and retry_after is None
    if counted and retry_count >= max_retries:
        return GiveUp(error.code, f"{error.detail} (after {retry_count} retries)")
    min_delay = DELAY_TIERS[min(retry_count, len(DELAY_TIERS) - 1)]
    if retry_after is not None:
        min_delay = max(retry_after, delay_tier(retry_after), _MIN_RETRY_AFTER)
    if min_delay >= left:
        return GiveUp(error.code, f"{error.detail} (the deadline leaves no time for another try)")
    return TryAgain(
        min_delay + min(min_delay * _JITTER, (left - min_delay) / 2) * rng.random(), counted
    )
