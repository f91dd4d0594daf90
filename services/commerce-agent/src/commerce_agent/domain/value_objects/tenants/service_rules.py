"""A shop's customer service rules: business hours, SLA targets and AI settings."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from itertools import count, pairwise
from zoneinfo import ZoneInfo

from commerce_agent.domain.value_objects.text import paragraph
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid

_DAY = 24 * 60
_UTC = ZoneInfo("UTC")


class BadBusinessHours(Invalid):
    code = "bad_business_hours"
    message = "The business hours are not valid."


@dataclass(frozen=True, slots=True, order=True)
class Shift:
    """A work period, in minutes after local midnight. Raises `BadBusinessHours`."""

    opens: int
    closes: int

    def __post_init__(self) -> None:
        if not 0 <= self.opens < self.closes <= _DAY:
            raise BadBusinessHours("a shift must start before it ends, within one day")

    @classmethod
    def read(cls, opens: str, closes: str) -> Shift:
        """Parse times such as ``09:00``; a day ends at ``24:00``. Raises `BadBusinessHours`."""
        return cls(_minutes(opens), _minutes(closes))

    def written(self) -> tuple[str, str]:
        return _format_time(self.opens), _format_time(self.closes)


@dataclass(frozen=True, slots=True, kw_only=True)
class BusinessHours:
    """Weekly shifts and holidays. A shop without shifts is always open.

    Raises:
        BadBusinessHours: the week does not have seven days, has no shift, or shifts overlap.
    """

    week: tuple[tuple[Shift, ...], ...] = ()
    """Shifts per day, starting on Monday. Empty means always open."""
    holidays: frozenset[date] = frozenset()
    zone: ZoneInfo = _UTC

    def __post_init__(self) -> None:
        if len(self.holidays) > limits.HOLIDAYS:
            raise BadBusinessHours(
                Detail("at most %(limit)s holidays are allowed", limit=limits.HOLIDAYS)
            )
        if not self.week:
            return
        if len(self.week) != 7 or not any(self.week):
            raise BadBusinessHours("a week must have seven days and at least one shift")
        for shifts in self.week:
            if len(shifts) > limits.SHIFTS:
                raise BadBusinessHours(
                    Detail("a day has at most %(limit)s shifts", limit=limits.SHIFTS)
                )
            if any(later.opens < earlier.closes for earlier, later in pairwise(shifts)):
                raise BadBusinessHours("the shifts of a day must be in order and must not overlap")

    @property
    def is_always(self) -> bool:
        return not self.week

    def is_open(self, at: datetime) -> bool:
        return self.next_opening(at) == at

    def next_opening(self, at: datetime) -> datetime:
        """Return ``at`` if the shop is open then, otherwise the start of the next shift."""
        if self.is_always:
            return at
        opens, _ = next(self._shifts(at))
        return max(at, opens)

    def next_closing(self, at: datetime) -> datetime | None:
        """Return ``at`` if the shop is closed then, else when it closes within a week."""
        if self.is_always:
            return None
        closing = at
        for opens, closes in self._shifts(at):
            if opens > closing:
                return closing
            if closes - at > timedelta(weeks=1):
                break
            closing = closes
        return None

    def after(self, start: datetime, work: timedelta) -> datetime:
        """Add working time to ``start``. A zero or negative duration returns ``start``."""
        if self.is_always or work <= timedelta(0):
            return start + max(work, timedelta(0))
        for opens, closes in self._shifts(start):
            begins = max(start, opens)
            if closes - begins >= work:
                return begins + work
            work -= closes - begins
        raise AssertionError("unreachable: the shift iterator is infinite")

    def between(self, start: datetime, end: datetime) -> timedelta:
        """Return the working time between two times; negative if ``end`` is earlier."""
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
        """Yield the shifts that end after ``at``, in order and indefinitely."""
        first = at.astimezone(self.zone).date()
        for days in count():
            day = first + timedelta(days=days)
            if day in self.holidays:
                continue
            for shift in self.week[day.weekday()]:
                opens = self._to_utc(day, shift.opens)
                closes = self._to_utc(day, shift.closes)
                if closes > max(at, opens):  # a daylight saving change can skip a whole shift
                    yield opens, closes

    def _to_utc(self, day: date, minutes: int) -> datetime:
        midnight = datetime.combine(day, time())
        local = midnight + timedelta(minutes=minutes)
        return local.replace(tzinfo=self.zone).astimezone(UTC)


def _minutes(text: str) -> int:
    hours, colon, minutes = text.partition(":")
    digits = hours + minutes
    if not (colon and len(hours) == len(minutes) == 2 and digits.isascii() and digits.isdecimal()):
        raise BadBusinessHours("a time must have the form 09:00")
    if int(minutes) > 59:
        raise BadBusinessHours("minutes must be between 00 and 59")
    return int(hours) * 60 + int(minutes)


def _format_time(minutes: int) -> str:
    return f"{minutes // 60:02}:{minutes % 60:02}"


Opening = tuple[time, time]
"""Opening and closing time as on a shop's door. One that does not close later ends the next day."""


def week_of(days: Sequence[Sequence[Opening]]) -> tuple[tuple[Shift, ...], ...]:
    """Convert seven days of openings to shifts, splitting those that pass midnight."""
    week: list[list[Shift]] = [[] for _ in days]
    for number, openings in enumerate(days):
        for opening in openings:
            opens, closes = (each.hour * 60 + each.minute for each in opening)
            week[number].append(Shift(opens, closes if closes > opens else _DAY))
            if 0 < closes <= opens:
                week[(number + 1) % len(days)].append(Shift(0, closes))
    return tuple(tuple(sorted(shifts)) for shifts in week)


def openings_of(week: Sequence[Sequence[Shift]]) -> list[list[Opening]]:
    """Convert shifts to openings, joining those that continue after midnight."""
    days = [[(shift.opens, shift.closes) for shift in shifts] for shifts in week]
    for today, tomorrow in zip(days, [*days[1:], *days[:1]], strict=True):
        if today and tomorrow and today[-1][1] == _DAY and tomorrow[0][0] == 0:
            opens = today[-1][0]
            closes = tomorrow[0][1]
            if closes <= opens:
                today[-1] = (opens, closes)
                del tomorrow[0]
    return [[(_time(opens), _time(closes)) for opens, closes in day] for day in days]


def _time(minutes: int) -> time:
    return time(*divmod(minutes % _DAY, 60))


_MAX_SLA_TARGET = timedelta(days=60)


class BadServiceRules(Invalid):
    code = "bad_service_rules"
    message = "The service rules are not valid."


@dataclass(frozen=True, slots=True)
class SlaTarget:
    """SLA targets for first reply and resolution, in working time.

    Raises:
        BadServiceRules: a target is outside 1 minute to 60 days, or resolution comes first.
    """

    first_reply: timedelta
    resolution: timedelta

    def __post_init__(self) -> None:
        if not timedelta(minutes=1) <= self.first_reply <= self.resolution <= _MAX_SLA_TARGET:
            raise BadServiceRules(
                "SLA targets must be 1 minute to 60 days, with the first reply no later than the "
                "resolution"
            )


_H = timedelta(hours=1)
DEFAULT_SLA_TARGETS: Mapping[TicketPriority, SlaTarget] = {
    TicketPriority.LOW: SlaTarget(8 * _H, 40 * _H),
    TicketPriority.MEDIUM: SlaTarget(4 * _H, 24 * _H),
    TicketPriority.HIGH: SlaTarget(1 * _H, 8 * _H),
    TicketPriority.URGENT: SlaTarget(_H / 2, 4 * _H),
}
"""Tickets without a priority have no SLA timers."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceRules:
    """A shop's service settings. Raises `BadServiceRules`, `BadBusinessHours`, `BadText`."""

    week: tuple[tuple[Shift, ...], ...] = ()
    """Shifts as in `BusinessHours`, in the shop's time zone."""
    holidays: frozenset[date] = frozenset()
    targets: Mapping[TicketPriority, SlaTarget] = field(default_factory=lambda: DEFAULT_SLA_TARGETS)
    reopen_within: timedelta = timedelta(days=7)
    """Time in which a customer reply reopens a resolved ticket. After it the ticket is closed."""
    ai_returns_after: timedelta | None = timedelta(hours=12)
    """Time after the last staff message until the AI takes over again; ``None`` for never."""
    ai_makes_labels: bool = False
    """If true, the AI may create labels; otherwise it only uses existing ones."""
    away: str = ""
    """Extra text for the out-of-hours reply."""

    def __post_init__(self) -> None:
        BusinessHours(week=self.week, holidays=self.holidays)
        if TicketPriority.NONE in self.targets:
            raise BadServiceRules("priority none cannot have an SLA target")
        if not timedelta(days=1) <= self.reopen_within <= timedelta(days=90):
            raise BadServiceRules("the window for reopening tickets must be 1 to 90 days")
        pause = self.ai_returns_after
        if pause is not None and not timedelta(minutes=5) <= pause <= timedelta(days=30):
            raise BadServiceRules("the delay before the AI returns must be 5 minutes to 30 days")
        away = paragraph(self.away, field="away", max_length=limits.AWAY_MESSAGE)
        object.__setattr__(self, "away", away)
