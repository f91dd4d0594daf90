"""The repository interface for LLM budgets."""

from datetime import timedelta
from typing import Protocol

from llm_worker.domain.entities.llm_budget import LLMBudget, LLMCap, LLMUsage


class LLMBudgetRepository(Protocol):
    """One tenant's budget. Days follow its time zone and the database clock."""

    async def get(self) -> LLMBudget:
        """Return the limits, which are all ``None`` if the tenant never set any."""
        ...

    async def save(self, budget: LLMBudget) -> None:
        """Replace all limits.

        They apply from the next job on. Jobs that the old limits postponed are checked again.
        """
        ...

    async def today(self) -> LLMUsage: ...

    async def cap(self) -> LLMCap: ...

    async def check(self) -> timedelta:
        """Check that a new job may be accepted, and return how long it may wait for budget.

        The wait is the rest of the day if the policy is ``queue``, and zero otherwise.

        Raises:
            LLMBudgetSpent: a daily limit is reached and the policy is ``refuse``. ``retry_after``
                is the time until the next day.
        """
        ...
