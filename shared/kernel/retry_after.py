"""Parse the Retry-After header."""

from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from math import isnan

MIN_RETRY_AFTER = timedelta(seconds=1)


def read_retry_after(value: str | None, *, now: datetime, max_wait: timedelta) -> timedelta | None:
    """Parse a Retry-After value: seconds or a date (RFC 9110, 10.2.3), also "1.5" and "6s".

    The result is clamped between one second and ``max_wait``, because real servers send 0, -1 and
    86400. Returns ``None`` for an invalid value.
    """
    if value is None or not value.isascii():
        return None
    try:
        seconds = _seconds(value.strip(), now)
    except ValueError, OverflowError:
        return None
    if isnan(seconds):
        return None
    return timedelta(
        seconds=min(max(seconds, MIN_RETRY_AFTER.total_seconds()), max_wait.total_seconds())
    )


def _seconds(value: str, now: datetime) -> float:
    try:
        return float(value.removesuffix("s"))
    except ValueError:
        moment = parsedate_to_datetime(value)
        return (moment.replace(tzinfo=moment.tzinfo or UTC) - now).total_seconds()
