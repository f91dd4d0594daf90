"""What a process has learned of the providers that it calls, and how much it may ask of them."""

from dataclasses import dataclass, field

from llm_worker.infrastructure.llm.backoff import RetryBudgets
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.concurrency_limit import ConcurrencyLimiter


@dataclass(frozen=True, slots=True)
class ResilienceState:
    """One for a process, whatever runs in it: what a conversation finds out about a provider, jobs
    need not find out again."""

    circuits: CircuitBreakerRegistry = field(default_factory=CircuitBreakerRegistry)
    limiter: ConcurrencyLimiter = field(default_factory=ConcurrencyLimiter)
    budgets: RetryBudgets = field(default_factory=RetryBudgets)
