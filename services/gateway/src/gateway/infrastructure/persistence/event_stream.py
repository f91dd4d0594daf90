"""The domain event stream in PostgreSQL.

Event ids are generated before the commit, so a later id can become visible first. The stream is
therefore ordered by transaction id and read only below the oldest running transaction, where no new
rows can appear.
"""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import Uuid, literal_column, select, text

from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from gateway.application.ports.event_stream import StreamCursor, StreamEvent
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.mapping import from_row
from shared.persistence.tables import domain_events

_END = text("SELECT CAST(CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS bigint)")
_AFTER = (
    select(
        literal_column("CAST(CAST(tx AS text) AS bigint)").label("tx"),
        *domain_events.c["id", "name", "body", "occurred_at"],
    )
    .where(
        text("tenant_id = :tenant AND (tx, id) > (CAST(CAST(:tx AS text) AS xid8), :id)"),
        text("tx < pg_snapshot_xmin(pg_current_snapshot())"),
    )
    .order_by(domain_events.c.tx, domain_events.c.id)
    .limit(literal_column("200"))
)
_VISIBLE = "SELECT id FROM visible_conversations WHERE tenant_id = :tenant AND id = :conversation"
_CONVERSATION = domain_events.c.body["conversation_id"].astext.cast(Uuid)
_TICKET_CONVERSATION = (
    select(tickets.c.conversation_id)
    .filter_by(
        tenant_id=domain_events.c.tenant_id, id=domain_events.c.body["ticket_id"].astext.cast(Uuid)
    )
    .correlate(domain_events)
    .scalar_subquery()
)


class SqlEventStream(SqlQueries):
    """Implements `EventStream`."""

    async def end(self, tenant_id: TenantId) -> StreamCursor:
        return StreamCursor((await self._execute(tenant_id, _END)).scalar_one(), UUID(int=0))

    async def after(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None = None
    ) -> Sequence[StreamEvent]:
        visibility = VisibilityFilter.by(viewer)
        conversation = visibility.allows(domain_events, _CONVERSATION)
        ticket = visibility.allows(domain_events, _TICKET_CONVERSATION)
        statement = _AFTER.add_columns((~(conversation & ticket)).label("hidden"))
        rows = await self._run(tenant_id, statement, tx=str(place.tx), id=place.id)
        return [
            from_row(StreamEvent, row._mapping, place=StreamCursor(row.tx, row.id)) for row in rows
        ]

    async def is_visible(
        self, tenant_id: TenantId, conversation_id: ConversationId, viewer: Viewer | None
    ) -> bool:
        visibility = VisibilityFilter.by(viewer)
        if visibility is EVERYTHING:
            return True
        found = await self._run(tenant_id, visibility.query(_VISIBLE), conversation=conversation_id)
        return found.one_or_none() is not None
