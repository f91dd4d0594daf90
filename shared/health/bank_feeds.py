"""The shops whose bank feed is failing. The commerce agent decides that, and stores it."""

from typing import Final

from sqlalchemy import select
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.kernel.ids import TenantId
from shared.persistence.tables import bank_feeds, tenants

_FAILING: Final = (
    select(tenants.c.id, bank_feeds.c.problem)
    .join(bank_feeds, bank_feeds.c.tenant_id == tenants.c.id)
    .where(bank_feeds.c.problem.is_not(None), tenants.c.status == "active")
)


async def read_feed_problems(connection: AsyncConnection) -> dict[TenantId, Problem]:
    return {
        shop.id: Problem(ProblemKind(shop.problem)) for shop in await connection.execute(_FAILING)
    }
