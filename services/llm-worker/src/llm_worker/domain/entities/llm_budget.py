"""A tenant's LLM usage, its own daily budget, and the operator's monthly cap."""

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from shared.kernel.errors import Detail, Forbidden, Invalid, TooMany

_MAX_BIGINT = 2**63 - 1
_MAX_CONCURRENCY = 10_000


class InvalidLLMBudget(Invalid, ValueError):
    code = "invalid_llm_budget"
    message = "A budget limit is out of range."


class LLMBudgetSpent(TooMany):
    code = "llm_budget_spent"
    message = "The daily LLM budget is spent."


class LLMCapReached(Forbidden):
    code = "llm_cap_reached"
    message = "This month's limit for the server's AI models is reached."


class OverBudget(StrEnum):
    """The policy for new jobs once the daily budget is spent. Values are used in the REST API.

    It does not apply to conversations: those are handed over to staff.
    """

    REFUSE = "refuse"
    QUEUE = "queue"
    """The job waits until the next day or until its deadline."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMBudget:
    """A tenant's limits; ``None`` means unlimited. Raises `InvalidLLMBudget`."""

    tokens_per_day: int | None = None
    cost_nanos_per_day: int | None = None
    """Billionths of a US dollar."""
    concurrency: int | None = None
    """Jobs that may run at the same time."""
    over_budget: OverBudget = OverBudget.REFUSE

    def __post_init__(self) -> None:
        _check("tokens_per_day", self.tokens_per_day, 0, _MAX_BIGINT)
        _check("cost_per_day", self.cost_nanos_per_day, 0, _MAX_BIGINT)
        _check("concurrency", self.concurrency, 1, _MAX_CONCURRENCY)


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMUsage:
    """A tenant's usage on one day in its time zone."""

    day: date
    tokens: int
    cost_nanos: int
    calls: int
    ends_at: datetime
    """The end of that day."""

    def exhausts(self, budget: LLMBudget, percent: int = 100) -> bool:
        pairs = ((self.tokens, budget.tokens_per_day), (self.cost_nanos, budget.cost_nanos_per_day))
        return any(limit is not None and used * 100 >= limit * percent for used, limit in pairs)


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMCap:
    """What a tenant may spend, and has spent, on the platform's models in this month."""

    limit_nanos: int | None
    spent_nanos: int


def _check(field: str, value: int | None, minimum: int, maximum: int) -> None:
    if value is not None and not minimum <= value <= maximum:
        raise InvalidLLMBudget(
            Detail(
                "%(field)s must be between %(minimum)s and %(maximum)s",
                field=field,
                minimum=minimum,
                maximum=maximum,
            ),
            field=field,
        )
