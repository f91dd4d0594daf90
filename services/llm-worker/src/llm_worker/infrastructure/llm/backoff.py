"""Retries with exponential backoff, jitter and retry budgets."""

import asyncio
import random
import time
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import timedelta

from llm_worker.infrastructure.llm.errors import ModelNotCalled, ModelUnavailable

Sleep = Callable[[float], Awaitable[None]]
Monotonic = Callable[[], float]

_RANDOM = random.Random()
_RETRY_AFTER_JITTER = 0.5
"""Jitter added to Retry-After, as a fraction of it, so that callers do not retry together."""
_MAX_ACCOUNTS = 1024
_DEFAULT_FLOOR = 3


@dataclass(frozen=True, slots=True)
class BackoffConfig:
    """Capped exponential backoff, in seconds.

    ``jitter_factor`` is the random fraction of a delay. 1.0 is full jitter: anything from zero to
    the whole delay.
    """

    initial_delay: float = 1.0
    max_delay: float = 60.0
    multiplier: float = 2.0
    jitter_factor: float = 1.0

    def delay(self, retry: int, dice: random.Random, retry_after: timedelta | None = None) -> float:
        """Return the seconds to wait before retry number ``retry``, counted from 1.

        ``retry_after`` is the server's Retry-After. It is a lower bound, even above ``max_delay``.
        """
        base = self.initial_delay
        for _ in range(retry - 1):  # a loop, because 2.0 ** 2000 overflows
            base = min(base * self.multiplier, self.max_delay)
        jittered = min(base, self.max_delay) * (1 - self.jitter_factor * dice.random())
        if retry_after is None:
            return jittered
        return max(
            jittered, retry_after.total_seconds() * (1 + _RETRY_AFTER_JITTER * dice.random())
        )


@dataclass(eq=False, kw_only=True)
class RetryBudget:
    """A cap on retries to a provider: 10% of the last minute's first attempts, or ``floor``.

    It keeps retries from multiplying the traffic during an outage.
    """

    share: float = 0.1
    floor: int = _DEFAULT_FLOOR
    window_seconds: float = 60.0
    monotonic: Monotonic = time.monotonic

    def __post_init__(self) -> None:
        self._first_attempts: deque[float] = deque()
        self._retries: deque[float] = deque()

    def first_attempt(self) -> None:
        self._drop_expired()
        self._first_attempts.append(self.monotonic())

    def take(self) -> bool:
        """Spend one retry if there is one left."""
        self._drop_expired()
        if len(self._retries) >= max(self.floor, self.share * len(self._first_attempts)):
            return False
        self._retries.append(self.monotonic())
        return True

    def _drop_expired(self) -> None:
        cutoff = self.monotonic() - self.window_seconds
        for timestamps in (self._first_attempts, self._retries):
            while timestamps and timestamps[0] <= cutoff:
                timestamps.popleft()


class RetryBudgets:
    """A process's retry budgets, one per provider account, shared by the account's models."""

    def __init__(self, *, monotonic: Monotonic = time.monotonic) -> None:
        self._monotonic = monotonic
        self._budgets: dict[str, RetryBudget] = {}

    def of(self, account: str, *, floor: int = _DEFAULT_FLOOR) -> RetryBudget:
        budget = self._budgets.get(account)
        if budget is None:
            if len(self._budgets) >= _MAX_ACCOUNTS:  # drops the entries of rotated keys
                self._budgets.clear()
            budget = self._budgets[account] = RetryBudget(floor=floor, monotonic=self._monotonic)
        return budget


async def retry_with_backoff[T](
    coro_factory: Callable[[], Awaitable[T]],
    max_retries: int = 3,
    backoff_config: BackoffConfig | None = None,
    retryable_exceptions: tuple[type[BaseException], ...] | None = None,
    *,
    deadline: timedelta | None = None,
    budget: RetryBudget | None = None,
    max_retry_after: timedelta = timedelta.max,
    sleep: Sleep = asyncio.sleep,
    dice: random.Random = _RANDOM,
    monotonic: Monotonic = time.monotonic,
) -> T:
    """Await ``coro_factory()`` until it succeeds, with at most ``max_retries`` retries.

    Only ``retryable_exceptions`` (default `ModelUnavailable`) are retried, and never
    `ModelNotCalled`. Retrying stops if the wait would pass ``deadline``, ``budget`` is exhausted,
    or the Retry-After delays would total more than ``max_retry_after``. The last error is then
    raised unchanged.
    """
    config = backoff_config or BackoffConfig()
    retryable = retryable_exceptions or (ModelUnavailable,)
    end = None if deadline is None else monotonic() + deadline.total_seconds()
    if budget is not None:
        budget.first_attempt()
    retry = 0
    while True:
        try:
            return await coro_factory()
        except retryable as error:
            retry += 1
            if isinstance(error, ModelNotCalled) or retry > max_retries:
                raise
            retry_after = getattr(error, "retry_after", None)
            if retry_after is not None:
                if retry_after > max_retry_after:
                    raise
                max_retry_after -= retry_after
            wait = config.delay(retry, dice, retry_after)
            if end is not None and monotonic() + wait >= end:
                raise
            if budget is not None and not budget.take():
                raise
        await sleep(wait)
