"""The dates and times of a statement, as banks write them and as Excel rewrites them."""

import re
from calendar import monthrange
from collections.abc import Container, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from enum import Enum, auto
from typing import Final

from commerce_agent.application.services.imports.table import DateText
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY
from commerce_agent.domain.services.imports.cells import Cell

_MONTHS: Final = (
    "jan", "feb|peb", "mar", "apr", "mei|may", "jun", "jul", "ag[ust]|aug", "sep", "okt|oct",
    "no[vp]", "des|dec",
)  # fmt: skip
_NAME: Final = rf"(?P<name>(?:{'|'.join(_MONTHS)})[a-z]*)\.?"
_YEAR: Final = r"(?P<year>(?:20)?\d\d)"
_DATES: Final = tuple(
    re.compile(rf"(?:[a-z']+, )?{each}(?:(?:t|,? )(?P<time>\d\d?[:.]\d\d.*))?")
    for each in (
        r"(?P<year>20\d\d)(?P<mark>[-/.]?)(?P<month>\d\d)(?P=mark)(?P<day>\d\d)",
        rf"(?P<day>\d\d?)/(?P<month>\d\d?)(?:/{_YEAR})?",
        rf"(?P<day>\d\d?)[-.](?P<month>\d\d?)[-.]{_YEAR}",
        rf"(?P<day>\d\d?)[-/ ]?{_NAME}(?:[-/ ]?{_YEAR})?",
        rf"{_NAME} (?P<day>\d\d?),? {_YEAR}",
    )
)
_TIME: Final = re.compile(
    r"(?P<hour>\d\d?)[:.](?P<minute>\d\d)(?:[:.](?P<second>\d\d)(?:\.\d+)?)? ?(?P<half>[ap]m)?"
    r" ?(?P<zone>wib|wita|wit|utc|z|[+-]\d\d:?\d\d)?"
)
_ZONES: Final = {"wib": "+07:00", "wita": "+08:00", "wit": "+09:00", "utc": "Z", "z": "Z"}
_SERIAL: Final = re.compile(r"[45]\d{4}(?:\.\d+)?")
"""A date that has lost its format in Excel, as a count of days: 2009 to 2064."""
_EXCEL_EPOCH: Final = date(1899, 12, 30)
_PERIOD_DASH: Final = re.compile(r" (?:-|s/d|s\.d\.?|sd|to|sampai) |–|(?<=/\d{4})-", re.IGNORECASE)
_PRINTED_DATE: Final = r"\d\d?[-/ ](?:\d\d?|[a-z]{3,9})[-/ ](?:20)?\d\d|20\d\d-\d\d-\d\d"
_PRINTED_PERIOD: Final = re.compile(
    rf"\b({_PRINTED_DATE}|\d\d?(?: [a-z]{{3,9}})?) ?(?:-|s[/.]?d\.?|to|sampai|hingga) ?"
    rf"({_PRINTED_DATE})\b"
)
_PRINTED_MONTH: Final = re.compile(rf"(?:period|bulan|statement|laporan)\D*\b{_NAME} (20\d\d)")


class Notation(Enum):
    """How a date is written, which says what Excel may have done to it."""

    PADDED = auto()
    """``05/11/2026``, as banks write it."""
    UNPADDED = auto()
    """``5/11/2026``, as Excel saves a CSV file, in its own order of day and month."""
    TYPED = auto()
    """A workbook's date. Excel may have swapped the day and the month, or added a year."""
    PLAIN = auto()
    """``2026-11-05`` or ``05 Nov 2026``."""


_NUMERIC: Final = frozenset({Notation.PADDED, Notation.UNPADDED})
_CONVERTED: Final = frozenset({Notation.TYPED, Notation.PLAIN})


@dataclass(frozen=True, slots=True)
class Period:
    """A span of days, both included."""

    first: date
    last: date

    def distance(self, day: date) -> timedelta:
        return max(self.first - day, day - self.last, timedelta(0))


@dataclass(frozen=True, slots=True)
class WrittenDate:
    """A date as one cell has it. It may not exist, or not before `read_days` swaps it."""

    day: int
    month: int
    year: int | None
    notation: Notation
    time_of_day: time | None = None

    def resolve(self, period: Period) -> date | None:
        """Return the day, in the year nearest to ``period`` if it has none of its own."""
        years = [self.year] if self.year else range(period.last.year + 1, period.first.year - 2, -1)
        days = []
        for year in years:
            with suppress(ValueError):
                days.append(date(year, self.month, self.day))
        return min(days, key=period.distance, default=None)


def read_date(cell: Cell | None) -> WrittenDate | None:
    """Read a date, day first, with its time if it has one. ``None`` if the cell is no date."""
    text = _plain(cell)
    if _SERIAL.fullmatch(text):
        day = _EXCEL_EPOCH + timedelta(days=float(text))
        moment = datetime.combine(day, time()) + timedelta(seconds=round(float(text) % 1 * 86400))
        return WrittenDate(day.day, day.month, day.year, Notation.TYPED, moment.time())
    match = next(filter(None, (pattern.fullmatch(text) for pattern in _DATES)), None)
    if match is None:
        return None
    parts = match.groupdict()
    if isinstance(cell, DateText):
        notation = Notation.TYPED
    elif "name" in parts or "mark" in parts:
        notation = Notation.PLAIN
    else:
        is_padded = len(parts["day"]) == len(parts["month"]) == 2
        notation = Notation.PADDED if is_padded else Notation.UNPADDED
    month = _month_named(parts["name"]) if "name" in parts else int(parts["month"])
    year = 2000 + int(parts["year"][-2:]) if parts["year"] else None
    return WrittenDate(int(parts["day"]), month, year, notation, read_time(parts["time"]))


def read_time(cell: Cell | None) -> time | None:
    """Read ``09:14:05 WIB``, ``10.15`` or ``2:30 PM``. ``None`` if the cell is no time."""
    match = _TIME.fullmatch(_plain(cell))
    if match is None:
        return None
    hour = int(match["hour"])
    if match["half"]:
        hour = hour % 12 + (12 if match["half"] == "pm" else 0)
    if hour > 23:  # 24:00 would be read as the start of the day
        return None
    zone = _ZONES.get(match["zone"], match["zone"] or "")
    try:
        return time.fromisoformat(f"{hour:02}:{match['minute']}:{match['second'] or '00'}{zone}")
    except ValueError:
        return None


def read_time_column(cell: Cell | None) -> time | None:
    """Read a cell of a column of times, where BRI writes 08:05:09 as ``80509``."""
    text = _plain(cell)
    if re.fullmatch(r"\d{1,6}", text):
        digits = text.zfill(6)
        text = f"{digits[:2]}:{digits[2:4]}:{digits[4:]}"
    return read_time(text)


def is_pending(cell: Cell | None) -> bool:
    """Check for the word that BCA prints in place of a date until it posts a transfer."""
    return _plain(cell) in ("pend", "pending")


def read_period(text: str) -> Period | None:
    """Read ``01/11/2026 - 30/11/2026``. ``None`` if the text is anything else."""
    ends = [read_date(part) for part in _PERIOD_DASH.split(text)]
    try:
        first, last = (date(end.year, end.month, end.day) for end in ends if end and end.year)
    except ValueError:
        return None
    return Period(first, last) if first <= last else None


def find_period(text: str) -> Period | None:
    """Find a period among other words, also as ``1 - 30 Nov 2026`` or ``Periode: Mei 2026``."""
    if span := _PRINTED_PERIOD.search(text.lower()):
        start, end = span.groups()
        shared = end.split()[len(start.split()) :]
        return read_period(" ".join([start, *shared, "-", end]))
    if month := _PRINTED_MONTH.search(text.lower()):
        first = date(int(month[2]), _month_named(month["name"]), 1)
        return Period(first, first.replace(day=monthrange(first.year, first.month)[1]))
    return None


def read_days(
    column: Sequence[WrittenDate], period: Period | None, today: date
) -> list[date | None]:
    """Turn a column of dates into days, with ``None`` for one that does not exist.

    The day comes first, unless the file shows that Excel has swapped it with the month: a date
    does not exist or lies outside the period, or the dates are rewritten and lie closer together
    when swapped. A missing year is that of the period, or else the latest possible.
    """
    latest = today + POSTING_DELAY
    years_from = period or Period(latest - timedelta(days=364), latest)
    notations = {written.notation for written in column}
    is_mixed = bool(notations & _NUMERIC and notations & _CONVERTED)
    is_rewritten = is_mixed or Notation.UNPADDED in notations

    def misfit(days: Sequence[date]) -> tuple[int, timedelta]:
        outside = sum(bool(period.distance(day)) for day in days) if period else 0
        return outside, max(days) - min(days) if is_rewritten else timedelta(0)

    readings = [list(column), _swapped(column, _NUMERIC), _swapped(column, _CONVERTED)]
    if period and Notation.TYPED in notations:
        readings += [[replace(written, year=None) for written in each] for each in readings]
    resolved = [[written.resolve(years_from) for written in reading] for reading in readings]
    possible = [days for days in resolved if days and None not in days]
    return min(possible, key=lambda days: misfit(list(filter(None, days))), default=resolved[0])


def _swapped(column: Sequence[WrittenDate], notations: Container[Notation]) -> list[WrittenDate]:
    return [
        replace(written, day=written.month, month=written.day)
        if written.notation in notations
        else written
        for written in column
    ]


def _month_named(name: str) -> int:
    return next(number for number, start in enumerate(_MONTHS, 1) if re.match(start, name))


def _plain(cell: Cell | None) -> str:
    return " ".join(str(cell or "")[:80].lower().split()).removeprefix("'")
