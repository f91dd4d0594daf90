"""The stream of events in SQL.

Ids are made before the commit, so a later id can be seen first. Transactions are numbered too, and
below the oldest one that still runs nothing can appear any more: up to there the stream is read.
"""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import text

from commerce_agent.domain.value_objects.role import Viewer
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from gateway.application.ports.event_stream import StreamCursor, StreamEvent
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_END = text("SELECT CAST(CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS bigint)")
_AFTER = """
    SELECT CAST(CAST(tx AS text) AS bigint) AS tx, id, name, body, occurred_at,
           NOT ({conversation} AND {ticket}) AS hidden
    FROM domain_events
    WHERE tenant_id = :tenant AND (tx, id) > (CAST(CAST(:tx AS text) AS xid8), :id)
      AND tx < pg_snapshot_xmin(pg_current_snapshot())
    ORDER BY domain_events.tx, id LIMIT 200
"""
_SEEN = "SELECT id FROM conversations WHERE tenant_id = :tenant AND id = :conversation AND {seen}"
_CONVERSATION = "CAST(domain_events.body->>'conversation_id' AS uuid)"
_TICKET = """
    (SELECT t.conversation_id FROM tickets t WHERE t.tenant_id = domain_events.tenant_id
     AND t.id = CAST(domain_events.body->>'ticket_id' AS uuid))
"""


class SqlEventStream:
    """Keeps the promises of `EventStream`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def end(self, tenant_id: TenantId) -> StreamCursor:
        async with Transaction(self._database, tenant_id) as tx:
            return StreamCursor((await tx.connection.execute(_END)).scalar_one(), UUID(int=0))

    async def after(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None = None
    ) -> Sequence[StreamEvent]:
        seen = VisibilityFilter.by(viewer)
        conversation = seen.beside("domain_events", _CONVERSATION)
        ticket = seen.beside("domain_events", _TICKET)
        statement = seen.text(_AFTER.format(conversation=conversation, ticket=ticket))
        names = {"tenant": tenant_id, "tx": str(place.tx), "id": place.id}
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(statement, names)).all()
        return [
            StreamEvent(
                place=StreamCursor(row.tx, row.id),
                name=row.name,
                body=row.body,
                occurred_at=row.occurred_at,
                hidden=row.hidden,
            )
            for row in rows
        ]

    async def is_seen(
        self, tenant_id: TenantId, conversation_id: ConversationId, viewer: Viewer | None
    ) -> bool:
        seen = VisibilityFilter.by(viewer)
        if seen is EVERYTHING:
            return True
        names = {"tenant": tenant_id, "conversation": conversation_id}
        async with Transaction(self._database, tenant_id) as tx:
            found = await tx.connection.execute(seen.text(_SEEN.format(seen=seen.condition)), names)
        return found.one_or_none() is not None
