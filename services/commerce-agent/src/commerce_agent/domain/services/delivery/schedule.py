"""Reads a pick-up or delivery time, and checks it against opening hours and lead time."""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Final

from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay, not_before
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours, week_of
from shared.kernel.errors import Detail, Invalid

MAX_DAYS_AHEAD: Final = 90
GRACE: Final = timedelta(minutes=5)
"""Lets a customer take the earliest time that was offered a moment ago."""
_STEP: Final = timedelta(minutes=15)
_TIME: Final = r"([01]?\d|2[0-3])[.:]([0-5]\d)"
_DAILY: Final = re.compile(rf"(?:setiap hari |daily )?{_TIME} ?[–-] ?{_TIME}(?: wib| wita?)?")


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
    opens = time(int(match[1]), int(match[2]))
    closes = time(int(match[3]), int(match[4]))
    return replace(business_hours, week=week_of([[(opens, closes)]] * 7))


def check_time(
    wanted: datetime,
    hours: BusinessHours,
    lead: timedelta,
    now: datetime,
    ready_day: ReadyDay | None = None,
) -> None:
    """Raise `TimeNotAvailable` unless the shop is open then, and has the lead time to prepare."""
    first = not_before(ready_day, now)
    ready = max(first, now + lead)
    if wanted < max(first, ready - GRACE):
        reason = "too_soon"
        problem = Detail("this time is too soon")
        start = ready
    elif wanted > first + timedelta(days=MAX_DAYS_AHEAD):
        reason = "too_far_ahead"
        problem = Detail("this time is too far ahead")
        start = ready
    elif not hours.is_open(wanted):
        reason = "closed"
        problem = Detail("the shop is closed then")
        start = wanted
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


_AT_ONCE: Final = re.compile(
    r"\b(?:se[cg]e(?:patnya|ra)|sekarang|skrg|kapan (?:s?aja|pun)|asap|now|any ?time"
    r"|as soon as possible)\b"
)
_IN_A_WHILE: Final = re.compile(
    r"\b(?:in )?(?P<count>\d{1,3}|setengah|se|satu|half an|an) ?"
    r"(?P<unit>jam|menit|mnt|hours?|min(?:ute)?s?)(?P<later> lagi)?\b"
)
_PERIOD: Final = r"pagi|siang|sore|malam|am|pm|morning|afternoon|evening|tonight"
_CLOCK: Final = re.compile(
    r"(?:\b(?P<lead>jam|jm|pukul|pkl|at|by|around)\.? ?)?(?P<half>(?:setengah|stgh) )?"
    r"(?<![\d.,:/+])(?P<hour>\d{1,2})(?:[.:](?P<minute>[0-5]\d)(?::00)?)?(?![\d/]|[.,:]\d)"
    rf"(?:-?an\b)?(?P<period> ?(?:{_PERIOD}|wib|wita?|o'?clock)\b)?"
)
_DAYS_AHEAD: Final = (
    ("lusa|day after tomorrow", 2),
    ("besok|bsk|esok|tomorrow", 1),
    ("hari ini|today|tonight|nanti", 0),
)
_WEEKDAYS: Final = (
    "senin|monday", "selasa|tuesday", "rabu|wednesday", "kamis|thursday", "jum'?at|friday",
    "sabtu|saturday", "minggu(?! depan)|sunday",
)  # fmt: skip
_MONTHS: Final = (
    "jan", "feb", "mar", "apr", "mei|may", "jun", "jul", "ag[us]|aug", "sep", "okt|oct", "nov",
    "des|dec",
)  # fmt: skip
_MONTH: Final = rf"(?:{'|'.join(_MONTHS)})[a-z]*"
_DATES: Final = tuple(
    re.compile(each)
    for each in (
        r"\b(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d)t?",
        r"\b(?P<day>\d{1,2})/(?P<month>\d{1,2})(?:/(?P<year>\d{4}))?\b",
        rf"\b(?P<day>\d{{1,2}})(?:st|nd|rd|th)? (?P<month>{_MONTH})(?: (?P<year>\d{{4}}))?\b",
        rf"\b(?P<month>{_MONTH}) (?P<day>\d{{1,2}})(?:st|nd|rd|th)?\b",
        r"\b(?:tanggal|tgl)\.? ?(?P<day>\d{1,2})\b",
    )
)
_TIME_WORD: Final = re.compile(
    rf"{_PERIOD}|{_MONTH}|{'|'.join((*_WEEKDAYS, *(names for names, _ in _DAYS_AHEAD)))}"
    r"|(?:di)?(?:ambil|kirim|antar|anter|jemput)(?:in|kan|nya)?|pick|pickup|up|collect|deliver(?:y|ed)?"
    r"|jam|jm|pukul|pkl|setengah|stgh|se?jam|satu|menit|mnt|lagi|hari|ini|tanggal|tgl|wib|wita?|an"
    r"|se[cg]e(?:patnya|ra)|sekarang|asap|now|sekitar|kira|saya|aku|sendiri|mau|tolong|sampai|ya|aja"
    r"|saja|deh|kak|buat|untuk|for|at|by|around|on|in|it|i|ll|will|please|hours?|min(?:ute)?s?|o|clock|th|st|nd|rd"
)
_UNREAD: Final = re.compile(r"\b(?:minggu depan|bulan depan|next (?:week|month)|kemarin)\b")


def means_at_once(text: str) -> bool:
    """Check for "secepatnya" and the like, which ask for no particular time."""
    return bool(_AT_ONCE.search(text.lower())) and not re.search(r"\d", text)


def is_only_time(text: str) -> bool:
    """Check that a text says nothing but when, as "diambil besok jam 10 ya" does."""
    return all(map(_TIME_WORD.fullmatch, re.findall(r"[a-z]+", text.lower())))


def names_day(text: str) -> bool:
    """Check for a date, a weekday or a word such as "besok"."""
    days = "|".join((*_WEEKDAYS, *(names for names, _ in _DAYS_AHEAD)))
    words = text.lower()
    return any(each.search(words) for each in _DATES) or bool(re.search(rf"\b(?:{days})\b", words))


def read_time(text: str, hours: BusinessHours, now: datetime) -> datetime | None:
    """Return the time that a text names, or ``None`` if it names no hour.

    Of several readings, such as 3 in the morning or afternoon, the first in the future at which the
    shop is open is taken.
    """
    words = text.lower()
    local = now.astimezone(hours.zone)
    if delay := _delay(words):
        return (local + delay).replace(second=0, microsecond=0)
    days, rest = _days(words, local.date())
    clocks = _clocks(rest)
    candidates = [datetime.combine(day, each, hours.zone) for day in days for each in clocks]
    if not candidates or _UNREAD.search(words):
        return None
    future = [each for each in candidates if each > now]
    return next((each for each in future if hours.is_open(each)), (future or candidates)[0])


def _delay(words: str) -> timedelta | None:
    match = _IN_A_WHILE.search(words)
    if match is None or not (match["later"] or match[0].startswith("in ")):
        return None
    count = match["count"]
    amount = int(count) if count.isdecimal() else 0.5 if count in ("setengah", "half an") else 1
    return timedelta(minutes=amount * (1 if match["unit"].startswith("m") else 60))


def _days(words: str, today: date) -> tuple[list[date], str]:
    """Return the days that a text can mean, and the text without its date."""
    for pattern in _DATES:
        if match := pattern.search(words):
            return list(_dates(match.groupdict(), today))[:1], words.replace(match[0], " ")
    for weekday, names in enumerate(_WEEKDAYS):
        if re.search(rf"\b(?:{names})\b", words):
            first = today + timedelta(days=(weekday - today.weekday()) % 7)
            return [first, first + timedelta(days=7)] if first == today else [first], words
    for names, ahead in _DAYS_AHEAD:
        if re.search(rf"\b(?:{names})\b", words):
            return [today + timedelta(days=ahead)], words
    return [today, today + timedelta(days=1)], words


def _dates(parts: dict[str, str | None], today: date) -> Iterator[date]:
    """Yield the dates with this day, and month and year if given. Without a year, none is past."""
    name = parts.get("month") or ""
    year = parts.get("year")
    months = [n for n, each in enumerate(_MONTHS, 1) if not name or re.match(each, name)]
    for each_year in [int(year)] if year else [today.year, today.year + 1]:
        for month in [int(name)] if name.isdecimal() else months:
            with suppress(ValueError):
                day = date(each_year, month, int(parts["day"] or 0))
                if day >= today or (year and day.year >= today.year - 1):
                    yield day


def _clocks(words: str) -> list[time]:
    """Return the times of day that a text can mean, the likelier first."""
    found = (
        m for m in _CLOCK.finditer(words) if m["lead"] or m["minute"] or m["period"] or m["half"]
    )
    match = next(found, None)
    if match is None or int(match["hour"]) > 23:
        return []
    hour = int(match["hour"])
    named = re.search(rf"(?<![a-z])(?:{_PERIOD})\b", words)
    period = named[0] if named else ""
    if hour > 12 or match["hour"].startswith("0") or (period == "siang" and hour >= 10):
        candidates = [hour]
    elif period in ("pagi", "am", "morning") or (period == "malam" and hour in (12, 1, 2, 3)):
        candidates = [hour % 12]
    elif period or hour <= 3 or hour == 12:
        candidates = [hour % 12 + 12]
    elif hour <= 6:  # a market opens before dawn
        candidates = [hour + 12, hour]
    else:
        candidates = [hour, hour + 12]
    minutes = -30 if match["half"] else int(match["minute"] or 0)  # "setengah 4" is 3.30
    return [time(*divmod((each * 60 + minutes) % (24 * 60), 60)) for each in candidates]
