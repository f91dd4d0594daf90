"""SQL read queries for channels."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import exists, func, select, text

from commerce_agent.application.ports.conversations.message_store import THROUGH_API
from commerce_agent.application.queries.channel_queries import ChannelRow, ChannelTraffic, OwnChat
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.channels.errors import ChannelNotFound
from commerce_agent.domain.services.inbound.auto_replies import MAX_DELAY_WITH_MODE
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.tables import messages
from shared.channels.events import BROADCAST_LIST
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.mapping import from_row
from shared.persistence.tables import channels

_MAX_SEARCHED_MESSAGES = 1000

_TRAFFIC = text(
    """
    SELECT EXISTS (SELECT FROM messages WHERE tenant_id = :tenant AND channel_id = :channel
                   AND direction = 'in') AS has_received,
           EXISTS (SELECT FROM conversations c
                   JOIN sends s ON s.tenant_id = c.tenant_id AND s.conversation_id = c.id
                   WHERE c.tenant_id = :tenant AND c.channel_id = :channel AND s.ack >= 2)
               AS has_delivered
    """
)
_OWN_CHATS = text(
    """
    SELECT DISTINCT a.customer_id, n.phone FROM (
        SELECT id, phone, substr(phone, 2) || '@c.us' AS own_address FROM channels
        WHERE tenant_id = :tenant OFFSET 0) n
    JOIN customer_aliases a ON a.tenant_id = :tenant AND a.address = n.own_address
    JOIN conversations c
      ON c.tenant_id = :tenant AND c.channel_id = n.id AND c.customer_id = a.customer_id
    ORDER BY n.phone
    """
)


class SqlChannelQueries(SqlQueries):
    """SQL implementation of `ChannelQueries`. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelRow:
        query = select(channels).filter_by(tenant_id=tenant_id, id=channel_id)
        return _to_row(await self._get_row(tenant_id, query, ChannelNotFound))

    async def traffic(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelTraffic:
        row = (await self._run(tenant_id, _TRAFFIC, channel=channel_id)).one()
        return ChannelTraffic(has_received=row.has_received, has_delivered=row.has_delivered)

    async def own_chats(self, tenant_id: TenantId) -> Sequence[OwnChat]:
        rows = await self._execute(tenant_id, _OWN_CHATS, {"tenant": tenant_id})
        return [OwnChat(customer_id=row.customer_id, phone=row.phone) for row in rows]

    async def likely_auto_replies(
        self, tenant_id: TenantId, channel_id: ChannelId
    ) -> Sequence[str]:
        own = (
            select(messages)
            .filter_by(tenant_id=tenant_id, channel_id=channel_id, direction="out")
            .order_by(messages.c.sent_at.desc())
            .limit(_MAX_SEARCHED_MESSAGES)
            .subquery()
        )
        is_prompt = exists().where(
            messages.c.tenant_id == tenant_id,
            messages.c.conversation_id == own.c.conversation_id,
            messages.c.direction == "in",
            messages.c.sent_at.between(own.c.sent_at - MAX_DELAY_WITH_MODE, own.c.sent_at),
        )
        chats = func.count(own.c.conversation_id.distinct())
        query = (
            select(own.c.body)
            .where(own.c.content_type == "text", own.c.body.is_not(None))
            .where(~own.c.content.has_key(THROUGH_API), is_prompt)
            .where(~own.c.content.has_key(BROADCAST_LIST))
            .group_by(own.c.body)
            .having(chats > 1)
            .order_by(chats.desc(), own.c.body)
        )
        return (await self._execute(tenant_id, query)).scalars().all()

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        kind: str | None = None,
    ) -> Page[ChannelRow]:
        query = select(channels).filter_by(tenant_id=tenant_id, deleted_at=None)
        if kind is not None:
            query = query.filter_by(kind=kind)
        page = await self._select_page(tenant_id, query, limit, cursor, id=channels.c.id)
        return page.map(_to_row)


def _to_row(row: Mapping[Any, Any]) -> ChannelRow:
    return from_row(
        ChannelRow,
        row,
        has_api_key=row["api_key_ciphertext"] is not None,
        rotating_secret=row["previous_webhook_secret_ciphertext"] is not None,
    )
