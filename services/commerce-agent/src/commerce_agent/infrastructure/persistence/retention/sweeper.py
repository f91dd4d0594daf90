"""Removal of expired data, shop by shop and in short transactions."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final

import structlog
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from commerce_agent.application.tasks.attachments import removal_task
from commerce_agent.infrastructure.persistence.retention.kinds import KINDS, Removal
from shared.config.settings import RetentionSettings
from shared.kernel.ids import TenantId
from shared.persistence.database import (
    Contended,
    Database,
    SystemRole,
    database_now,
    system_transaction,
)
from shared.persistence.unit_of_work import Transaction

log = structlog.get_logger()

_BATCH_SIZE: Final = 200
_SHOPS: Final = text("SELECT id FROM tenants WHERE deleting_since IS NULL ORDER BY id")
# One process at a time works on a shop. The lock timeout is below PostgreSQL's deadlock timeout,
# so that retention gives way in a conflict.
_BEGIN: Final = text(
    "SELECT pg_try_advisory_xact_lock(hashtextextended(:name, 0)),"
    " set_config('lock_timeout', '300ms', true)"
)


def retention_days(settings: RetentionSettings) -> dict[str, int]:
    """Return the period of each kind in `KINDS` that has one."""
    periods = {kind: getattr(settings, f"retention_{kind}_days") for kind in KINDS}
    return {kind: days for kind, days in periods.items() if days is not None}


@dataclass(frozen=True, slots=True)
class SqlRetention:
    """Counts and removes the data that is older than its kind's number of ``days``."""

    database: Database
    days: Mapping[str, int]
    batch_size: int = field(default=_BATCH_SIZE, kw_only=True)

    async def count_expired(self) -> dict[str, int]:
        """Return how many items of each kind `remove_expired` would remove now."""
        counts = dict.fromkeys(self.days, 0)
        for tenant_id, kind, removal, before in await self._plan():
            query = text(f"SELECT count(*) {_expired_rows(removal)}")
            async with Transaction(self.database, tenant_id) as tx:
                values = {"tenant": tenant_id, "before": before}
                counts[kind] += (await tx.connection.execute(query, values)).scalar_one()
        return counts

    async def remove_expired(self, *, is_stopping: Callable[[], bool] = lambda: False) -> int:
        """Remove all that has expired, and return the number of batches that removed something.

        Shops take turns, one batch each. A shop that another process is working on is left to it,
        and a batch that fails is left for the next run.
        """
        batches, remaining = 0, await self._plan()
        # whole shops: if two processes each skipped single batches, both could skip the same one
        left_to_others: set[TenantId] = set()
        while remaining:
            current, remaining = remaining, []
            for tenant_id, kind, removal, before in current:
                if is_stopping():
                    return batches
                if tenant_id in left_to_others:
                    continue
                try:
                    found = await self._remove_batch(tenant_id, removal, before)
                except (Contended, DBAPIError) as error:
                    name = type(error).__name__
                    log.warning("retention_deferred", tenant=str(tenant_id), kind=kind, error=name)
                    continue
                if found is None:
                    left_to_others.add(tenant_id)
                batches += bool(found)
                if found == self.batch_size:
                    remaining.append((tenant_id, kind, removal, before))
        return batches

    async def _plan(self) -> list[tuple[TenantId, str, Removal, datetime]]:
        if not self.days:
            return []
        async with system_transaction(self.database, SystemRole.OPERATOR) as connection:
            now = await database_now(connection)
            shops = (await connection.scalars(_SHOPS)).all()
        return [
            (TenantId(shop), kind, removal, now - timedelta(days=days))
            for shop in shops
            for kind, days in self.days.items()
            for removal in KINDS[kind]
        ]

    async def _remove_batch(
        self, tenant_id: TenantId, removal: Removal, before: datetime
    ) -> int | None:
        """Return the number of items removed, or ``None`` if another process has the shop."""
        oldest = text(
            f"SELECT r.id {_expired_rows(removal)}"
            f" ORDER BY r.{removal.age} LIMIT :most FOR NO KEY UPDATE OF r SKIP LOCKED"
        )
        values = {"tenant": tenant_id, "before": before, "most": self.batch_size}
        async with Transaction(self.database, tenant_id) as tx:
            if not await tx.connection.scalar(_BEGIN, {"name": f"retention {tenant_id}"}):
                return None
            ids = (await tx.connection.scalars(oldest, values)).all()
            if not ids:
                return 0
            result = await tx.connection.execute(text(removal.remove), values | {"ids": ids})
            if result.returns_rows:
                for path in result.scalars():
                    await tx.enqueue(removal_task(path))
            await tx.commit()
        return len(ids)


def _expired_rows(removal: Removal) -> str:
    return f"FROM {removal.table} r WHERE r.tenant_id = :tenant AND {removal.expired}"
