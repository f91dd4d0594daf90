"""Turns a reading into bank lines, each with the earliest time that can be proved for it."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.origins import origin_of
from commerce_agent.domain.value_objects.bank_readings import (
    UNKNOWN_TIME,
    BadBankLine,
    BankReading,
    IncomingLine,
    LineSource,
    bank_zone,
)
from shared.kernel.errors import Detail

CLOCK_SKEW: Final = timedelta(minutes=10)
POSTING_DELAY: Final = timedelta(days=7)
"""A bank may date a transfer this much later, after a weekend or holidays."""
_FRESH_FOR: Final = timedelta(days=3)
_FIRST_DAY: Final = date(2000, 1, 1)


@dataclass(frozen=True, slots=True)
class BankCalendar:
    """The days of a shop's statements."""

    zone: ZoneInfo
    shop_zone: ZoneInfo

    @classmethod
    def of(cls, tenant: Tenant) -> BankCalendar:
        return cls(bank_zone(tenant.currency, tenant.timezone), ZoneInfo(tenant.timezone))

    def day_of(self, moment: datetime) -> date:
        return moment.astimezone(self.zone).date()

    def start_of(self, day: date) -> datetime:
        """Return the earlier of the bank's and the shop's midnight: a source may mean either."""
        return min(datetime.combine(day, time.min, zone) for zone in (self.zone, self.shop_zone))

    def noon_of(self, day: date) -> datetime:
        return datetime.combine(day, UNKNOWN_TIME, self.zone)


def read_lines(
    reading: BankReading, tenant: Tenant, account_id: UUID, *, at: datetime
) -> list[BankLine]:
    """Build a reading's lines, as if none were known yet. Raises `BadBankLine`."""
    calendar = BankCalendar.of(tenant)
    own_accounts = tenant.payment_settings.bank_accounts
    listed_until = reading.complete_until and calendar.day_of(reading.complete_until)
    last_start = None

    lines = []
    for incoming in reading.lines:
        day, booked_at = _day_and_time(incoming, calendar, at)
        if day is not None and calendar.start_of(day) <= at:
            last_start = calendar.start_of(day)
        is_recent = day is None or day >= calendar.day_of(at) - _FRESH_FOR
        source_id = incoming.source_id or None
        line = BankLine(
            tenant_id=tenant.id,
            account_id=account_id,
            amount=incoming.amount,
            currency=tenant.currency,
            text=incoming.text,
            balance=incoming.balance,
            day=day,
            booked_at=booked_at,
            paid_at=min(booked_at or (calendar.noon_of(day) if day else at), at),
            # A line that is not posted yet came after the posted ones above it.
            not_before=booked_at or last_start,
            origin=origin_of(incoming.text, own_accounts) if incoming.amount > 0 else None,
            sources=(reading.source,),
            feed_id=source_id if reading.source is LineSource.FEED else None,
            api_id=source_id if reading.source is LineSource.API else None,
            listed_from=reading.complete_from,
            listed_until=listed_until,
            is_fresh=is_recent and incoming.amount > 0,
            created_at=at,
        )
        lines.append(line)
    return lines


def note_absence(line: BankLine, absent_at: datetime | None, calendar: BankCalendar) -> None:
    """Let a new line without a time count from the last complete reading, which lacked it.

    A reading of a later day proves nothing: the line shows that it was not complete.
    """
    if absent_at is None or line.booked_at is not None:
        return
    if line.day is None or calendar.day_of(absent_at) <= line.day:
        line.record_absence(absent_at)


def _day_and_time(
    incoming: IncomingLine, calendar: BankCalendar, now: datetime
) -> tuple[date | None, datetime | None]:
    moment = incoming.time
    day = incoming.day or (moment.date() if moment else None)
    if day is None:
        return None, None
    if not _FIRST_DAY <= day <= calendar.day_of(now) + POSTING_DELAY:
        message = Detail("%(day)s is not a possible date for a bank line.", day=day.isoformat())
        raise BadBankLine(message, field="booked_at")
    # Midnight stands for an unknown time, and a time in the future has the wrong zone.
    if moment is None or moment.time() == time.min or moment > now + CLOCK_SKEW:
        return day, None
    return incoming.day or calendar.day_of(moment), moment.astimezone(UTC)
