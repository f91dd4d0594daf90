"""The rule for a recorded sale whose goods had left before the stock was counted.

The count has then taken them off already, and the sale must not do so again.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.domain.value_objects.delivery import has_hour
from shared.kernel.exact import Exact


@dataclass(frozen=True, slots=True)
class Departure:
    """The time in which a sale's goods left, if they have."""

    earliest: datetime
    latest: datetime | None
    """``None`` until they are known to have left."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Count:
    """A count of one variant, as one sale sees it."""

    id: UUID
    at: datetime
    missing: Exact
    """The units that it took off and that no sale explains yet; negative if it added some."""
    set_aside: Exact | None
    """If the sale held its units then, those that the count left to orders. Else ``None``."""
    covered: Exact
    """The most units that it has covered for this sale, such as before a correction."""


def departure_of(order: Order, timezone: str, *, agreed_at: datetime) -> Departure:
    """Return when a recorded sale's goods left. ``agreed_at`` is from before any change to it."""
    start, end = _planned_time(order, agreed_at, timezone)
    declined_at = order.hand_over_declined_at
    latest = order.left_by
    if latest is not None and declined_at is None:
        latest = min(latest, end)
    latest = order.hand_over_proposed_at or latest

    is_early = latest is not None and latest < start
    earliest = agreed_at if is_early else max(start, agreed_at)
    return Departure(max(earliest, declined_at or earliest), latest)


def find_counted(
    units: Exact, departure: Departure, counts: Sequence[Count]
) -> tuple[Count, Exact] | None:
    """Find the count that has taken a sale's units off, and how many of them.

    ``counts`` are those since the earliest departure, oldest first. Goods that had surely left by
    the last one are not in it. Otherwise it takes a count that missed as many units as were sold.
    A sale that has grown since keeps the units that a count covered.
    """
    if not counts:
        return None

    last = counts[-1]
    if last.set_aside is not None:
        units = min(units, last.set_aside)
    had_left = departure.latest is not None and departure.latest <= last.at
    fitting = (count for count in counts if count.missing >= units)
    count = next(fitting, last if had_left else None)
    if count is None:
        count = max(counts, key=lambda count: min(count.covered, count.missing))
        units = min(units, count.covered, count.missing)
    return (count, units) if units > 0 else None


def _planned_time(order: Order, agreed_at: datetime, timezone: str) -> tuple[datetime, datetime]:
    """Return the agreed hour, or else the start and end of the sale's day."""
    scheduled_for = order.delivery.scheduled_for if order.delivery else None
    if scheduled_for and has_hour(scheduled_for.astimezone(ZoneInfo(timezone))):
        return scheduled_for, scheduled_for
    day = order.sale_time if scheduled_for or order.ready else agreed_at
    return start_of_day(day, timezone), start_of_day(day, timezone, days_later=1)
