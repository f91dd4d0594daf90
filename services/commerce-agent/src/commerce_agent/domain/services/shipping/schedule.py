"""Checks a pick-up or delivery time against opening hours and lead time."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.value_objects.business_hours import BusinessHours
from shared.kernel.errors import Invalid

MAX_DAYS_AHEAD: Final = 90
_GRACE: Final = timedelta(minutes=5)
"""Lets a customer take the earliest time that was offered a moment ago."""
_STEP: Final = timedelta(minutes=15)


class TimeNotAvailable(Invalid):
    """``data['reason']`` is ``too_soon``, ``closed`` or ``too_far_ahead``.

    ``data['earliest']`` is the nearest time that can be chosen, in ISO 8601.
    """

    code = "time_not_available"
    message = "The order cannot be picked up or delivered at this time."


def check_time(wanted: datetime, hours: BusinessHours, lead: timedelta, now: datetime) -> None:
    """Raise `TimeNotAvailable` unless the shop is open then, and has the lead time to prepare."""
    ready = now + lead
    if wanted < max(now, ready - _GRACE):
        reason, problem, start = "too_soon", "this time is too soon", ready
    elif wanted > now + timedelta(days=MAX_DAYS_AHEAD):
        reason, problem, start = "too_far_ahead", "this time is too far ahead", ready
    elif not hours.is_open(wanted):
        reason, problem, start = "closed", "the shop is closed then", wanted
    else:
        return
    rounded = start + timedelta(seconds=-start.timestamp() % _STEP.total_seconds())
    earliest = hours.next_opening(rounded).astimezone(hours.zone).replace(microsecond=0)
    raise TimeNotAvailable(
        f"{problem}; the next possible time is {earliest:%d/%m/%Y %H:%M}",
        reason=reason,
        earliest=earliest.isoformat(),
    )
