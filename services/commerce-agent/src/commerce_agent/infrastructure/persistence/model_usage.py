"""The budget and usage of model calls that belong to no turn or job."""

from dataclasses import dataclass
from typing import Final

from sqlalchemy import text, update

from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from llm_worker.infrastructure.persistence.llm_usage import add_usage_sql
from llm_worker.infrastructure.persistence.tables import llm_usage
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_ADD: Final = add_usage_sql(
    "SELECT CAST(:tenant AS uuid) AS tenant_id, CAST(:tokens AS bigint) AS tokens,"
    " CAST(:cost AS bigint) AS cost_nanos, 1 AS calls"
)


@dataclass(frozen=True, slots=True)
class ModelUsage:
    """One shop's usage today. Each call is its own transaction."""

    database: Database
    tenant_id: TenantId

    async def is_over_budget(self, percent: int = 100) -> bool:
        async with Transaction(self.database, self.tenant_id) as tx:
            budget = SqlLLMBudgetRepository(tx.connection, self.tenant_id)
            return (await budget.today()).exhausts(await budget.get(), percent)

    async def add(self, tokens: int, cost_nanos: int) -> None:
        async with Transaction(self.database, self.tenant_id) as tx:
            values = {"tenant": self.tenant_id, "tokens": tokens, "cost": cost_nanos}
            day = await tx.connection.scalar(text(f"{_ADD} RETURNING day"), values)
            await tx.connection.execute(
                update(llm_usage)
                .filter_by(tenant_id=self.tenant_id, day=day)
                .values(
                    other_tokens=llm_usage.c.other_tokens + tokens,
                    other_cost_nanos=llm_usage.c.other_cost_nanos + cost_nanos,
                )
            )
            await tx.commit()
