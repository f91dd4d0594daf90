"""The workers' heartbeats in PostgreSQL, from which any process can tell a stalled worker.

Replicas share a row, so one live replica is enough. Times are the server's ``now()``: a worker
beats in real time, also when a test moves ``platform_now()``.
"""

import asyncio
from collections.abc import Mapping
from datetime import timedelta
from typing import Final

import structlog
from sqlalchemy import Interval, bindparam, func, select, type_coerce
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.tasks import Queue
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.tables import heartbeats

log = structlog.get_logger()

WORKERS: Final = {
    Queue.CRM_TASKS: "commerce-agent",
    Queue.AI_TASKS: "llm-worker",
    Queue.WA_MESSAGES: "messenger",
}
BEAT_INTERVAL: Final = timedelta(seconds=15)
MAX_SILENCE: Final = timedelta(seconds=90)
"""Long enough for a restart, and short enough to report a stall within two minutes."""
START_GRACE: Final = timedelta(minutes=3)
"""Time for the workers to follow the gateway after a reboot, an upgrade or a restore."""

WEBHOOKS: Final = "webhooks"
"""The row that a gateway renews for as long as it runs."""
WEBHOOK_BEAT_INTERVAL: Final = timedelta(seconds=20)

_GATEWAY: Final = "gateway"
BEAT: Final = (
    insert(heartbeats)
    .values(service=bindparam("service"), beat_at=func.now())
    .on_conflict_do_update(index_elements=["service"], set_={"beat_at": func.now()})
)


async def record_gateway_start(database: Database) -> None:
    """Begin the `START_GRACE`. The gateway's row holds the time of its latest start."""
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        await connection.execute(BEAT, {"service": _GATEWAY})


async def beat_for_webhooks(database: Database) -> None:
    """Renew the row `WEBHOOKS` until cancelled."""
    while True:
        try:
            async with system_transaction(database, SystemRole.OPERATOR) as connection:
                await connection.execute(BEAT, {"service": WEBHOOKS})
        except Exception as error:  # noqa: BLE001 - missing beats count as downtime
            log.warning("heartbeat_not_recorded", error=type(error).__name__)
        await asyncio.sleep(WEBHOOK_BEAT_INTERVAL.total_seconds())


async def read_beat_ages(connection: AsyncConnection) -> dict[str, timedelta]:
    """Return the time since each service's last beat. Needs the operator role."""
    query = select(heartbeats.c.service, type_coerce(func.now() - heartbeats.c.beat_at, Interval))
    return dict((await connection.execute(query)).all())


def stalled_among(ages: Mapping[str, timedelta], *, with_grace: bool = True) -> list[str]:
    """Return the services of which no replica could take work for `MAX_SILENCE`, or ever.

    With ``with_grace``, none counts until `START_GRACE` after a gateway has started.
    """
    if with_grace and ages.get(_GATEWAY, timedelta(0)) < START_GRACE:
        return []
    return [name for name in WORKERS.values() if ages.get(name, MAX_SILENCE) >= MAX_SILENCE]
