"""The shops that Xendit bills for its legacy API, because their payment links are invoices."""

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.kernel.ids import TenantId

_BILLING_PERIOD: Final = timedelta(days=31)
_BILLED: Final = text("""
    SELECT a.tenant_id, a.name, a.uses_invoices
    FROM payment_accounts a JOIN tenants t ON t.id = a.tenant_id
    WHERE t.status = 'active' AND a.is_production AND a.is_default
      AND (a.uses_invoices OR a.invoice_fallback_at > :since)
""")


async def read_invoice_fees(
    connection: AsyncConnection, now: datetime
) -> list[tuple[TenantId, Problem]]:
    problems = []
    for row in await connection.execute(_BILLED, {"since": now - _BILLING_PERIOD}):
        kind = ProblemKind.XENDIT_INVOICES if row.uses_invoices else ProblemKind.XENDIT_FALLBACK
        problems.append((row.tenant_id, Problem(kind, detail=row.name)))
    return problems
