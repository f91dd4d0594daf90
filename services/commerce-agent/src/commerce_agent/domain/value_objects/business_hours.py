"""When a shop's people are there, and how far working time reaches."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from itertools import count, pairwise
from zoneinfo import ZoneInfo

from shared.kernel.errors import Invalid

_MOST_SHIFTS = 6
_MOST_HOLIDAYS = 400
_DAY = 24 * 60
_UTC = ZoneInfo("UTC")


class BadBusinessHours(Invalid):
    """These are no opening hours."""

    code = "bad_business_hours"
    message = "These are no opening hours."


@dataclass(frozen=True, slots=True, order=True)
class Shift:
    """Minutes after midnight, by the shop's clock. Raises `BadBusinessHours`."""

    opens: int
    closes: int

    def __post_init__(self) -> None:
        if not 0 <= self.opens < self.closes <= _DAY:
            raise BadBusinessHours("a shift begins and ends within one day, in this order")

    @classmethod
    def read(cls, opens: str, closes: str) -> "Shift":
        """From ``09:00`` and ``17:30``; a day ends at ``24:00``. Raises `BadBusinessHours`."""
        return cls(_minutes(opens), _minutes(closes))

    def written(self) -> tuple[str, str]:
        return _written(self.opens), _written(self.closes)


@dataclass(frozen=True, slots=True, kw_only=True)
class BusinessHours:
    """A week of shifts without its holidays. A shop that never named any is always there.

    Raises:
        BadBusinessHours: a week has seven days, at least one of them with a shift; shifts of a day
            do not overlap.
    """

    week: tuple[tuple[Shift, ...], ...] = ()
    """From Monday; empty: always."""
    holidays: frozenset[date] = frozenset()
    zone: ZoneInfo = _UTC

    def __post_init__(self) -> None:
        if len(self.holidays) > _MOST_HOLIDAYS:
            raise BadBusinessHours(f"there are at most {_MOST_HOLIDAYS} holidays")
        if not self.week:
            return
        if len(self.week) != 7 or not any(self.week):
            raise BadBusinessHours("a week has seven days, and at least one shift")
        for shifts in self.week:
            if len(shifts) > _MOST_SHIFTS:
                raise BadBusinessHours(f"a day has at most {_MOST_SHIFTS} shifts")
            if any(later.opens < earlier.closes for earlier, later in pairwise(shifts)):
                raise BadBusinessHours("the shifts of a day follow each other")

    @property
    def is_always(self) -> bool:
        return not self.week

    def is_open(self, at: datetime) -> bool:
        return self.next_opening(at) == at

    def next_opening(self, at: datetime) -> datetime:
        """This very moment, if somebody is there, else the beginning of the next shift."""
        if self.is_always:
            return at
        opens, _ = next(self._shifts(at))
        return max(at, opens)

    def after(self, start: datetime, work: timedelta) -> datetime:
        """When so much working time will have passed; none or less has passed already."""
        if self.is_always or work <= timedelta(0):
            return start + max(work, timedelta(0))
        for opens, closes in self._shifts(start):
            begins = max(start, opens)
            if closes - begins >= work:
                return begins + work
            work -= closes - begins
        raise AssertionError("weeks do not end")

    def between(self, start: datetime, end: datetime) -> timedelta:
        """How much working time lies between two moments; less than none if they are reversed."""
        if end < start:
            return -self.between(end, start)
        if self.is_always:
            return end - start
        passed = timedelta(0)
        for opens, closes in self._shifts(start):
            if opens >= end:
                break
            passed += min(end, closes) - max(start, opens)
        return passed

    def _shifts(self, at: datetime) -> Iterator[tuple[datetime, datetime]]:
        """Those that end after this moment, in order, without an end."""
        first = at.astimezone(self.zone).date()
        for days in count():
            day = first + timedelta(days=days)
            if day in self.holidays:
                continue
            for shift in self.week[day.weekday()]:
                opens, closes = self._moment(day, shift.opens), self._moment(day, shift.closes)
                if closes > max(at, opens):  # a clock set forward can swallow a whole shift
                    yield opens, closes

    def _moment(self, day: date, minutes: int) -> datetime:
        midnight = datetime.combine(day, time())
        local = midnight + timedelta(minutes=minutes)
        return local.replace(tzinfo=self.zone).astimezone(UTC)


def _minutes(text: str) -> int:
    hours, colon, minutes = text.partition(":")
    digits = hours + minutes
    if not (colon and len(hours) == len(minutes) == 2 and digits.isascii() and digits.isdecimal()):
        raise BadBusinessHours("a time is written as 09:00")
    if int(minutes) > 59:
        raise BadBusinessHours("an hour has sixty minutes")
    return int(hours) * 60 + int(minutes)


def _written(minutes: int) -> str:
    return f"{minutes // 60:02}:{minutes % 60:02}"
