"""SQL storage for daily payment reconciliations."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import Date, bindparam, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from commerce_agent.application.ports.payments.stores import (
    Difference,
    Reconciliation,
)
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from shared.persistence.mapping import from_row, from_stored

_NEXT = text(
    """
    SELECT p.id FROM payments p JOIN tenants t ON t.id = p.tenant_id
    WHERE p.tenant_id = :tenant AND p.status <> 'failed' AND p.account_id IS NOT NULL
      AND p.created_at >= CAST(:day AS date)::timestamp AT TIME ZONE t.timezone
      AND p.created_at < (CAST(:day AS date) + 1)::timestamp AT TIME ZONE t.timezone
      AND p.id > coalesce((SELECT r.last_id FROM reconciliations r
                           WHERE r.tenant_id = :tenant AND r.day = :day),
                          '00000000-0000-0000-0000-000000000000')
    ORDER BY p.id LIMIT 1
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("day", type_=Date))
_RECORD = text(
    """
    INSERT INTO reconciliations AS r (tenant_id, day, checked, differences, last_id)
    VALUES (:tenant, :day, 1, :found, :payment)
    ON CONFLICT (tenant_id, day) DO UPDATE SET checked = r.checked + 1,
        differences = r.differences || excluded.differences, last_id = excluded.last_id
    WHERE r.last_id < excluded.last_id
    """
).bindparams(
    bindparam("tenant", type_=PG_UUID),
    bindparam("day", type_=Date),
    bindparam("payment", type_=PG_UUID),
    bindparam("found", type_=JSONB),
)
_CLOSE = text(
    """
    INSERT INTO reconciliations (tenant_id, day, done_at) VALUES (:tenant, :day, platform_now())
    ON CONFLICT (tenant_id, day) DO UPDATE SET done_at = excluded.done_at
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("day", type_=Date))


class SqlReconciliations(TenantStore):
    """SQL implementation of `ReconciliationStore`."""

    async def next(self, day: date) -> PaymentId | None:
        found = await self._connection.scalar(_NEXT, self._of(day))
        return None if found is None else PaymentId(found)

    async def note(self, day: date, payment_id: PaymentId, difference: Difference | None) -> None:
        found = [] if difference is None else [difference]
        values = self._of(day) | {"payment": payment_id, "found": found}
        await self._connection.execute(_RECORD, values)

    async def close(self, day: date) -> None:
        await self._connection.execute(_CLOSE, self._of(day))

    def _of(self, day: date) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "day": day}


def to_reconciliation(row: Mapping[Any, Any]) -> Reconciliation:
    return from_row(
        Reconciliation, row, differences=from_stored(tuple[Difference, ...], row["differences"])
    )
