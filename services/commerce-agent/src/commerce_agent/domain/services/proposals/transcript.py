"""A chat as the agent reads it for proposals."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal, TypeAlias
from uuid import UUID

from commerce_agent.domain.value_objects.delivery import Location


@dataclass(frozen=True, slots=True, kw_only=True)
class TranscriptLine:
    """A message or a reaction of either side."""

    id: UUID
    by: Literal["customer", "staff", "automatic"]
    """``automatic`` is the AI, a notification, a program or the phone's greeting."""
    text: str
    at: datetime
    quote: str = ""
    """A description of the message that it replies or reacts to."""
    choice_id: str | None = None
    location: Location | None = None
    has_file: bool = False
    is_earlier: bool = False
    """True if it is from before the number was linked."""
    is_deleted: bool = False
    changed_at: datetime | None = None
    """When it was last edited or deleted."""

    @property
    def written_at(self) -> datetime:
        """When it got its present text."""
        return self.changed_at or self.at

    @property
    def has_words(self) -> bool:
        """False for a reaction or a message of emoji, which states nothing."""
        return any(character.isalnum() for character in self.text)


Lines: TypeAlias = Sequence[TranscriptLine]
"""Messages of one chat, oldest first."""
