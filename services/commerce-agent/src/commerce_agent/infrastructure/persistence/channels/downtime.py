"""Detection of the platform's own downtime, in which no number hears anything.

The agent copies the gateway's latest heartbeat to the row ``heard``. That row therefore grows old
while either of them, or the database, is down.
"""

import asyncio
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Final

from sqlalchemy import select, text

from commerce_agent.application.tasks import repair_task
from shared.channels.hearing_sql import hold_back_sql
from shared.kernel.clock import Clock, utc_now
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.messaging.heartbeats import MAX_SILENCE, WEBHOOKS
from shared.messaging.port import Route
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.tables import channels
from shared.persistence.unit_of_work import Transaction

_DOWN_SINCE: Final = text(
    """
    SELECT platform_now() - (now() - beat_at) FROM heartbeats
    WHERE service = 'heard' AND now() - beat_at >= :silence
    """
).bindparams(silence=MAX_SILENCE)
_COPY_BEAT: Final = text(
    """
    INSERT INTO heartbeats SELECT 'heard', beat_at FROM heartbeats WHERE service = :gateway
    ON CONFLICT (service) DO UPDATE SET beat_at = excluded.beat_at
    """
).bindparams(gateway=WEBHOOKS)
_HOLD_BACK: Final = text(hold_back_sql(":since") + " AND tenant_id = :tenant RETURNING id")
_SHOPS: Final = select(channels.c.tenant_id).where(channels.c.active).distinct()


@dataclass(slots=True)
class DowntimeCheck:
    """Holds every number's ``heard_until`` back to the start of a downtime, and has it repaired."""

    database: Database
    now: Clock = utc_now
    """The wall clock, which also counts the time for which a machine was suspended."""
    _checked_at: datetime | None = None
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def hold_numbers_back(self) -> int:
        """Look for a downtime, and return the number of shops that it affects."""
        started = self.now()
        async with system_transaction(self.database, SystemRole.OPERATOR) as connection:
            since = await connection.scalar(_DOWN_SINCE)
        shops = 0 if since is None else await self._hold_back(since)

        # last, so that a check that is interrupted finds the downtime again
        async with system_transaction(self.database, SystemRole.OPERATOR) as connection:
            await connection.execute(_COPY_BEAT)
        self._checked_at = started
        return shops

    def before(self, route: Route) -> Route:
        """Make a route check first, unless the last check is recent.

        After a start or an outage of the database, an overdue task could outrun the periodic check.
        """

        async def handle(claim: Claim) -> None:
            async with self._lock:
                if self._checked_at is None or self.now() - self._checked_at > MAX_SILENCE / 2:
                    await self.hold_numbers_back()
            await route.handle(claim)

        return replace(route, handle=handle)

    async def _hold_back(self, since: datetime) -> int:
        async with system_transaction(self.database, SystemRole.SWEEPER) as connection:
            shops = list(await connection.scalars(_SHOPS))
        for tenant_id in shops:
            async with Transaction(self.database, TenantId(tenant_id)) as tx:
                values = {"tenant": tenant_id, "since": since}
                for channel_id in (await tx.connection.scalars(_HOLD_BACK, values)).all():
                    await tx.enqueue(repair_task(channel_id))
                await tx.commit()
        return len(shops)
