"""The rules by which a QRIS settlement books itself as a move from the QRIS account."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from typing import Final, NamedTuple

from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY, BankCalendar
from commerce_agent.domain.services.bank_lines.moves import qris_fee
from commerce_agent.domain.services.bank_lines.origins import is_marked_by_bank

BOOKED_WITHIN: Final = timedelta(days=62)
"""An older settlement is left to staff. This covers last month's statement."""
_RECORDED_LATE: Final = timedelta(days=2)
"""Staff may record a sale this long after its settlement, without giving its time."""


class QrisReceipt(NamedTuple):
    amount: int
    at: datetime


def settlement_gross(line: BankLine) -> int | None:
    """Return what customers paid, if the line is a settlement that may book itself."""
    is_open = line.origin is LineOrigin.QRIS and line.is_open_to_matcher and not line.is_by_hand
    if is_open and is_marked_by_bank(line.text, ()):
        return line.whole_amount + (qris_fee(line) or 0)
    return None


def settleable_sums(
    line: BankLine, receipts: Sequence[QrisReceipt], held: int, calendar: BankCalendar
) -> set[int]:
    """Return the sums that a line may settle: one day's receipts, or all up to the bank's cut-off.

    ``receipts`` are in order and reach to the present. ``held`` is the QRIS account's balance.
    """
    recent = [receipt for receipt in receipts if receipt.at >= line.paid_at - POSTING_DELAY]
    by_day = Counter[date]()
    for receipt in recent:
        by_day[calendar.day_of(receipt.at)] += receipt.amount

    sums = {total for day, total in by_day.items() if day <= calendar.day_of(line.paid_at)}
    sums.update(_unsettled_sums(recent, held, until=line.paid_at + _RECORDED_LATE))
    return {total for total in sums if total <= held}


def _unsettled_sums(
    receipts: Sequence[QrisReceipt], held: int, *, until: datetime
) -> Iterator[int]:
    """Yield, for each receipt, what is unsettled without the later ones."""
    for receipt in reversed(receipts):
        if receipt.at <= until:
            yield held
        held -= receipt.amount
