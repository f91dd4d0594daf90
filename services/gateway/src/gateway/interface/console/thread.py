"""A thread as staff read it: messages, notes and what was done, by time."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ActivityRow, MessageRow
from commerce_agent.domain.entities.note import Note


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """One of the three."""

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
    """All of it, oldest first. The messages stand in the order that they came in; where there are
    earlier ones than these (not ``complete``), what happened among those is left out too."""
    beside = sorted(
        [
            *(TimelineEntry(note.id, note.created_at, note=note) for note in notes),
            *(TimelineEntry(event.id, event.at, event=event) for event in events),
        ],
        key=lambda line: line.at,
    )
    if messages and not complete:
        beside = [line for line in beside if line.at >= messages[0].at]
    lines: list[TimelineEntry] = []
    for message in messages:
        while beside and beside[0].at < message.at:
            lines.append(beside.pop(0))
        lines.append(TimelineEntry(message.id, message.at, message=message))
    return [*lines, *beside]
