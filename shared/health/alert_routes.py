"""The shops in which nobody can be told of an outage.

An alert by WhatsApp does not count, because it leaves through the shop's own number.
"""

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.kernel.ids import TenantId

HAS_ALERT_ROUTE_SQL: Final = """
    EXISTS (
        SELECT FROM memberships m
        LEFT JOIN alert_preferences p ON p.tenant_id = m.tenant_id AND p.member_id = m.id
        WHERE m.tenant_id = t.id AND m.active AND m.role <> 'agent'
          AND 'disconnected' <> ALL(coalesce(p.muted, '{}'))
          AND (:sends_email OR EXISTS (
              SELECT FROM push_subscriptions s
              WHERE s.tenant_id = m.tenant_id AND s.member_id = m.id
                AND (s.error IS NULL OR EXISTS (
                    SELECT FROM service_failures f
                    WHERE f.tenant_id = s.tenant_id AND f.subject_id = s.id
                      AND f.cause <> 'key_refused')))))
"""
"""Whether an owner or admin of the shop ``t`` would hear that its number is disconnected.

A device whose last push failed counts only if that was a temporary failure of its push service.
"""
_WITHOUT_ROUTE: Final = text(
    f"SELECT t.id FROM tenants t WHERE t.id = ANY(:shops) AND NOT {HAS_ALERT_ROUTE_SQL}"  # noqa: S608
)


async def read_route_problems(
    connection: AsyncConnection, shops: Sequence[TenantId], *, sends_email: bool
) -> list[tuple[TenantId, Problem]]:
    rows = await connection.execute(_WITHOUT_ROUTE, {"shops": shops, "sends_email": sends_email})
    return [(shop.id, Problem(ProblemKind.NO_ALERT_ROUTE)) for shop in rows]
