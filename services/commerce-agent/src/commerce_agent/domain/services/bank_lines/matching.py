"""Recorded entries, and how their amounts and times compare with a bank line's."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY, BankCalendar
from commerce_agent.domain.services.payments.rounding import max_distance

MATCHER: Final = "bank"
"""The actor of what is booked or linked without a person."""
MAX_GAP: Final = POSTING_DELAY
"""The longest time between a line and the entry that it is linked to without a person."""
A_DAY: Final = timedelta(hours=36)
"""Reaches the next day's end from noon, which is the time of a line that has only a date."""
_EARLY_RECORDING: Final = timedelta(hours=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedEntry:
    """An entry of the books that no bank line is linked to."""

    ids: tuple[UUID, ...]
    """One id, or those of the receipts of one transfer for several customers."""
    kind: LinkKind
    amount: int
    """Negative for money that left the account."""
    at: datetime
    """When the money moved, if staff said so; otherwise `recorded_at`."""
    recorded_at: datetime
    label: str = ""
    """Its orders' numbers, or its note."""
    placed_at: datetime | None = None
    """When a receipt's first order was placed."""
    order_ids: tuple[UUID, ...] = ()
    payer_id: UUID | None = None
    """The one customer, or the account of `source`, that the money came from."""
    payer: str = ""
    """That customer's name."""
    source: AccountKind | None = None
    """The kind of account that paid it out, if a courier's or the QRIS account did."""
    has_code: bool = False
    """True if a receipt's orders have unique codes."""

    @property
    def is_from_courier(self) -> bool:
        return self.source is AccountKind.COURIER

    @property
    def id(self) -> UUID:
        return self.ids[0]

    @property
    def links(self) -> list[LineLink]:
        return [LineLink(kind=self.kind, entry_id=entry_id) for entry_id in self.ids]

    def distance(self, line: BankLine) -> timedelta:
        return abs(self.at - line.paid_at)

    def was_recorded_before(self, line: BankLine) -> bool:
        """Check for proof that the line's money moved later, so that it may be other money."""
        return line.not_before is not None and self.recorded_at < line.not_before - _EARLY_RECORDING

    def precedes(self, line: BankLine) -> bool:
        """Like `was_recorded_before`, but also by its stated time: a card is recorded late."""
        is_dated_before = line.not_before is not None and (
            self.at < line.not_before - _EARLY_RECORDING
        )
        return is_dated_before or self.was_recorded_before(line)

    def is_newer_than(self, line: BankLine, calendar: BankCalendar) -> bool:
        """Check whether a line came before both the receipt's order and its stated date.

        Such a line is not linked by itself, unless staff date the payment that early.
        """
        if self.placed_at is None:
            return False
        return is_older(line, min(self.placed_at, self.at), calendar)


def is_round(amount: int, currency: str) -> bool:
    """Check for a multiple of Rp500 or of 50 cents, which unrelated payments often share."""
    return amount % ((max_distance(currency) + 1) // 2) == 0


def is_older(line: BankLine, moment: datetime, calendar: BankCalendar) -> bool:
    """Check for proof that a line came before a moment, by more than entering a sale takes."""
    earliest = moment - _EARLY_RECORDING
    if line.booked_at is not None:
        return line.booked_at < earliest
    return line.created_at < earliest or calendar.day_of(line.paid_at) < calendar.day_of(earliest)


def is_accounted_for(line: BankLine, entries: Sequence[RecordedEntry]) -> bool:
    """Check whether one of these entries may be the line's money, even if that is not certain."""
    return any(e.amount == line.whole_amount and e.distance(line) <= MAX_GAP for e in entries)
