"""Merge a conversation's messages, notes and activity into one timeline."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ActivityRow, MessageRow
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.note import Note
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """A timeline entry: a message, a note or an activity event."""

    id: UUID
    at: datetime
    message: MessageRow | None = None
    note: Note | None = None
    event: ActivityRow | None = None


async def load_timeline(
    queries: SqlConversationQueries,
    tenant_id: TenantId,
    conversation_id: ConversationId,
    count: int,
    cursor: str | None,
    before: datetime | None,
) -> Page[TimelineEntry]:
    """Load a page of messages with the notes and events of the same period, oldest first.

    For an earlier page, ``before`` is the time at which the page after it begins.
    """
    page = await queries.messages(tenant_id, conversation_id, limit=count, cursor=cursor)
    messages = page.data[::-1]
    start = messages[0].at if page.next_cursor else None
    notes = partial(queries.notes, tenant_id, conversation_id)
    events = partial(queries.activity, tenant_id, conversation_id)
    entries = merge_timeline(
        messages,
        await _between(notes, lambda note: note.created_at, start, before),
        await _between(events, lambda event: event.at, start, before),
        complete=start is None,
    )
    return Page(tuple(entries), page.next_cursor)


async def _between[T](
    load: Callable[..., Awaitable[Page[T]]],
    time_of: Callable[[T], datetime],
    start: datetime | None,
    end: datetime | None,
) -> list[T]:
    """Read a newest-first list back to ``start``, leaving out what came at or after ``end``."""
    page = await load()
    items = list(page.data)
    while page.next_cursor and (start is None or time_of(items[-1]) >= start):
        page = await load(cursor=page.next_cursor)
        items += page.data
    return [item for item in reversed(items) if end is None or time_of(item) < end]


def merge_timeline(
    messages: Sequence[MessageRow],
    notes: Sequence[Note],
    events: Sequence[ActivityRow],
    *,
    complete: bool,
) -> list[TimelineEntry]:
    """Merge the three lists, oldest first, keeping the messages in their given order.

    If older messages exist (not ``complete``), notes and events before the first message are left
    out too.
    """
    others = sorted(
        [
            *(TimelineEntry(note.id, note.created_at, note=note) for note in notes),
            *(TimelineEntry(event.id, event.at, event=event) for event in events),
        ],
        key=lambda entry: entry.at,
    )
    if messages and not complete:
        others = [entry for entry in others if entry.at >= messages[0].at]
    entries: list[TimelineEntry] = []
    for message in messages:
        while others and others[0].at < message.at:
            entries.append(others.pop(0))
        entries.append(TimelineEntry(message.id, message.at, message=message))
    return [*entries, *others]
