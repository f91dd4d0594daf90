"""SQL storage for channels."""

from collections.abc import Mapping, Sequence
from typing import Any

from commerce_agent.domain.entities.channels.catch_up import CatchUp
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.errors import ChannelNameTaken, ChannelNotFound
from commerce_agent.domain.entities.channels.session_upkeep import Presence, Restarts, Shutdown
from commerce_agent.infrastructure.persistence.base.identity_map import (
    Row,
)
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import channels


def _to_row(channel: Channel) -> Row:
    return to_row(
        channel,
        channels,
        but=("next_send_at", "history_watermark", "restored_at", "gap_repair", "created_at"),
        restarts=channel.restarts.count,
        restarted_at=channel.restarts.last_at,
        presence_due_at=channel.presence.due_at,
        presence_tried_since=channel.presence.tried_since,
        online_since=channel.presence.online_since,
        shut_down_at=channel.shutdown.finished_at,
        shutdown_failing_since=channel.shutdown.failing_since,
        heard_until=channel.catch_up.heard_until,
        reconnected_at=channel.catch_up.reconnected_at,
        history_grew_at=channel.catch_up.history_grew_at,
    )


def _to_channel(row: Mapping[Any, Any]) -> Channel:
    return from_row(
        Channel,
        row,
        restarts=Restarts(count=row["restarts"], last_at=row["restarted_at"]),
        presence=Presence(
            due_at=row["presence_due_at"],
            tried_since=row["presence_tried_since"],
            online_since=row["online_since"],
        ),
        shutdown=Shutdown(
            finished_at=row["shut_down_at"],
            failing_since=row["shutdown_failing_since"],
        ),
        catch_up=from_row(CatchUp, row),
    )


class SqlChannelRepository(OneRowRepository[Channel]):
    """SQL repository for one tenant's channels, inside a transaction."""

    _mapping = AggregateMapping(
        table=channels,
        to_row=_to_row,
        from_row=_to_channel,
        missing=ChannelNotFound,
        refusals={"uq_channels_tenant_id_name": ChannelNameTaken},
    )

    def track(self, row: Mapping[Any, Any]) -> Channel:
        """Return the channel of a loaded row. Its changes are saved by `flush`."""
        return self._identity_map.load(_to_channel(row))

    async def all(self) -> Sequence[Channel]:
        return await self._all()
