"""SQL storage for channels."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.channels.catch_up import CatchUp
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.channels.errors import ChannelNameTaken, ChannelNotFound
from commerce_agent.domain.entities.channels.session_upkeep import Presence, Restarts, Shutdown
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.base.identity_map import (
    Row,
)
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from shared.channels.capabilities import ChannelKind
from shared.channels.lockouts import Lockout
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import channels


class SqlChannelRepository(OneRowRepository[Channel]):
    """SQL repository for one tenant's channels, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id, _MAPPING)

    async def find(self, channel_id: ChannelId) -> Channel | None:
        return self._identity_map.find(channel_id) or await self._first(channels.c.id == channel_id)

    def track(self, row: Mapping[Any, Any]) -> Channel:
        """Return the channel of a loaded row. Its changes are saved by `flush`."""
        return self._identity_map.load(_to_channel(row))

    async def all(self) -> Sequence[Channel]:
        return await self._all()


def _to_row(channel: Channel) -> Row:
    return to_row(
        channel,
        channels,
        but=("next_send_at", "history_watermark", "restored_at", "gap_repair", "created_at"),
        kind=channel.kind.value,
        state=channel.state.value,
        ai_mode=channel.ai_mode and channel.ai_mode.value,
        lockout=channel.lockout and channel.lockout.value,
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
    previous = row["previous_webhook_secret_ciphertext"]
    api_key = row["api_key_ciphertext"]
    verify_token = row["verify_token_ciphertext"]
    return from_row(
        Channel,
        row,
        kind=ChannelKind(row["kind"]),
        api_key_ciphertext=None if api_key is None else bytes(api_key),
        webhook_secret_ciphertext=bytes(row["webhook_secret_ciphertext"]),
        previous_webhook_secret_ciphertext=None if previous is None else bytes(previous),
        ai_mode=row["ai_mode"] and AiMode(row["ai_mode"]),
        lockout=row["lockout"] and Lockout(row["lockout"]),
        state=ChannelState(row["state"]),
        verify_token_ciphertext=None if verify_token is None else bytes(verify_token),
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


_MAPPING = AggregateMapping(
    table=channels,
    to_row=_to_row,
    from_row=_to_channel,
    missing=ChannelNotFound,
    refusals={"uq_channels_tenant_id_name": ChannelNameTaken},
)
