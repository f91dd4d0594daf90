"""A chat as the agent reads it for proposals."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from enum import StrEnum
from typing import Literal, TypeAlias
from uuid import UUID

from commerce_agent.domain.value_objects.delivery import Location


class UnreadReason(StrEnum):
    """The reasons why a model did not get a message's file."""

    NOT_LOADED = "not_loaded"
    ONLY_PREVIEW = "only_preview"
    NO_TRANSCRIBER = "no_transcriber"
    NOT_TRANSCRIBED = "not_transcribed"
    NO_VISION = "no_vision"
    TOO_MANY = "too_many"
    UNSUPPORTED = "unsupported"


@dataclass(frozen=True, slots=True, kw_only=True)
class LineFile:
    """The part of a message, or of the post that it quotes, that is not available as text."""

    content_type: str
    is_from_customer: bool
    picture: str | None = None
    """The storage path of an image that a model can be shown."""
    problem: UnreadReason | None = None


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
    file: LineFile | None = None
    post: str | None = None
    """The text of the shop's Status or group post that it quotes, as the sender's phone gave it."""
    pictured: frozenset[Decimal] = frozenset()
    """The amounts that a model has read in the shop's picture."""
    is_spoken: bool = False
    is_only_file: bool = False
    """True for a file without a caption or a transcript. Its text only describes it."""
    is_broadcast: bool = False
    may_be_staffs: bool = False
    """True if only its speed or its repetition makes it the phone's greeting."""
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
    def is_blank(self) -> bool:
        """True for a file in which nothing was read, such as a product photo."""
        return self.is_only_file and not self.pictured

    @property
    def has_words(self) -> bool:
        """False for a reaction or a message of emoji, which states nothing."""
        return not self.is_blank and any(character.isalnum() for character in self.text)


Lines: TypeAlias = Sequence[TranscriptLine]
"""Messages of one chat, oldest first."""
