"""SQL for the staff inbox: counts, mentions, participants, drafts and notes."""

from collections.abc import Collection, Mapping, Sequence, Set
from dataclasses import replace
from typing import Any

from sqlalchemy import RowMapping, delete, select, text, update
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.queries.conversation_queries import (
    MAX_COUNT,
    ConversationFilter,
    InboxView,
)
from commerce_agent.domain.entities.note import Note, NoteNotFound
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.base.queries import ViewerQueries
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
    TenantStore,
)
from commerce_agent.infrastructure.persistence.conversations.filters import (
    filter_condition,
    search_sql,
)
from commerce_agent.infrastructure.persistence.helpdesk.tables import drafts, notes, participants
from commerce_agent.infrastructure.persistence.inbound import unprocessed
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import NOW
from shared.persistence.unit_of_work import Transaction

_COUNT = """(SELECT count(*) FROM (
    SELECT FROM visible_conversations conversations
    WHERE tenant_id = :tenant AND {which} LIMIT {most}) AS capped)"""


class SqlInboxQueries(ViewerQueries):
    """Counts the conversations that the viewer may see, each count up to `MAX_COUNT`."""

    async def counts(
        self, tenant_id: TenantId, which: ConversationFilter, member_id: UserId | None
    ) -> Mapping[InboxView, int]:
        """Count the matches of a filter in each view. Without a member, `MINE` is left out."""
        views = [view for view in InboxView if member_id or view is not InboxView.MINE]
        filters = [view.narrow(replace(which, text=None), member_id) for view in views]
        return dict(zip(views, await self._count(tenant_id, filters, which.text), strict=True))

    async def unprocessed_messages(
        self, tenant_id: TenantId
    ) -> list[unprocessed.UnprocessedMessage]:
        async with Transaction(self._database, tenant_id) as tx:
            return await unprocessed.unprocessed_messages(tx, self._visibility)

    async def unread_mentions(self, tenant_id: TenantId, member_id: UserId) -> Set[ConversationId]:
        """Return the conversations in which a note mentions the member, who has not looked yet."""
        query = select(participants.c.conversation_id).filter_by(
            tenant_id=tenant_id, member_id=member_id, has_unread_mention=True
        )
        async with Transaction(self._database, tenant_id) as tx:
            return frozenset(await tx.connection.scalars(query))

    async def _count(
        self, tenant_id: TenantId, filters: list[ConversationFilter], search: str | None = None
    ) -> list[int]:
        """Count several filters in one statement, which runs a text search only once."""
        values: dict[str, Any] = {"tenant": tenant_id}
        ctes = []
        found = ""
        counts = []
        if search:
            ids, search_values = search_sql(search)
            values |= search_values
            ctes.append(text(ids).columns().cte("found").prefix_with("MATERIALIZED"))
            found = " AND id = ANY (CAST((TABLE found) AS uuid[]))"
        for each in filters:
            condition, filter_values = filter_condition(each)
            values |= filter_values
            counts.append(_COUNT.format(which=condition + found, most=MAX_COUNT))
        statement = self._visibility.query(f"SELECT {', '.join(counts)}").add_cte(*ctes)
        return list((await self._execute(tenant_id, statement, values)).one())


class SqlParticipants(TenantStore):
    """SQL implementation of `Participants`."""

    async def join(
        self, conversation_id: ConversationId, members: Collection[UserId], *, actor: str
    ) -> Sequence[UserId]:
        if not members:
            return []
        rows = [
            self._key(conversation_id, member) | {"added_by": actor}
            for member in sorted(set(members))
        ]
        new = insert(participants).values(rows).on_conflict_do_nothing()
        joined = await self._connection.execute(new.returning(participants.c.member_id))
        return [UserId(member) for member in joined.scalars()]

    async def set_unread_mention(
        self, conversation_id: ConversationId, members: Collection[UserId], *, unread: bool
    ) -> None:
        if members:
            await self._connection.execute(
                update(participants)
                .filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id)
                .where(participants.c.member_id.in_(members))
                .values(has_unread_mention=unread)
            )

    async def leave(self, conversation_id: ConversationId, member_id: UserId) -> bool:
        key = self._key(conversation_id, member_id)
        result = await self._connection.execute(delete(participants).filter_by(**key))
        return result.rowcount == 1

    async def keep_draft(
        self, conversation_id: ConversationId, member_id: UserId, text: str
    ) -> None:
        key = self._key(conversation_id, member_id)
        if not text:
            await self._connection.execute(delete(drafts).filter_by(**key))
            return
        statement = insert(drafts).values(**key, body=text)
        await self._connection.execute(
            statement.on_conflict_do_update(
                index_elements=list(key), set_={"body": text, "updated_at": NOW}
            )
        )

    def _key(self, conversation_id: ConversationId, member_id: UserId) -> dict[str, object]:
        return {
            "tenant_id": self._tenant_id,
            "conversation_id": conversation_id,
            "member_id": member_id,
        }


def to_note(row: RowMapping) -> Note:
    return from_row(Note, row, text=row["body"])


class SqlNoteRepository(OneRowRepository[Note]):
    _mapping = AggregateMapping(
        table=notes,
        to_row=lambda note: to_row(note, notes, body=note.text),
        from_row=to_note,
        missing=NoteNotFound,
    )
