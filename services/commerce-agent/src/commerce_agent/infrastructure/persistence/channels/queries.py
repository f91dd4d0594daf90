"""SQL read queries for channels."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, select, text

from commerce_agent.application.queries.channel_queries import ChannelRow, ChannelTraffic
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.entities.channel import ChannelNotFound
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database
from shared.persistence.mapping import from_row
from shared.persistence.tables import channels
from shared.persistence.unit_of_work import Transaction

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


class SqlChannelQueries:
    """SQL implementation of `ChannelQueries`. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def get(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelRow:
        found = await self._select(tenant_id, channels.c.id == channel_id)
        if not found:
            raise ChannelNotFound
        return found[0]

    async def traffic(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelTraffic:
        async with Transaction(self._database, tenant_id) as tx:
            values = {"tenant": tenant_id, "channel": channel_id}
            row = (await tx.connection.execute(_TRAFFIC, values)).one()
        return ChannelTraffic(has_received=row.has_received, has_delivered=row.has_delivered)

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        kind: str | None = None,
    ) -> Page[ChannelRow]:
        limit = validate_limit(limit)
        which = []
        if cursor is not None:
            which.append(channels.c.id > decode_cursor(cursor, id=UUID)["id"])
        if kind is not None:
            which.append(channels.c.kind == kind)
        rows = await self._select(tenant_id, *which, limit=limit + 1)
        return page_of(rows, limit, lambda row: encode_cursor(id=row.id))

    async def _select(
        self, tenant_id: TenantId, *which: ColumnElement[bool], limit: int | None = None
    ) -> Sequence[ChannelRow]:
        query = (
            select(channels)
            .where(channels.c.tenant_id == tenant_id, *which)
            .order_by(channels.c.id)
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(query)).mappings().all()
        return [_to_row(row) for row in rows]


def _to_row(row: Mapping[Any, Any]) -> ChannelRow:
    return from_row(
        ChannelRow,
        row,
        has_api_key=row["api_key_ciphertext"] is not None,
        rotating_secret=row["previous_webhook_secret_ciphertext"] is not None,
    )
