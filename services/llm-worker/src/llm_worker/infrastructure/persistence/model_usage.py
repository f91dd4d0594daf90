"""The budget and usage of model calls that belong to no turn or job."""

from dataclasses import dataclass
from typing import Final

from sqlalchemy import text

from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from llm_worker.infrastructure.persistence.llm_usage import IS_CAPPED_SQL, add_usage_sql
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_IS_CAPPED: Final = text(f"SELECT {IS_CAPPED_SQL}")
_ADD: Final = text(
    add_usage_sql(
        """
        SELECT CAST(:tenant AS uuid) AS tenant_id, *, tokens AS other_tokens,
               cost_nanos AS other_cost_nanos, 1 AS calls
        FROM (SELECT CAST(:tokens AS bigint), CAST(:cost AS bigint), CAST(:platform_cost AS bigint),
                     CAST(:unpriced_calls AS bigint)
        ) call (tokens, cost_nanos, platform_cost_nanos, unpriced_calls)
        """,
        *("other_tokens", "other_cost_nanos", "platform_cost_nanos", "unpriced_calls"),
    )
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

    async def is_capped(self) -> bool:
        async with Transaction(self.database, self.tenant_id) as tx:
            return bool(await tx.connection.scalar(_IS_CAPPED, {"tenant": self.tenant_id}))

    async def add_attempts(self, used: RunRecord) -> None:
        if used.attempts:
            await self.add(
                used.tokens,
                used.cost_nanos,
                platform_cost_nanos=used.platform_cost_nanos,
                unpriced_calls=used.unpriced_calls,
            )

    async def add(
        self, tokens: int, cost_nanos: int, *, platform_cost_nanos: int = 0, unpriced_calls: int = 0
    ) -> None:
        values = {
            "tenant": self.tenant_id,
            "tokens": tokens,
            "cost": cost_nanos,
            "platform_cost": platform_cost_nanos,
            "unpriced_calls": unpriced_calls,
        }
        async with Transaction(self.database, self.tenant_id) as tx:
            await tx.connection.execute(_ADD, values)
            await tx.commit()
