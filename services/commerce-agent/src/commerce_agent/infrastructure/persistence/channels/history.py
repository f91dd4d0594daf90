"""SQL for the recovery of missed messages: the state of the backfill, and the gap of a restore."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import func, select, text, update

from commerce_agent.application.ports.channels import GapRepair
from commerce_agent.application.ports.inbound import GAP_REPAIR, ORIGIN_HEADER
from commerce_agent.application.tasks import MEDIA_TASK
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.customers.erased_addresses import last_erasure
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.channels.webhooks import SOURCES
from shared.kernel.ids import ChannelId, ConversationId, TenantId
from shared.persistence.database import Database
from shared.persistence.tables import channels
from shared.persistence.unit_of_work import Transaction

_UNKNOWN = text(
    """
    SELECT DISTINCT given.native_id FROM unnest(CAST(:ids AS text[])) AS given(native_id)
    WHERE NOT EXISTS (SELECT FROM messages m WHERE m.tenant_id = :tenant
                      AND m.channel_id = :channel AND m.kind = 'message'
                      AND m.direction IN ('in', 'out') AND m.native_id = given.native_id
                      AND (m.content_type <> 'unknown' OR m.direction = 'out'))
      AND NOT EXISTS (SELECT FROM sends s WHERE s.tenant_id = :tenant
                      AND s.channel_id = :channel
                      AND given.native_id IN (s.native_id, s.echoed_id))
    """
)
"""Both directions are named because the index has the direction before the id. A message that was
not decrypted counts as unknown: the history may hold its readable version."""
_IS_PROCESSED = text(
    """
    SELECT NOT EXISTS (SELECT FROM inbox_events WHERE tenant_id = :tenant AND state = 'received'
                       AND (received_at <= :until OR headers ->> :origin = :history)
                       AND source = ANY(:sources))
       AND NOT EXISTS (SELECT FROM messages WHERE tenant_id = :tenant AND channel_id = :channel
                       AND sent_at <= :until AND id = ANY(ARRAY(
                           SELECT CAST(key AS uuid) FROM queue_messages
                           WHERE tenant_id = :tenant AND kind = :download)))
    """
).bindparams(origin=ORIGIN_HEADER, history=GAP_REPAIR, sources=list(SOURCES), download=MEDIA_TASK)
"""Events of all the shop's numbers count, because numbers can share a webhook."""
_LID_ONLY_ADDRESSES = text(
    """
    SELECT a.address FROM customer_aliases a
    LEFT JOIN conversations c
      ON c.tenant_id = a.tenant_id AND c.customer_id = a.customer_id AND c.channel_id = :channel
    WHERE a.tenant_id = :tenant AND a.address LIKE '%@lid'
      AND (c.id IS NOT NULL OR a.customer_id = ANY(ARRAY(
           SELECT id FROM customers WHERE tenant_id = :tenant AND ai_mode = 'private')))
      AND NOT EXISTS (SELECT FROM customer_aliases p WHERE p.tenant_id = a.tenant_id
                      AND p.customer_id = a.customer_id AND p.address LIKE '%@c.us')
    ORDER BY c.last_message_at DESC NULLS LAST LIMIT :limit
    """
)


class SqlChannelHistory(TenantStore):
    """SQL implementation of `ChannelHistory`."""

    async def watermark(self, channel_id: ChannelId) -> datetime | None:
        found: datetime | None = await self._connection.scalar(
            select(channels.c.history_watermark).where(*self._by_id(channel_id))
        )
        return found

    async def move_watermark(self, channel_id: ChannelId, to: datetime) -> None:
        await self._change(
            channel_id, history_watermark=func.greatest(channels.c.history_watermark, to)
        )

    async def set_gap_repair(self, channel_id: ChannelId, state: GapRepair) -> None:
        await self._change(channel_id, gap_repair=state.value)

    async def is_processed(self, channel_id: ChannelId, *, until: datetime) -> bool:
        return bool(await self._scalar(_IS_PROCESSED, channel=channel_id, until=until))

    async def unknown_ids(self, channel_id: ChannelId, native_ids: Sequence[str]) -> set[str]:
        rows = await self._run(_UNKNOWN, channel=channel_id, ids=list(native_ids))
        return set(rows.scalars())

    async def hidden_addresses(self, channel_id: ChannelId, *, limit: int) -> list[str]:
        rows = await self._run(_LID_ONLY_ADDRESSES, channel=channel_id, limit=limit)
        return list(rows.scalars())

    async def erased_at(self, addresses: Sequence[str]) -> datetime | None:
        return await last_erasure(self._connection, self._tenant_id, addresses)

    async def chats_without_earlier(self, channel_id: ChannelId) -> list[ConversationId]:
        query = (
            select(conversations.c.id)
            .filter_by(tenant_id=self._tenant_id, channel_id=channel_id, earlier_requested_at=None)
            .where(conversations.c.last_message_at.is_not(None))
            .order_by(conversations.c.id)
        )
        return list(await self._connection.scalars(query))

    async def _change(self, channel_id: ChannelId, **values: Any) -> None:
        await self._connection.execute(
            update(channels).where(*self._by_id(channel_id)).values(**values)
        )

    def _by_id(self, channel_id: ChannelId) -> tuple[Any, Any]:
        return channels.c.tenant_id == self._tenant_id, channels.c.id == channel_id


_RESERVATION_ENDED = text(
    """
    SELECT EXISTS (
        SELECT FROM orders o JOIN channels c ON c.tenant_id = o.tenant_id
        WHERE o.tenant_id = :tenant AND o.id = :order AND o.expires_at < c.restored_at)
    """
)
# After a restore every payment is checked with its provider. A change from that first check is old.
_MONEY_MOVED = text(
    """
    SELECT EXISTS (
        SELECT FROM payments p JOIN channels c ON c.tenant_id = p.tenant_id
        WHERE p.tenant_id = :tenant AND p.order_id = :order
          AND p.created_at < c.restored_at AND p.status_at > c.restored_at
          AND p.status_at <= (SELECT min(e.created_at) FROM payment_events e
                              WHERE e.tenant_id = p.tenant_id AND e.payment_id = p.id
                                AND e.asked_at > c.restored_at))
    """
)
_QUERIES: Final = {
    NotificationKind.EXPIRED: _RESERVATION_ENDED,
    NotificationKind.CANCELLED: _RESERVATION_ENDED,
    NotificationKind.PAID: _MONEY_MOVED,
    NotificationKind.UNMATCHED: _MONEY_MOVED,
    NotificationKind.REFUNDED: _MONEY_MOVED,
}


@dataclass(frozen=True, slots=True)
class SqlRestoreGap:
    """Implements `RestoreGap`."""

    database: Database

    async def covers(
        self, tenant_id: TenantId, order_id: OrderId, occasion: NotificationKind
    ) -> bool:
        query = _QUERIES.get(occasion)
        if query is None:
            return False
        async with Transaction(self.database, tenant_id) as tx:
            found = await tx.connection.execute(query, {"tenant": tenant_id, "order": order_id})
            return bool(found.scalar_one())
