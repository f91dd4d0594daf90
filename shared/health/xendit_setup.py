"""The shops whose Xendit account is set up for invoices, and maybe not for payment sessions."""

from datetime import datetime
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.kernel.ids import TenantId

_UNCHECKED: Final = text("""
    SELECT a.tenant_id, a.name
    FROM payment_accounts a JOIN tenants t ON t.id = a.tenant_id
    WHERE t.status = 'active' AND a.is_default AND a.needs_setup
""")


async def read_xendit_setup(
    connection: AsyncConnection, now: datetime
) -> list[tuple[TenantId, Problem]]:
    return [
        (row.tenant_id, Problem(ProblemKind.XENDIT_SETUP, detail=row.name, is_confirmed=True))
        for row in await connection.execute(_UNCHECKED)
    ]
