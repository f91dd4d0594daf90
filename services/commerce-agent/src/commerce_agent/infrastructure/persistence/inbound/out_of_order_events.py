"""SQL storage for events that arrive before the message they refer to."""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from sqlalchemy import ARRAY, DateTime, Text, and_, func, literal
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.ports.inbound import OutOfOrderEvent
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import early_events
from shared.kernel.ids import ChannelId
from shared.persistence.locks import lock_names

_TIME = DateTime(timezone=True)


def message_lock_name(channel_id: ChannelId, native_id: str) -> str:
    """Return the name of the lock on a message id."""
    return f"early {channel_id} {native_id}"


class SqlOutOfOrderEventStore(TenantStore):
    """SQL implementation of `OutOfOrderEventStore`."""

    async def lock(self, channel_id: ChannelId, native_id: str) -> None:
        await lock_names(self._connection, message_lock_name(channel_id, native_id))

    async def add(self, channel_id: ChannelId, native_id: str, event: OutOfOrderEvent) -> None:
        statement = insert(early_events).values(
            tenant_id=self._tenant_id,
            channel_id=channel_id,
            native_id=native_id,
            kind=event.kind,
            body={event.chat: dict(event.body)},
        )
        earlier = early_events.c.body
        later = statement.excluded.body
        is_lower_ack = and_(
            early_events.c.kind == "ack",
            earlier[event.chat]["level"].as_integer() > later[event.chat]["level"].as_integer(),
        )
        is_older_edit = and_(
            early_events.c.kind == "edited",
            earlier[event.chat]["at"].astext.cast(_TIME)
            > later[event.chat]["at"].astext.cast(_TIME),
        )
        await self._connection.execute(
            statement.on_conflict_do_update(
                index_elements=["tenant_id", "channel_id", "native_id", "kind"],
                set_={"body": earlier.op("||")(later)},
                where=~func.coalesce(is_lower_ack | is_older_edit, False),
            )
        )

    async def take(self, channel_id: ChannelId, native_id: str) -> list[OutOfOrderEvent]:
        await self.lock(channel_id, native_id)
        rows = await self._connection.execute(
            early_events.delete()
            .where(
                early_events.c.tenant_id == self._tenant_id,
                early_events.c.channel_id == channel_id,
                early_events.c.native_id == native_id,
            )
            .returning(early_events.c.kind, early_events.c.body)
        )
        # an edit that was revoked afterwards stays revoked, whichever is applied first
        return [
            OutOfOrderEvent(kind=row.kind, body=body, chat=chat)
            for row in rows
            for chat, body in row.body.items()
        ]

    async def take_broadcasts(
        self, addresses: Sequence[str], channel_id: ChannelId | None = None
    ) -> list[Mapping[str, Any]]:
        statement = (
            early_events.delete()
            .filter_by(tenant_id=self._tenant_id, kind="broadcast")
            .where(early_events.c.body.has_any(literal(list(addresses), ARRAY(Text))))
        )
        if channel_id is not None:
            statement = statement.filter_by(channel_id=channel_id)
        bodies = await self._connection.scalars(statement.returning(early_events.c.body))
        return [next(iter(by_address.values())) for by_address in bodies]

    async def forget(self, channel_id: ChannelId, *, older_than: timedelta) -> None:
        await self._connection.execute(
            early_events.delete().where(
                early_events.c.tenant_id == self._tenant_id,
                early_events.c.channel_id == channel_id,
                early_events.c.created_at < func.platform_now() - older_than,
            )
        )
