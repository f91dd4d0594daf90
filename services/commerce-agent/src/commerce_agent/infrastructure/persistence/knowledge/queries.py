"""SQL read models for the shop's knowledge."""

from typing import Final
from uuid import UUID

from sqlalchemy import RowMapping, func, select

from commerce_agent.application.queries.knowledge_queries import EntryRow
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.entities.knowledge import EntryKind, EntryStatus, KnowledgeEntry
from commerce_agent.domain.value_objects.ids import KnowledgeId
from commerce_agent.infrastructure.persistence.knowledge.repository import SqlKnowledgeRepository
from commerce_agent.infrastructure.persistence.knowledge.tables import knowledge_entries
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_EXCERPT_LENGTH: Final = 200


class SqlKnowledgeQueries:
    """SQL implementation of `KnowledgeQueries`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def entries(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[EntryRow]:
        entry = knowledge_entries.c
        excerpt = func.substr(entry.text, 1, _EXCERPT_LENGTH).label("excerpt")
        query = (
            select(*(column for column in entry if column is not entry.text), excerpt)
            .where(entry.tenant_id == tenant_id)
            .order_by(entry.id.desc())
            .limit(validate_limit(limit) + 1)
        )
        if cursor is not None:
            query = query.where(entry.id < decode_cursor(cursor, entry=UUID)["entry"])
        async with Transaction(self._database, tenant_id) as tx:
            rows = [_entry_row(row) for row in (await tx.connection.execute(query)).mappings()]
        return page_of(rows, limit, lambda row: encode_cursor(entry=row.id))

    async def entry(self, tenant_id: TenantId, entry_id: KnowledgeId) -> KnowledgeEntry:
        async with Transaction(self._database, tenant_id) as tx:
            return await SqlKnowledgeRepository(tx.connection, tenant_id).get(entry_id)


def _entry_row(row: RowMapping) -> EntryRow:
    return EntryRow(
        id=row["id"],
        kind=EntryKind(row["kind"]),
        title=row["title"],
        excerpt=row["excerpt"],
        source=row["source"],
        status=EntryStatus(row["status"]),
        error=row["error"],
        updated_at=row["updated_at"],
        version=row["version"],
    )
