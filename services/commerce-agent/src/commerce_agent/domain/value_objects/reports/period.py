"""A range of calendar days, and its division into days, weeks or months."""

from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import Final

from shared.kernel.errors import Detail, Invalid

MAX_DAYS: Final = 1830
DEFAULT_DAYS: Final = 30
_YEARS: Final = range(2000, 2200)


class BadPeriod(Invalid):
    code = "bad_period"
    message = "Choose a period of at most five years that does not end before it starts."


class Interval(StrEnum):
    DAY = "day"
    WEEK = "week"
    """From Monday to Sunday."""
    MONTH = "month"

    def start_of(self, day: date) -> date:
        if self is Interval.WEEK:
            return day - timedelta(days=day.weekday())
        return day.replace(day=1) if self is Interval.MONTH else day


@dataclass(frozen=True, slots=True)
class Period:
    """The days from ``first`` to ``last``, both included."""

    first: date
    last: date

    @classmethod
    def of(cls, first: date | None, last: date | None, *, today: date) -> Period:
        """Validate a user's choice; the default is the last 30 days. Raises `BadPeriod`."""
        last = last or today
        if last.year not in _YEARS or (first and first.year not in _YEARS):
            raise BadPeriod(
                Detail(
                    "dates must be in the years %(first)s to %(last)s",
                    first=_YEARS[0],
                    last=_YEARS[-1],
                )
            )
        period = cls(first or last - timedelta(days=DEFAULT_DAYS - 1), last)
        if not 1 <= period.days <= MAX_DAYS:
            raise BadPeriod
        return period

    @property
    def days(self) -> int:
        return (self.last - self.first).days + 1

    @property
    def previous(self) -> Period:
        """The period of the same length that ends just before this one."""
        length = timedelta(days=self.days)
        return Period(self.first - length, self.last - length)

    def start_of(self, day: date, interval: Interval) -> date:
        """Return the first day, within this period, of the interval that contains ``day``."""
        return max(interval.start_of(day), self.first)

    def starts(self, interval: Interval) -> list[date]:
        days = (self.first + timedelta(days=number) for number in range(self.days))
        return list(dict.fromkeys(self.start_of(day, interval) for day in days))


def next_month(day: date) -> date:
    """Return the first day of the month after ``day``."""
    return (day.replace(day=28) + timedelta(days=4)).replace(day=1)
