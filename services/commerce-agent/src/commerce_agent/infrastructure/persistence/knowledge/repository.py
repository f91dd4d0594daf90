"""SQL storage for knowledge entries, their passages and unanswered questions."""

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from typing import Final
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import ColumnElement, Table, delete, exists, func, insert, select, text
from sqlalchemy import text as sql

from commerce_agent.application.ports.knowledge import AskedQuestion, QuestionNotFound
from commerce_agent.domain.entities.knowledge import (
    EntryKind,
    EntryNotFound,
    EntryStatus,
    KnowledgeEntry,
    ReplyCorrection,
)
from commerce_agent.domain.services.knowledge.passages import Passage, passages_of
from commerce_agent.domain.value_objects.ids import QuestionId
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
    TenantStore,
)
from commerce_agent.infrastructure.persistence.knowledge.tables import (
    knowledge_entries,
    knowledge_passages,
    knowledge_questions,
    knowledge_terms,
    knowledge_uploads,
    reply_corrections,
)
from shared.kernel.ids import ConversationId, new_id
from shared.persistence.mapping import from_row, to_row

_CORRECTION: Final = TypeAdapter(ReplyCorrection)
_INSERT_PASSAGES: Final = text(
    """
    WITH passages AS (
        INSERT INTO knowledge_passages (tenant_id, entry_id, position, length, text)
        SELECT :tenant, :entry, position - 1, length, text
        FROM unnest(CAST(:lengths AS int[]), CAST(:texts AS text[]))
             WITH ORDINALITY AS p(length, text, position)
    )
    INSERT INTO knowledge_terms (tenant_id, entry_id, position, count, length, term)
    SELECT :tenant, :entry, position, count, (CAST(:lengths AS int[]))[position + 1], term
    FROM unnest(CAST(:positions AS int[]), CAST(:counts AS int[]), CAST(:terms AS text[]))
         AS t(position, count, term)
    """
)


class SqlKnowledgeRepository(OneRowRepository[KnowledgeEntry]):
    _mapping = AggregateMapping(
        table=knowledge_entries,
        to_row=lambda entry: to_row(entry, knowledge_entries),
        from_row=partial(from_row, KnowledgeEntry),
        missing=EntryNotFound,
    )

    async def find(self, entry_id: UUID) -> KnowledgeEntry | None:
        return await self._first(knowledge_entries.c.id == entry_id)

    async def find_page(self, url: str) -> KnowledgeEntry | None:
        entry = knowledge_entries.c
        return await self._first(entry.kind == EntryKind.PAGE.value, entry.source == url)

    async def put_upload(self, entry: KnowledgeEntry, content: bytes) -> None:
        await self.flush()
        row = {"tenant_id": self._tenant_id, "entry_id": entry.id, "content": content}
        await self._connection.execute(insert(knowledge_uploads).values(row))

    async def find_upload(self, entry: KnowledgeEntry) -> bytes | None:
        query = select(knowledge_uploads.c.content).where(*self._of(knowledge_uploads, entry))
        content: bytes | None = await self._connection.scalar(query)
        return content

    async def remove_upload(self, entry: KnowledgeEntry) -> None:
        await self._delete(knowledge_uploads, entry)

    async def is_empty(self) -> bool:
        has_entries = exists().where(knowledge_entries.c.tenant_id == self._tenant_id)
        return not await self._connection.scalar(select(has_entries))

    async def size(self) -> int:
        entry = knowledge_entries.c
        total = func.sum(func.octet_length(entry.title) + func.octet_length(entry.text))
        query = select(total).where(entry.tenant_id == self._tenant_id)
        return await self._connection.scalar(query) or 0

    async def count_unread(self) -> int:
        entry = knowledge_entries.c
        unread = entry.tenant_id == self._tenant_id, entry.status == EntryStatus.READING.value
        return await self._connection.scalar(select(func.count()).where(*unread)) or 0

    async def index(self, entry: KnowledgeEntry, passages: Sequence[Passage]) -> None:
        await self.flush()  # locks the entry's row, so concurrent edits cannot mix their passages
        await self._delete(knowledge_terms, entry)
        await self._delete(knowledge_passages, entry)
        await self._run(
            _INSERT_PASSAGES,
            entry=entry.id,
            lengths=[passage.length for passage in passages],
            texts=[passage.text for passage in passages],
            positions=[at for at, passage in enumerate(passages) for _ in passage.terms],
            counts=[count for passage in passages for count in passage.terms.values()],
            terms=[term for passage in passages for term in passage.terms],
        )

    async def corrections(self, chat: ConversationId) -> list[ReplyCorrection]:
        own = {"tenant_id": self._tenant_id, "conversation_id": chat}
        bodies = await self._connection.scalars(select(reply_corrections.c.body).filter_by(**own))
        return list(map(_CORRECTION.validate_python, bodies))

    async def save_correction(self, chat: ConversationId, correction: ReplyCorrection) -> None:
        key = {"tenant_id": self._tenant_id, "conversation_id": chat, "id": correction.id}
        body = _CORRECTION.dump_python(correction, mode="json")
        await self._connection.execute(delete(reply_corrections).filter_by(**key))
        await self._connection.execute(insert(reply_corrections).values(body=body, **key))

    async def erase_quotes(self, chat: ConversationId) -> None:
        """Remove the customer's questions from the search index of the chat's corrections."""
        for each in await self.corrections(chat):
            entry = await self.find(each.entry_id) if each.entry_id else None
            if entry and not each.is_judged:
                entry.forget_wordings()
                await self.index(entry, passages_of(entry.title, entry.text))

    async def _delete(self, table: Table, entry: KnowledgeEntry) -> None:
        await self._connection.execute(delete(table).where(*self._of(table, entry)))

    def _of(self, table: Table, entry: KnowledgeEntry) -> tuple[ColumnElement[bool], ...]:
        return table.c.tenant_id == self._tenant_id, table.c.entry_id == entry.id


STAFF_REPLIES: Final = """
    SELECT body FROM sends WHERE tenant_id = :tenant AND conversation_id = q.conversation_id
      AND kind = 'staff' AND created_at >= q.asked_at
      AND NOT is_generated AND media->>'type' IS DISTINCT FROM 'template'
"""
"""What staff typed to the customer after the question ``q``."""

# the caller holds the conversation's lock
_ADD: Final = sql(
    """
    INSERT INTO knowledge_questions (tenant_id, id, conversation_id, question, topic)
    SELECT :tenant, :id, :conversation, :question, :topic
    WHERE NOT EXISTS (SELECT FROM knowledge_questions WHERE tenant_id = :tenant
                      AND conversation_id = :conversation AND topic = :topic)
    RETURNING id
    """
)
_TAKE: Final = sql(
    f"""
    WITH q AS (
        DELETE FROM knowledge_questions WHERE tenant_id = :tenant AND topic = (
            SELECT topic FROM knowledge_questions WHERE tenant_id = :tenant AND id = :id)
        RETURNING *
    )
    SELECT conversation_id, question,
           asked_at > platform_now() - interval '3 days' AND NOT EXISTS ({STAFF_REPLIES})
    FROM q ORDER BY id <> :id
    """  # noqa: S608 - constants
)


class SqlUnansweredQuestions(TenantStore):
    """SQL implementation of `UnansweredQuestions`."""

    async def add(self, conversation_id: ConversationId, text: str, *, topic: str) -> bool:
        values = {"id": new_id(), "conversation": conversation_id, "question": text, "topic": topic}
        added = await self._connection.scalar(_ADD, {"tenant": self._tenant_id, **values})
        return added is not None

    async def first_asked(
        self, conversation_id: ConversationId, *, since: datetime
    ) -> datetime | None:
        asked_at = knowledge_questions.c.asked_at
        query = select(func.min(asked_at)).where(asked_at >= since)
        query = query.filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id)
        first: datetime | None = await self._connection.scalar(query)
        return first

    async def take(self, question_id: QuestionId) -> Sequence[AskedQuestion]:
        rows = await self._run(_TAKE, id=question_id)
        if asked := [AskedQuestion(*row) for row in rows]:
            return asked
        raise QuestionNotFound

    async def take_one(self, question_id: QuestionId) -> ConversationId:
        taken = delete(knowledge_questions).filter_by(tenant_id=self._tenant_id, id=question_id)
        chat = await self._connection.scalar(taken.returning(knowledge_questions.c.conversation_id))
        if chat is None:
            raise QuestionNotFound
        return ConversationId(chat)
