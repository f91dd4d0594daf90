"""Repository interface for notes."""

from typing import Protocol

from commerce_agent.domain.entities.note import Note


class NoteRepository(Protocol):
    def add(self, note: Note) -> None:
        """Add a new note."""
        ...
