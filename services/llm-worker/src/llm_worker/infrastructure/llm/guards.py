"""The circuit breakers, concurrency limits and retry budgets of a process."""

from dataclasses import dataclass, field

from llm_worker.infrastructure.llm.backoff import RetryBudgets
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.concurrency_limit import ConcurrencyLimiter


@dataclass(frozen=True, slots=True)
class ResilienceState:
    """Provider health and limits, shared by conversations and jobs in the same process."""

    circuits: CircuitBreakerRegistry = field(default_factory=CircuitBreakerRegistry)
    limiter: ConcurrencyLimiter = field(default_factory=ConcurrencyLimiter)
    budgets: RetryBudgets = field(default_factory=RetryBudgets)
