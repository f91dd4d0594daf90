"""SQL for the counts and mentions of the staff inbox."""

from collections.abc import Mapping, Set
from dataclasses import replace
from typing import Any

from sqlalchemy import select, text

from commerce_agent.application.queries.conversation_queries import (
    MAX_COUNT,
    ConversationFilter,
    InboxView,
)
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.filters import (
    filter_condition,
    search_sql,
)
from commerce_agent.infrastructure.persistence.helpdesk.tables import participants
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_COUNT = """(SELECT count(*) FROM (
    SELECT FROM visible_conversations conversations
    WHERE tenant_id = :tenant AND {which} LIMIT {most}) AS capped)"""


class SqlInboxQueries:
    """Counts the conversations that the viewer may see, each count up to `MAX_COUNT`."""

    def __init__(self, database: Database, visibility: VisibilityFilter = EVERYTHING) -> None:
        self._database = database
        self._visibility = visibility

    async def needs_person(self, tenant_id: TenantId) -> int:
        """Count the conversations that wait for staff."""
        [count] = await self._count(tenant_id, [ConversationFilter(needs_person=True)])
        return count

    async def model_failures(self, tenant_id: TenantId) -> int:
        """Count those of them that wait because no model answered."""
        waiting, values = filter_condition(ConversationFilter(needs_person=True))
        count = _COUNT.format(which=f"{waiting} AND trouble IS NOT NULL", most=MAX_COUNT)
        statement = self._visibility.query(f"SELECT {count}")
        async with Transaction(self._database, tenant_id) as tx:
            return int(await tx.connection.scalar(statement, {"tenant": tenant_id, **values}))

    async def counts(
        self, tenant_id: TenantId, which: ConversationFilter, member_id: UserId | None
    ) -> Mapping[InboxView, int]:
        """Count the matches of a filter in each view. Without a member, `MINE` is left out."""
        views = [view for view in InboxView if member_id or view is not InboxView.MINE]
        filters = [view.narrow(replace(which, text=None), member_id) for view in views]
        return dict(zip(views, await self._count(tenant_id, filters, which.text), strict=True))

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
        ctes, found, counts = [], "", []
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
        async with Transaction(self._database, tenant_id) as tx:
            return list((await tx.connection.execute(statement, values)).one())
