"""Detection of WhatsApp Business greeting and away messages, as opposed to staff typing.

The phone sends both without a flag. Until the owner confirms their texts, an automatic reply is
recognised by arriving faster than anyone can type it, or by repeating the same text across chats.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.text import tidy_line

RECENT_TYPING_WINDOW: Final = timedelta(minutes=10)
"""A person who typed in a chat within this time is taken to be still there."""
MAX_DELAY: Final = timedelta(minutes=2)
"""Maximum delay of a reply recognised by repetition, allowing for a poor connection."""

MAX_DELAY_WITH_MODE: Final = timedelta(seconds=10)
"""The same in a chat with a mode, where the owner sends her own phrases to many customers."""
GUESS_PERIOD: Final = timedelta(days=30)
"""The period in which the owner is asked about a guessed reply, and can correct it."""
_MAX_SHORT_TEXT: Final = 25
"""A person with the chat open can send this many characters at once: "ada kak"."""
_CHARACTERS_PER_SECOND: Final = 15
"""Faster than anyone reads a message and types an answer."""
_MIN_TYPING_TIME: Final = timedelta(seconds=2)
_MAX_TYPING_TIME: Final = timedelta(seconds=10)
_CLOCK_TOLERANCE: Final = timedelta(seconds=1)
"""WhatsApp's timestamps are whole seconds."""


class AutoReply(StrEnum):
    """The evidence by which an automatic reply was recognised."""

    INSTANT = "instant"
    REPEATED = "repeated"
    CONFIRMED = "confirmed"


GUESSES: Final = (AutoReply.INSTANT, AutoReply.REPEATED)


@dataclass(frozen=True, slots=True, kw_only=True)
class ChatLine:
    """A customer's message, or a message from the shop's phone that counts as typed."""

    id: MessageId
    from_shop: bool
    text: str | None
    """``None`` unless it is plain text without a quote, as automatic replies are."""
    sent_at: datetime
    received_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class TextUse:
    """Earlier uses of one text by the shop's phone."""

    other_chats: int
    was_instant: bool
    """It was recognised as an instant reply."""


def match_confirmed(text: str, confirmed: Sequence[str]) -> AutoReply | None:
    """Compare a text with those that the owner has confirmed, ignoring only white space."""
    known = {_without_spaces(each) for each in confirmed if each}
    return AutoReply.CONFIRMED if _without_spaces(text) in known else None


def _without_spaces(text: str) -> str:
    return "".join(tidy_line(text, max_length=len(text)).split())


def classify(
    reply: ChatLine, use: TextUse, recent: Sequence[ChatLine], *, has_mode: bool = False
) -> AutoReply | None:
    """Decide whether ``reply`` is automatic, given the chat's ``recent`` lines."""
    if reply.text is None:
        return None
    delay = _delay(reply, [line for line in recent if not line.from_shop])
    if has_mode and (delay is None or delay > MAX_DELAY_WITH_MODE):
        return None
    is_short = len(reply.text) <= _MAX_SHORT_TEXT
    if use.was_instant and not is_short:
        return AutoReply.REPEATED
    if delay is None:
        return None
    if is_short:
        return AutoReply.REPEATED if use.other_chats and delay <= _MIN_TYPING_TIME else None
    typing_time = timedelta(seconds=len(reply.text) / _CHARACTERS_PER_SECOND)
    if delay <= min(max(typing_time, _MIN_TYPING_TIME), _MAX_TYPING_TIME):
        return AutoReply.INSTANT
    return AutoReply.REPEATED if use.other_chats >= 2 and delay <= MAX_DELAY else None


def _delay(reply: ChatLine, customer: Sequence[ChatLine]) -> timedelta | None:
    """The time since the customer's last message before ``reply``; ``None`` without one."""
    position = (reply.sent_at, reply.received_at)
    before = [line.sent_at for line in customer if (line.sent_at, line.received_at) <= position]
    if before:
        return reply.sent_at - max(before)
    # A greeting's webhook can overtake that of the message which caused it.
    if any(line.sent_at - reply.sent_at <= _CLOCK_TOLERANCE for line in customer):
        return timedelta(0)
    return None
