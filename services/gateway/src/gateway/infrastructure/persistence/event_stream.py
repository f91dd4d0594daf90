"""The domain event stream in PostgreSQL.

Event ids are generated before the commit, so a later id can become visible first. The stream is
therefore ordered by transaction id and read only below the oldest running transaction, where no new
rows can appear.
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
_VISIBLE = (
    "SELECT id FROM conversations WHERE tenant_id = :tenant AND id = :conversation AND {seen}"
)
_CONVERSATION = "CAST(domain_events.body->>'conversation_id' AS uuid)"
_TICKET = """
    (SELECT t.conversation_id FROM tickets t WHERE t.tenant_id = domain_events.tenant_id
     AND t.id = CAST(domain_events.body->>'ticket_id' AS uuid))
"""


class SqlEventStream:
    """Implements `EventStream`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def end(self, tenant_id: TenantId) -> StreamCursor:
        async with Transaction(self._database, tenant_id) as tx:
            return StreamCursor((await tx.connection.execute(_END)).scalar_one(), UUID(int=0))

    async def after(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None = None
    ) -> Sequence[StreamEvent]:
        visibility = VisibilityFilter.by(viewer)
        conversation = visibility.beside("domain_events", _CONVERSATION)
        ticket = visibility.beside("domain_events", _TICKET)
        statement = visibility.text(_AFTER.format(conversation=conversation, ticket=ticket))
        parameters = {"tenant": tenant_id, "tx": str(place.tx), "id": place.id}
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(statement, parameters)).all()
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
        visibility = VisibilityFilter.by(viewer)
        if visibility is EVERYTHING:
            return True
        parameters = {"tenant": tenant_id, "conversation": conversation_id}
        async with Transaction(self._database, tenant_id) as tx:
            found = await tx.connection.execute(
                visibility.text(_VISIBLE.format(seen=visibility.condition)), parameters
            )
        return found.one_or_none() is not None
