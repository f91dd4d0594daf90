"""SQL storage for broadcasts."""

from uuid import UUID

from sqlalchemy import RowMapping, exists, select, tuple_

from commerce_agent.domain.entities.broadcast import (
    Broadcast,
    BroadcastDraft,
    BroadcastNotFound,
    BroadcastStatus,
)
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.broadcasts.tables import broadcasts
from shared.persistence.mapping import from_row, from_stored, to_row

_DRAFT_COLUMNS = (
    "name", "channel_id", "text", "photo_product_id", "template_id", "template_values",
    "per_minute", "daily_limit", "respects_quiet_hours", "poster",
)  # fmt: skip


def _to_row(broadcast: Broadcast) -> Row:
    draft = {name: getattr(broadcast.draft, name) for name in _DRAFT_COLUMNS}
    return to_row(broadcast, broadcasts, audience=broadcast.draft.audience, **draft)


def to_broadcast(row: RowMapping) -> Broadcast:
    audience = from_stored(Audience, row["audience"])
    draft = BroadcastDraft(audience=audience, **{name: row[name] for name in _DRAFT_COLUMNS})
    return from_row(Broadcast, row, draft=draft)


class SqlBroadcastRepository(OneRowRepository[Broadcast]):
    _mapping = AggregateMapping(
        table=broadcasts, to_row=_to_row, from_row=to_broadcast, missing=BroadcastNotFound
    )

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
