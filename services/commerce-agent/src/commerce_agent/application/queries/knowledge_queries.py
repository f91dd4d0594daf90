"""Read models for the shop's knowledge."""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.knowledge import EntryKind, EntryStatus, KnowledgeEntry
from commerce_agent.domain.value_objects.ids import KnowledgeId, QuestionId
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class EntryRow:
    id: KnowledgeId
    kind: EntryKind
    title: str
    excerpt: str
    """The beginning of the text."""
    source: str
    status: EntryStatus
    error: str | None
    updated_at: datetime
    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class QuestionRow:
    """An unanswered question, as it was last asked."""

    id: QuestionId
    question: str
    conversation_id: ConversationId
    asked_at: datetime
    times_asked: int
    """The number of conversations in which it was asked."""
    staff_answer: str | None
    """The staff's reply in that conversation, written after the question."""


class KnowledgeQueries(Protocol):
    async def entries(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[EntryRow]:
        """List entries, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def entry(self, tenant_id: TenantId, entry_id: KnowledgeId) -> KnowledgeEntry:
        """Raises `EntryNotFound`."""
        ...

    async def questions(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[QuestionRow]:
        """List unanswered questions, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def count_questions(self, tenant_id: TenantId) -> int:
        """Count the unanswered questions, each topic once."""
        ...
