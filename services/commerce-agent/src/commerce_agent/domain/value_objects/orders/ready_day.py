"""The day on which an order with a lead time will be ready."""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours


@dataclass(frozen=True, slots=True)
class ReadyDay:
    day: date
    """In the shop's time zone."""
    starts_at: datetime
    """When the shop opens on that day."""

    @classmethod
    def first_from(cls, day: date, hours: BusinessHours) -> ReadyDay:
        """Return that day, or the next one on which the shop opens."""
        while day in hours.holidays or (hours.week and not hours.week[day.weekday()]):
            day += timedelta(days=1)
        return cls(day, hours.next_opening(datetime.combine(day, time(), hours.zone)))


def not_before(ready: ReadyDay | None, moment: datetime) -> datetime:
    """Move a time that is before the ready day to the start of that day."""
    return max(moment, ready.starts_at) if ready else moment
