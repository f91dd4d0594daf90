"""The shops with a webhook endpoint that fails, for the operator. Staff have their own alert."""

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.kernel.ids import TenantId

_GRACE: Final = timedelta(minutes=1)
_FAILING: Final = text("""
    SELECT e.tenant_id, min(e.failing_since) AS since
    FROM webhook_endpoints e JOIN tenants t ON t.id = e.tenant_id AND t.status = 'active'
    WHERE e.failing_since < :before AND (e.active OR e.stopped_because IS NOT NULL)
    GROUP BY e.tenant_id
""")


async def read_endpoint_problems(
    connection: AsyncConnection, now: datetime
) -> list[tuple[TenantId, Problem]]:
    problems = []
    for row in await connection.execute(_FAILING, {"before": now - _GRACE}):
        detail = f"since {row.since:%Y-%m-%d %H:%M %Z}"
        problem = Problem(ProblemKind.WEBHOOK_FAILING, detail=detail, is_for_shops=False)
        problems.append((row.tenant_id, problem))
    return problems
