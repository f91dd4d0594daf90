"""Internal staff notes on a conversation."""

import re
from collections.abc import Iterable
from datetime import datetime

from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.events.conversation_events import NoteWritten
from commerce_agent.domain.value_objects.ids import NoteId, UserId
from commerce_agent.domain.value_objects.text import BadText, paragraph
from shared.kernel.errors import NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id


class NoteNotFound(NotFound):
    code = "note_not_found"
    message = "There is no such note."


class Note(Aggregate):
    """An internal note, never shown to the customer."""

    id: NoteId
    tenant_id: TenantId
    conversation_id: ConversationId
    author: str
    text: str
    created_at: datetime
    mentions: tuple[UserId, ...] = ()
    version: int = 1

    @classmethod
    def write(
        cls,
        text: str,
        *,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        author: str,
        members: Iterable[Member],
        at: datetime,
    ) -> Note:
        """Create a note; ``@Ani`` mentions the member of that name. Raises `BadText`."""
        cleaned = paragraph(text, field="text")
        if not cleaned:
            raise BadText("text must not be empty", field="text")
        mentions = _mentioned(cleaned, [each for each in members if each.is_assignable])
        note = cls(
            id=NoteId(new_id()),
            tenant_id=tenant_id,
            conversation_id=conversation_id,
            author=author,
            text=cleaned,
            created_at=at,
            mentions=mentions,
        )
        note._record(
            NoteWritten(
                tenant_id=tenant_id,
                conversation_id=conversation_id,
                occurred_at=at,
                note_id=note.id,
                actor=author,
                mentions=mentions,
            )
        )
        return note


def _mentioned(text: str, members: list[Member]) -> tuple[UserId, ...]:
    """Find members by their whole name, or by a first name that no colleague shares."""
    first_names = [member.name.partition(" ")[0].lower() for member in members]
    return tuple(
        member.id
        for member, first in zip(members, first_names, strict=True)
        if re.search(
            rf"@{re.escape(first if first_names.count(first) == 1 else member.name)}(?!\w)",
            text,
            re.IGNORECASE,
        )
    )
