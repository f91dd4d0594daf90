"""Budgets in PostgreSQL."""

from datetime import timedelta

from sqlalchemy import delete, select, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from llm_worker.domain.entities.llm_budget import (
    LLMBudget,
    LLMBudgetSpent,
    LLMCap,
    LLMUsage,
    OverBudget,
)
from llm_worker.infrastructure.persistence.llm_usage import (
    BUDGET_SPENT_SQL,
    PLATFORM_CAP_SQL,
    PLATFORM_SPENDING_SQL,
    TENANT_DAY_SQL,
)
from llm_worker.infrastructure.persistence.tables import llm_budgets
from shared.kernel.ids import TenantId
from shared.persistence.driver.prepared import Prepared

_TODAY = text(
    f"""
    SELECT CAST(local.now AS date) AS day, day.ends_at, coalesce(u.tokens, 0) AS tokens,
           coalesce(u.cost_nanos, 0) AS cost_nanos, coalesce(u.calls, 0) AS calls
    FROM tenants t {TENANT_DAY_SQL} WHERE t.id = :tenant
    """  # noqa: S608 - constants
)
BLOCKING_BUDGET_SQL = f"""
    SELECT b.over_budget, day.ends_at - platform_now() AS wait
    FROM llm_budgets b JOIN tenants t ON t.id = b.tenant_id {TENANT_DAY_SQL}
    WHERE b.tenant_id = :tenant AND (b.over_budget = 'queue' OR {BUDGET_SPENT_SQL})
"""  # noqa: S608 - constants
"""Selects the budget of ``:tenant`` if it rejects a new job or extends its deadline."""
_BLOCKING_BUDGET = Prepared(BLOCKING_BUDGET_SQL)
_CAP = text(f"SELECT {PLATFORM_CAP_SQL} AS limit_nanos, {PLATFORM_SPENDING_SQL} AS spent_nanos")
_WAKE_POSTPONED_JOBS = text(
    """
    UPDATE queue_messages q
    SET available_at = platform_now(), published_at = NULL, lease_until = NULL
    FROM jobs j
    WHERE j.tenant_id = :tenant AND j.status = 'QUEUED'
      AND q.tenant_id = j.tenant_id AND q.queue = 'ai_tasks' AND q.kind = 'job.run'
      AND q.key = CAST(j.id AS text) AND q.lease_id IS NULL AND q.available_at > platform_now()
    """
)
"""Makes postponed jobs available at once, so that they are checked against the new limits."""


class SqlLLMBudgetRepository:
    """Implements `LLMBudgetRepository` within one transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def get(self) -> LLMBudget:
        query = select(llm_budgets).where(llm_budgets.c.tenant_id == self._tenant_id)
        row = (await self._connection.execute(query)).one_or_none()
        if row is None:
            return LLMBudget()
        return LLMBudget(
            tokens_per_day=row.tokens_per_day,
            cost_nanos_per_day=row.cost_nanos_per_day,
            concurrency=row.concurrency,
            over_budget=OverBudget(row.over_budget),
        )

    async def save(self, budget: LLMBudget) -> None:
        await self._connection.execute(_WAKE_POSTPONED_JOBS, {"tenant": self._tenant_id})
        if budget == LLMBudget():  # without a row, workers skip the usage check
            of_tenant = llm_budgets.c.tenant_id == self._tenant_id
            await self._connection.execute(delete(llm_budgets).where(of_tenant))
            return
        limits = {
            "tokens_per_day": budget.tokens_per_day,
            "cost_nanos_per_day": budget.cost_nanos_per_day,
            "concurrency": budget.concurrency,
            "over_budget": budget.over_budget.value,
        }
        await self._connection.execute(
            insert(llm_budgets)
            .values(tenant_id=self._tenant_id, **limits)
            .on_conflict_do_update(index_elements=["tenant_id"], set_=limits)
        )

    async def today(self) -> LLMUsage:
        row = (await self._connection.execute(_TODAY, {"tenant": self._tenant_id})).one()
        return LLMUsage(**row._mapping)

    async def cap(self) -> LLMCap:
        row = (await self._connection.execute(_CAP, {"tenant": self._tenant_id})).one()
        return LLMCap(**row._mapping)

    async def check(self) -> timedelta:
        found = await _BLOCKING_BUDGET.fetch(self._connection, {"tenant": self._tenant_id})
        if not found:
            return timedelta(0)
        wait: timedelta = found[0]["wait"]
        if found[0]["over_budget"] == OverBudget.REFUSE:
            raise LLMBudgetSpent(retry_after=wait)
        return wait
