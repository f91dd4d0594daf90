"""SQL read models for the shop's knowledge."""

from typing import Any, Final
from uuid import UUID

from sqlalchemy import func, select, text

from commerce_agent.application.queries.knowledge_queries import EntryRow, QuestionRow
from commerce_agent.application.queries.page import Page, Paging
from commerce_agent.domain.entities.knowledge import (
    KnowledgeEntry,
)
from commerce_agent.domain.services.knowledge.personal_details import (
    find_personal_details,
    names_a_price,
    without_details,
    without_names,
)
from commerce_agent.domain.value_objects.ids import KnowledgeId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.knowledge.repository import (
    STAFF_REPLIES,
    SqlKnowledgeRepository,
)
from commerce_agent.infrastructure.persistence.knowledge.tables import (
    knowledge_entries,
    knowledge_questions,
)
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_EXCERPT_LENGTH: Final = 200
# Of the first few staff messages the longest is taken, since the very first is often a greeting.
_QUESTIONS: Final = text(
    f"""
    SELECT q.*, ARRAY({STAFF_REPLIES} ORDER BY seq LIMIT 3) AS replies, u.name,
           EXISTS (SELECT FROM orders o
                   WHERE o.tenant_id = :tenant AND o.customer_id = u.id
                     AND o.updated_at >= q.asked_at
                     AND (o.deal IS NOT NULL OR o.adjustments ?| '{{discount,shipping_fee}}')
           ) AS has_deal
    FROM (
        SELECT * FROM (
            SELECT DISTINCT ON (topic) id, question, conversation_id, asked_at,
                   count(*) OVER (PARTITION BY topic) AS times_asked
            FROM knowledge_questions WHERE tenant_id = :tenant ORDER BY topic, id DESC
        ) AS topics WHERE id < :before ORDER BY id DESC LIMIT :limit
    ) AS q
    JOIN conversations c ON c.tenant_id = :tenant AND c.id = q.conversation_id
    JOIN customers u ON u.tenant_id = :tenant AND u.id = c.customer_id
    ORDER BY q.id DESC
    """  # noqa: S608 - constants
)
_LAST_ID: Final = UUID(int=2**128 - 1)


class SqlKnowledgeQueries(SqlQueries):
    """Reads a shop's knowledge entries and unanswered questions."""

    async def entries(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[EntryRow]:
        """List entries, newest first. Raises `BadCursor`, `BadLimit`."""
        entry = knowledge_entries.c
        excerpt = func.substr(entry.text, 1, _EXCERPT_LENGTH).label("excerpt")
        columns = (column for column in entry if column is not entry.text)
        query = select(*columns, excerpt).where(entry.tenant_id == tenant_id)
        page = await self._select_page(tenant_id, query, limit, cursor, entry=entry.id.desc())
        return page.map(lambda row: from_row(EntryRow, row))

    async def entry(self, tenant_id: TenantId, entry_id: KnowledgeId) -> KnowledgeEntry:
        """Raises `EntryNotFound`."""
        async with Transaction(self._database, tenant_id) as tx:
            return await SqlKnowledgeRepository(tx.connection, tenant_id).get(entry_id)

    async def questions(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[QuestionRow]:
        """List unanswered questions, newest first. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor or None, question=UUID)
        before = paging.after.get("question", _LAST_ID)
        found = await self._run(tenant_id, _QUESTIONS, before=before, limit=paging.fetch_limit)
        return paging.page([_question_row(**row) for row in found.mappings()], lambda row: [row.id])

    async def count_questions(self, tenant_id: TenantId) -> int:
        """Count the unanswered questions, each topic once."""
        asked = knowledge_questions.c
        query = select(func.count(asked.topic.distinct())).where(asked.tenant_id == tenant_id)
        count: int = (await self._execute(tenant_id, query)).scalar_one()
        return count


def _question_row(
    *, replies: list[str], name: str | None, has_deal: bool, **question: Any
) -> QuestionRow:
    """Offer the longest reply that has no details of one customer."""
    names = [name or ""]
    typed = (each for each in replies if not find_personal_details(each))
    answer = max(typed, key=len, default="")
    is_personal = has_deal or names_a_price(answer) or find_personal_details(answer, names)
    return QuestionRow(
        **question,
        staff_answer=answer or None,
        general_question=without_details(without_names(question["question"], names)),
        general_answer="" if is_personal else answer,
    )
