"""The retry policy for failed job runs."""

import random
from dataclasses import dataclass
from datetime import timedelta

from shared.kernel.errors import DomainError, TooMany, Unavailable
from shared.messaging.delays import DELAY_TIERS, delay_tier

FALLBACK_TIME = timedelta(seconds=30)
"""The end of a job's time, which ``fallback_on_error`` does not spend waiting for a retry."""
_BACKOFF_JITTER = 0.5
"""Jitter, as a fraction of the delay, so that jobs that failed together do not retry together."""
_PAUSE_JITTER = 0.2
"""The same for a pause that a provider or a circuit breaker asks for."""
_MIN_REPEATED_PAUSE = timedelta(seconds=5)
"""The shortest pause grows to this, by a second with each run.

Thousands of jobs must not retry every second while one of them probes the provider.
"""
_LAST_RUN = timedelta(seconds=5)
"""The time before the deadline that a retry from the reserve leaves for its run."""
_PERMANENT_CAUSES = frozenset({"model_key_invalid", "model_quota_spent"})
"""Errors that open a circuit breaker and that waiting does not fix."""


@dataclass(frozen=True, slots=True)
class TryAgain:
    delay: timedelta
    """Never shorter than the provider's Retry-After."""
    counted: bool
    """True if this attempt counts towards the job's ``max_retries``."""
    reserve: timedelta = timedelta(0)
    """How much longer the job is tried once its retries are spent.

    An outage often outlasts the requested pause. A job that returns on time spends its retries
    early, and must not fail sooner than one that waited for a whole backoff tier.
    """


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
    run: int = 1,
    reserve: timedelta = timedelta(0),
) -> TryAgain | GiveUp:
    """Decide whether a failed job is retried, and after what delay.

    Only temporary errors are retried, and never a rejected key or an exhausted quota. If no model
    was ``called`` (a circuit is open) or the provider sent Retry-After, the retry is not counted
    and only ``left``, the time until the deadline, limits it. Otherwise each retry uses the next
    backoff tier. ``reserve`` is that of the job's previous `TryAgain`.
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
        min_delay = min(reserve, DELAY_TIERS[-1], left - _LAST_RUN)
        if min_delay <= timedelta(0):
            return GiveUp(error.code, f"{error.detail} (after {retry_count} retries)")
        delay = _with_jitter(min_delay, _PAUSE_JITTER, left, rng)
        return TryAgain(delay, counted=False, reserve=max(reserve - delay, timedelta(0)))

    min_delay = DELAY_TIERS[min(retry_count, len(DELAY_TIERS) - 1)]
    if retry_after is not None:
        min_delay = max(retry_after, min(timedelta(seconds=run), _MIN_REPEATED_PAUSE))
    if min_delay >= left:
        return GiveUp(error.code, f"{error.detail} (the deadline leaves no time for another try)")

    if retry_after is None:
        return TryAgain(_with_jitter(min_delay, _BACKOFF_JITTER, left, rng), counted, reserve)
    delay = _with_jitter(min_delay, _PAUSE_JITTER, left, rng)
    return TryAgain(delay, counted, reserve + _outage_allowed_for(retry_after) - delay)


def time_for_fallback(left: timedelta) -> timedelta:
    """Return the part of a run's time that a model call must leave to the fallback agent."""
    return min(FALLBACK_TIME, left / 4)


def _with_jitter(delay: timedelta, share: float, left: timedelta, rng: random.Random) -> timedelta:
    return delay + min(delay * share, (left - delay) / 2) * rng.random()


def _outage_allowed_for(pause: timedelta) -> timedelta:
    """Return how much outage a requested pause lets a job survive: its tier, with full jitter."""
    return max(pause, delay_tier(pause), _MIN_REPEATED_PAUSE) * (1 + _BACKOFF_JITTER)
