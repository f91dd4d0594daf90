"""SQL storage for broadcasts."""

from uuid import UUID

from sqlalchemy import RowMapping, exists, select, tuple_
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.broadcast import (
    Broadcast,
    BroadcastDraft,
    BroadcastNotFound,
    BroadcastStatus,
    PauseReason,
    WaitReason,
)
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.broadcasts.tables import broadcasts
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_stored

_DRAFT_COLUMNS = (
    "name", "channel_id", "text", "photo_product_id", "template_id", "template_values",
    "per_minute", "daily_limit", "respects_quiet_hours", "poster",
)  # fmt: skip
_PLAIN_COLUMNS = (
    "created_by", "created_at", "waits_until", "starts_at", "started_at", "running_since",
    "ended_at", "next_at",
)  # fmt: skip


class SqlBroadcastRepository(OneRowRepository[Broadcast]):
    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id, _BROADCASTS)

    async def get(self, wanted: UUID) -> Broadcast:
        query = select(broadcasts).filter_by(tenant_id=self._tenant_id, id=wanted)
        found = await self._connection.execute(query.with_for_update(key_share=True))
        row = found.mappings().one_or_none()
        if row is None:
            raise BroadcastNotFound
        return self._identity_map.load(to_broadcast(row))

    async def has_earlier_running(self, broadcast: Broadcast) -> bool:
        earlier = exists().where(
            broadcasts.c.tenant_id == self._tenant_id,
            broadcasts.c.channel_id == broadcast.draft.channel_id,
            broadcasts.c.status == BroadcastStatus.RUNNING.value,
            tuple_(broadcasts.c.running_since, broadcasts.c.id)
            < (broadcast.running_since, broadcast.id),
        )
        return bool(await self._connection.scalar(select(earlier)))


def _to_row(broadcast: Broadcast) -> Row:
    return {
        **{name: getattr(broadcast.draft, name) for name in _DRAFT_COLUMNS},
        **{name: getattr(broadcast, name) for name in _PLAIN_COLUMNS},
        "audience": broadcast.draft.audience,
        "status": broadcast.status.value,
        "pause_reason": broadcast.pause_reason and broadcast.pause_reason.value,
        "wait_reason": broadcast.wait_reason and broadcast.wait_reason.value,
    }


def to_broadcast(row: RowMapping) -> Broadcast:
    audience = from_stored(Audience, row["audience"])
    return Broadcast(
        id=row["id"],
        tenant_id=row["tenant_id"],
        draft=BroadcastDraft(audience=audience, **{name: row[name] for name in _DRAFT_COLUMNS}),
        status=BroadcastStatus(row["status"]),
        pause_reason=row["pause_reason"] and PauseReason(row["pause_reason"]),
        wait_reason=row["wait_reason"] and WaitReason(row["wait_reason"]),
        version=row["version"],
        **{name: row[name] for name in _PLAIN_COLUMNS},
    )


_BROADCASTS = AggregateMapping(
    table=broadcasts, to_row=_to_row, from_row=to_broadcast, missing=BroadcastNotFound
)
