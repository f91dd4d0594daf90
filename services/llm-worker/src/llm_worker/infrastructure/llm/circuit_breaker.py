"""Circuit breakers that stop calls to a failing provider and probe for its recovery.

State is per process and deliberately not persisted: a restarted worker tries the provider again.
"""

import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Coroutine
from dataclasses import dataclass
from datetime import timedelta
from enum import Enum

import structlog

from llm_worker.infrastructure.llm.errors import (
    ModelCallFailed,
    ModelKeyInvalid,
    ModelNotCalled,
    ModelUnavailable,
    as_platform_error,
)
from llm_worker.infrastructure.llm.telemetry import CIRCUIT_STATE
from shared.kernel.errors import DomainError, Unavailable

Monotonic = Callable[[], float]

log = structlog.get_logger()

_PROBE_RETRY_DELAY = timedelta(seconds=1)
"""The retry delay while another call is probing a half-open circuit."""


class CircuitState(Enum):
    CLOSED = "closed"
    """Calls pass."""
    OPEN = "open"
    """Calls are refused at once."""
    HALF_OPEN = "half_open"
    """One probe call at a time passes, to test whether the provider has recovered."""


class CircuitOpenError(ModelNotCalled):
    code = "model_circuit_open"
    message = "Calls to this model are paused because it has been failing."

    def __init__(
        self,
        name: str,
        *,
        retry_after: timedelta,
        cause: str | None,
        refusal: ModelKeyInvalid | None = None,
    ) -> None:
        super().__init__(refusal.detail if refusal else "", retry_after=retry_after, cause=cause)
        self.refusal = refusal
        """The key or quota error that opened the circuit, which waiting does not fix."""
        self.name = name
        self.cause = cause
        """The code of the error that opened the circuit."""


@dataclass(frozen=True, slots=True)
class CircuitBreakerConfig:
    failure_threshold: int = 5
    """Failures in a row that open the circuit."""
    success_threshold: int = 2
    """Probes in a row that close it."""
    timeout_seconds: float = 60.0
    """Time that the circuit stays open, unless the provider's Retry-After is longer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CircuitStatistics:
    """A snapshot of a breaker for monitoring. Counts are since its creation."""

    name: str
    state: CircuitState
    calls: int
    failures: int
    refused: int
    """Calls rejected by the breaker."""
    opened: int
    cause: str | None
    """The code of the error that opened it, while it is not closed."""
    retry_in: timedelta | None
    """Time until the next probe, while the circuit is open."""


class CircuitBreaker:
    """The circuit breaker of one destination. Not thread-safe.

    `Unavailable` counts as a failure. A rejected key or an exhausted quota opens the circuit at
    once. Any other response, including "bad request", counts as a success. Cancellation, internal
    errors and `DeadlineExceeded` count as neither.
    """

    def __init__(
        self,
        name: str,
        config: CircuitBreakerConfig | None = None,
        *,
        monotonic: Monotonic = time.monotonic,
    ) -> None:
        self.name = name
        self.config = config or CircuitBreakerConfig()
        self._monotonic = monotonic
        self._state = CircuitState.CLOSED
        self._failures = 0
        self._successes = 0
        self._open_until = 0.0
        self._probing = False
        self._cause: str | None = None
        self._key_error: ModelKeyInvalid | None = None
        # incremented on each state change, so that calls started before it are ignored
        self._generation = 0
        self._counts = dict.fromkeys(("calls", "failures", "refused", "opened"), 0)
        self._update_gauge()

    @property
    def state(self) -> CircuitState:
        """The current state. An open circuit whose timeout has passed is half-open."""
        if self._state is CircuitState.OPEN and self._monotonic() >= self._open_until:
            return CircuitState.HALF_OPEN
        return self._state

    def statistics(self) -> CircuitStatistics:
        """Return the current state and counters."""
        state = self.state
        remaining = timedelta(seconds=self._open_until - self._monotonic())
        return CircuitStatistics(
            name=self.name,
            state=state,
            cause=self._cause,
            retry_in=remaining if state is CircuitState.OPEN else None,
            **self._counts,
        )

    def reset(self) -> None:
        """Close the circuit and clear its failures. Calls in flight no longer affect it."""
        self._transition(CircuitState.CLOSED)

    async def call[T](self, coro_factory: Callable[[], Awaitable[T]] | Awaitable[T]) -> T:
        """Await ``coro_factory()``, or the awaitable itself, if the circuit allows a call.

        Raises:
            CircuitOpenError: the circuit rejects the call; retry after ``retry_after``.
        """
        try:
            generation = self._enter()
        except CircuitOpenError:
            self._counts["refused"] += 1
            if isinstance(coro_factory, Coroutine):
                coro_factory.close()  # Python would warn that it was never awaited
            raise
        self._counts["calls"] += 1
        try:
            result = await (coro_factory() if callable(coro_factory) else coro_factory)
        except Exception as error:
            self._record_error(generation, error)
            raise
        except BaseException:
            self._release_probe(generation)
            raise
        self._succeeded(generation)
        return result

    def _enter(self) -> int:
        state = self.state
        if state is CircuitState.OPEN:
            remaining = timedelta(seconds=self._open_until - self._monotonic())
            raise CircuitOpenError(
                self.name, retry_after=remaining, cause=self._cause, refusal=self._key_error
            )
        if state is CircuitState.HALF_OPEN:
            if self._state is CircuitState.OPEN:
                self._transition(CircuitState.HALF_OPEN)
            if self._probing:
                # A key error as the cause would fail jobs, although the key may work again.
                cause = None if self._key_error else self._cause
                raise CircuitOpenError(self.name, retry_after=_PROBE_RETRY_DELAY, cause=cause)
            self._probing = True
        return self._generation

    def _record_error(self, generation: int, error: Exception) -> None:
        classified = as_platform_error(error)
        if isinstance(classified, ModelKeyInvalid):
            self._failed(generation, classified, at_once=True)
        elif isinstance(classified, ModelCallFailed) or _is_inconclusive(classified):
            self._release_probe(generation)
        elif isinstance(classified, Unavailable):
            self._failed(generation, classified)
        else:
            self._succeeded(generation)

    def _failed(self, generation: int, error: DomainError, *, at_once: bool = False) -> None:
        self._counts["failures"] += 1
        if generation != self._generation:
            return
        self._failures += 1
        probe_failed = self._state is CircuitState.HALF_OPEN
        if not (at_once or probe_failed or self._failures >= self.config.failure_threshold):
            return
        wait = self.config.timeout_seconds
        retry_after = getattr(error, "retry_after", None)
        if retry_after is not None:
            wait = max(wait, retry_after.total_seconds())
        self._open_until = self._monotonic() + wait
        self._cause = error.code
        # a copy: the error's traceback holds the request, with its key and prompt
        self._key_error = type(error)(error.detail) if isinstance(error, ModelKeyInvalid) else None
        self._counts["opened"] += 1
        self._transition(CircuitState.OPEN)

    def _succeeded(self, generation: int) -> None:
        if generation != self._generation:
            return
        self._failures = 0
        if self._state is CircuitState.HALF_OPEN:
            self._probing = False
            self._successes += 1
            if self._successes >= self.config.success_threshold:
                self._transition(CircuitState.CLOSED)

    def _release_probe(self, generation: int) -> None:
        """End a call that counts as neither success nor failure."""
        if generation == self._generation:
            self._probing = False

    def _transition(self, state: CircuitState) -> None:
        self._state = state
        self._failures = self._successes = 0
        self._probing = False
        self._generation += 1
        log.info("circuit_changed", circuit=self.name, state=state.value, cause=self._cause)
        if state is CircuitState.CLOSED:
            self._cause = None
        self._update_gauge()

    def _update_gauge(self) -> None:
        CIRCUIT_STATE.labels(circuit=self.name).set(_GAUGE_VALUES[self._state])


def _is_inconclusive(classified: DomainError) -> bool:
    return isinstance(classified, ModelUnavailable) and not classified.blames_provider


_GAUGE_VALUES = {CircuitState.CLOSED: 0, CircuitState.HALF_OPEN: 1, CircuitState.OPEN: 2}


class CircuitBreakerRegistry:
    """A process's breakers by name. LRU eviction removes the breakers of rotated keys."""

    def __init__(
        self,
        config: CircuitBreakerConfig | None = None,
        *,
        capacity: int = 1024,
        monotonic: Monotonic = time.monotonic,
    ) -> None:
        self.config = config or CircuitBreakerConfig()
        """The default configuration for new breakers."""
        self._capacity = capacity
        self._monotonic = monotonic
        self._breakers: OrderedDict[str, CircuitBreaker] = OrderedDict()

    def get_or_create(
        self, name: str, config: CircuitBreakerConfig | None = None
    ) -> CircuitBreaker:
        """Return the named breaker. ``config`` applies only if it has to be created."""
        breaker = self._breakers.get(name)
        if breaker is None:
            breaker = CircuitBreaker(name, config or self.config, monotonic=self._monotonic)
            self._breakers[name] = breaker
            if len(self._breakers) > self._capacity:
                evicted, _ = self._breakers.popitem(last=False)
                CIRCUIT_STATE.remove(evicted)
        self._breakers.move_to_end(name)
        return breaker

    def states(self) -> dict[str, CircuitState]:
        """Return every breaker's current state, for the status page."""
        return {name: breaker.state for name, breaker in self._breakers.items()}

    def statistics(self) -> list[CircuitStatistics]:
        """Return every breaker's statistics, sorted by name."""
        return [breaker.statistics() for _, breaker in sorted(self._breakers.items())]

    def reset_model(self, prefix: str) -> None:
        """Close the breakers of one model and account, given by `LLMConfig.breaker_prefix`."""
        for name, breaker in self._breakers.items():
            if name.startswith(prefix):
                breaker.reset()

    def reset(self, name: str | None = None) -> int:
        """Close the named breaker, or all of them, and return how many were reset."""
        chosen = [b for b in self._breakers.values() if name is None or b.name == name]
        for breaker in chosen:
            breaker.reset()
        return len(chosen)
