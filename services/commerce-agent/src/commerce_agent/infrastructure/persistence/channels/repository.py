"""SQL storage for channels."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import insert, select
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.channels.catch_up import CatchUp
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.channels.errors import ChannelNameTaken, ChannelNotFound
from commerce_agent.domain.entities.channels.session_upkeep import Presence, Restarts, Shutdown
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    violated_constraint,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from shared.channels.capabilities import ChannelKind
from shared.channels.lockouts import Lockout
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import channels


class SqlChannelRepository(TenantStore):
    """SQL repository for one tenant's channels, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[Channel] = IdentityMap(_to_row)

    async def get(self, channel_id: ChannelId) -> Channel:
        channel = await self.find(channel_id)
        if channel is None:
            raise ChannelNotFound
        return channel

    async def find(self, channel_id: ChannelId) -> Channel | None:
        known = self._identity_map.find(channel_id)
        if known is not None:
            return known
        query = select(channels).filter_by(tenant_id=self._tenant_id, id=channel_id)
        row = (await self._connection.execute(query)).mappings().one_or_none()
        return None if row is None else self.track(row)

    def track(self, row: Mapping[Any, Any]) -> Channel:
        """Return the channel of a loaded row. Its changes are saved by `flush`."""
        return self._identity_map.load(_to_channel(row))

    async def all(self) -> Sequence[Channel]:
        query = (
            select(channels).where(channels.c.tenant_id == self._tenant_id).order_by(channels.c.id)
        )
        rows = (await self._connection.execute(query)).mappings()
        return [self.track(row) for row in rows]

    def add(self, channel: Channel) -> None:
        self._identity_map.add(channel)

    async def flush(self) -> list[DomainEvent]:
        try:
            for channel in self._identity_map.new():
                await self._connection.execute(
                    insert(channels).values(
                        tenant_id=self._tenant_id,
                        id=channel.id,
                        version=channel.version,
                        **_to_row(channel),
                    )
                )
            for channel, changes, _ in self._identity_map.changed():
                await self._write_changes(channels, channel, changes)
        except IntegrityError as error:
            if violated_constraint(error) == "uq_channels_tenant_id_name":
                raise ChannelNameTaken from error
            raise
        return self._identity_map.settle()


def _to_row(channel: Channel) -> Row:
    return to_row(
        channel,
        channels,
        but=(
            "next_send_at",
            "history_watermark",
            "restored_at",
            "gap_repair",
            "created_at",
            "keeps_session",
        ),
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
