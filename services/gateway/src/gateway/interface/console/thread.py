"""Merge a conversation's messages, notes and activity into one timeline."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ActivityRow, MessageRow
from commerce_agent.domain.entities.note import Note


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """A timeline entry: a message, a note or an activity event."""

    id: UUID
    at: datetime
    message: MessageRow | None = None
    note: Note | None = None
    event: ActivityRow | None = None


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
