"""SQL storage for notes."""

from sqlalchemy import RowMapping
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.note import Note, NoteNotFound
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.helpdesk.tables import notes
from shared.kernel.ids import TenantId


class SqlNoteRepository(OneRowRepository[Note]):
    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id, _NOTES)


def _to_row(note: Note) -> Row:
    return {
        "conversation_id": note.conversation_id,
        "author": note.author,
        "body": note.text,
        "mentions": list(note.mentions),
        "created_at": note.created_at,
    }


def to_note(row: RowMapping) -> Note:
    return Note(
        id=row["id"],
        tenant_id=row["tenant_id"],
        conversation_id=row["conversation_id"],
        author=row["author"],
        text=row["body"],
        created_at=row["created_at"],
        mentions=tuple(row["mentions"]),
        version=row["version"],
    )


_NOTES = AggregateMapping(table=notes, to_row=_to_row, from_row=to_note, missing=NoteNotFound)
