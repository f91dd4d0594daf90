"""What a feed, a program or a file reports of a bank account."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time
from decimal import Decimal
from enum import StrEnum
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.errors import Invalid

UNKNOWN_TIME: Final = time(12)
"""The local time that is stored for money of which the bank or staff gave only the day."""

_MAX_AMOUNT: Final = 10**15


class BadBankLine(Invalid):
    """``data['field']`` names the value that is wrong."""

    code = "bad_bank_line"
    message = "The bank line is not valid."


class LineSource(StrEnum):
    FEED = "feed"
    API = "api"
    FILE = "file"
    MANUAL = "manual"


@dataclass(frozen=True, slots=True, kw_only=True)
class IncomingLine:
    """A line as its source gives it. Raises `BadBankLine`.

    Amounts are in the units of `Money`, and may have two decimals: a bank counts sen.
    """

    amount: Decimal
    """Negative for money that left the account."""
    text: str = ""
    day: date | None = None
    """``None``, without a time, for a line that the bank has not posted yet (``PEND``)."""
    time: datetime | None = None
    """Only if it is the bank's own time of the transfer."""
    balance: Decimal | None = None
    """The account's balance after this line."""
    source_id: str = ""

    def __post_init__(self) -> None:
        object.__setattr__(self, "text", tidy_line(self.text, max_length=limits.BANK_LINE_TEXT))
        if not _is_amount(self.amount) or not self.amount:
            message = "The amount must not be zero, and has at most 15 digits and two decimals."
            raise BadBankLine(message, field="amount")
        if self.balance is not None and not _is_amount(self.balance):
            message = "The balance has at most 15 digits and two decimals."
            raise BadBankLine(message, field="balance")


@dataclass(frozen=True, slots=True, kw_only=True)
class BankReading:
    """One account's lines from one source, oldest first. It names the account by number or id."""

    source: LineSource
    lines: Sequence[IncomingLine]
    account_number: str = ""
    account_id: UUID | None = None
    complete_from: date | None = None
    complete_until: datetime | None = None
    """With ``complete_from``, the span in which the account has no other lines than these."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Coverage:
    """When an account was last read, and up to when completely."""

    read_at: datetime
    complete_until: datetime | None


def bank_zone(currency: str, shop_timezone: str) -> ZoneInfo:
    """Return the zone of a statement's days. Indonesian banks use WIB in all of the country."""
    return ZoneInfo("Asia/Jakarta" if currency == "IDR" else shop_timezone)


def has_known_time(paid_at: datetime, currency: str, shop_timezone: str) -> bool:
    """Check that a moment is not `UNKNOWN_TIME`, in the bank's zone or the shop's."""
    zones = (bank_zone(currency, shop_timezone), ZoneInfo(shop_timezone))
    return all(paid_at.astimezone(zone).time() != UNKNOWN_TIME for zone in zones)


def _is_amount(value: Decimal) -> bool:
    return value.is_finite() and abs(value) < _MAX_AMOUNT and value == round(value, 2)
