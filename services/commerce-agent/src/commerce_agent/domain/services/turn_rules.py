"""Timing rules and limits for agent turns."""

import random
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

MAX_DISCARDS: Final = 2
"""Limit on the drafts that one turn discards because the customer wrote again."""

FAILED_TURNS_BEFORE_HAND_OVER: Final = 3

MAX_MESSAGE_AGE: Final = timedelta(hours=2)
"""Older messages are left to staff, because a late automatic reply would be confusing."""

LOOP_WINDOW: Final = timedelta(hours=3)
"""Only repetition within this time counts as a loop with another machine."""

MAX_STORE_WAIT: Final = timedelta(seconds=45)
"""The longest wait for a message that is not stored yet, so that it cannot silence a chat."""

ECHO_WINDOW: Final = timedelta(minutes=10)
"""Time in which the echo of an ``unknown`` send is not mistaken for staff typing."""

_MIN_RETRY_DELAY: Final = timedelta(seconds=5)
_MAX_RETRY_DELAY: Final = timedelta(minutes=2)
_MAX_RETRY_AFTER: Final = timedelta(minutes=10)


@dataclass(frozen=True, slots=True, kw_only=True)
class BufferRule:
    """The debounce rule for collecting a customer's messages before the AI replies."""

    quiet: timedelta
    max_wait: timedelta

    def due(self, *, now: datetime, first_unanswered_at: datetime) -> datetime:
        """Return the reply time: after ``quiet``, at most ``max_wait`` after the first message."""
        return min(now + self.quiet, first_unanswered_at + self.max_wait)


def is_recovered(*, sent_at: datetime, now: datetime) -> bool:
    """Check whether a message is only stored, not answered, because it is too old."""
    return now - sent_at > MAX_MESSAGE_AGE


def model_retry_delay(
    *, incident_since: datetime, now: datetime, asked: timedelta | None, rng: random.Random
) -> timedelta:
    """Return the retry delay during a model outage: half of its duration so far, with jitter.

    The delay is at least the provider's Retry-After (``asked``), capped at ten minutes.
    """
    wait = min(max((now - incident_since) / 2, _MIN_RETRY_DELAY), _MAX_RETRY_DELAY)
    if asked is not None:
        wait = max(wait, min(asked, _MAX_RETRY_AFTER))
    return wait * rng.uniform(1.0, 1.5)
