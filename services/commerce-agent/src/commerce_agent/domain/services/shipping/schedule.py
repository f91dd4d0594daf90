"""Checks a pick-up or delivery time against opening hours and lead time."""

import re
from dataclasses import replace
from datetime import datetime, time, timedelta
from typing import Final

from commerce_agent.domain.value_objects.business_hours import BusinessHours, week_of
from shared.kernel.errors import Detail, Invalid

MAX_DAYS_AHEAD: Final = 90
_GRACE: Final = timedelta(minutes=5)
"""Lets a customer take the earliest time that was offered a moment ago."""
_STEP: Final = timedelta(minutes=15)
_CLOCK: Final = r"([01]?\d|2[0-3])[.:]([0-5]\d)"
_DAILY: Final = re.compile(rf"(?:setiap hari |daily )?{_CLOCK} ?[–-] ?{_CLOCK}(?: wib| wita?)?")


class TimeNotAvailable(Invalid):
    """``data['reason']`` is ``too_soon``, ``closed`` or ``too_far_ahead``.

    ``data['earliest']`` is the nearest time that can be chosen, in ISO 8601.
    """

    code = "time_not_available"
    message = "The order cannot be picked up or delivered at this time."


def opening_hours(business_hours: BusinessHours, told: str) -> BusinessHours:
    """Return the business hours or, without any, daily hours in free text: "08.00–22.00"."""
    match = _DAILY.fullmatch(told.lower()) if told and business_hours.is_always else None
    if match is None:
        return business_hours
    opens, closes = time(int(match[1]), int(match[2])), time(int(match[3]), int(match[4]))
    return replace(business_hours, week=week_of([[(opens, closes)]] * 7))


def check_time(wanted: datetime, hours: BusinessHours, lead: timedelta, now: datetime) -> None:
    """Raise `TimeNotAvailable` unless the shop is open then, and has the lead time to prepare."""
    ready = now + lead
    if wanted < max(now, ready - _GRACE):
        reason, problem, start = "too_soon", Detail("this time is too soon"), ready
    elif wanted > now + timedelta(days=MAX_DAYS_AHEAD):
        reason, problem, start = "too_far_ahead", Detail("this time is too far ahead"), ready
    elif not hours.is_open(wanted):
        reason, problem, start = "closed", Detail("the shop is closed then"), wanted
    else:
        return
    rounded = start + timedelta(seconds=-start.timestamp() % _STEP.total_seconds())
    earliest = hours.next_opening(rounded).astimezone(hours.zone).replace(microsecond=0)
    raise TimeNotAvailable(
        Detail(
            "%(problem)s; the next possible time is %(earliest)s",
            problem=problem,
            earliest=f"{earliest:%d/%m/%Y %H:%M}",
        ),
        reason=reason,
        earliest=earliest.isoformat(),
    )
