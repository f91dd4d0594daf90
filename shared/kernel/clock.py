"""The wall clock, as a type that can be injected."""

from collections.abc import Callable
from datetime import UTC, datetime

Clock = Callable[[], datetime]


def utc_now() -> datetime:
    """Return the current time in UTC. To compare with rows, use ``platform_now()`` in SQL."""
    return datetime.now(UTC)
