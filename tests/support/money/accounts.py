"""Where the shop's money is: a list of what came into and left each account.

It imports no product code, and knows nothing of receipts, advances or the cash book.
"""

from collections import Counter
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta

BANK = "bank_transfer"
SAVINGS = "savings"
DRAWER = "cash"
QRIS = "qris"
PROVIDER = "link"
"""An account that customers pay into is named like their way to pay."""
BANKS = {BANK: "1234567890", SAVINGS: "5550001111"}
OPENING = {BANK: 5_000_000, SAVINGS: 750_000, DRAWER: 300_000}


@dataclass(eq=False)
class Movement:
    """Money that came into an account or left it, and that the books were told of."""

    account: str
    amount: int
    day: date
    is_reversed: bool = False
    is_undone_refund: bool = False
    """True for a reversed refund and its reversal, which only the balances count."""


@dataclass(eq=False)
class Line:
    """A transfer as the bank knows it, whether or not the books do."""

    id: str
    account: str
    amount: int
    text: str
    time: datetime
    posted_on: date
    """Statements show it as pending before this day."""
    balance: int
    sale: object = None
    """The order that its sender meant to pay."""
    movements: list = field(default_factory=list)
    is_reported: bool = False
    needs_staff: bool = False
    """True if the product is not expected to find its entry in the books."""

    def __repr__(self):
        return f"{self.id}:{self.amount}"

    @property
    def booked(self):
        return sum(each.amount for each in self.movements if not each.is_reversed)

    def is_far_from(self, day):
        """Check that an entry is too old to be linked. A round amount has only a day."""
        if self.amount % 500 == 0:
            return self.posted_on - day > timedelta(days=1)
        return self.time.date() - day > timedelta(days=5)


@dataclass
class Accounts:
    movements: list = field(default_factory=list)
    lines: list = field(default_factory=list)
    after_cut_off: date | None = None
    """For the rest of this day, the first bank posts transfers on the next one."""

    def balances(self, until=date.max):
        held = Counter(OPENING)
        for movement in self.movements:
            if not movement.is_reversed and movement.day <= until:
                held[movement.account] += movement.amount
        return held

    def lines_of(self, account):
        return [line for line in self.lines if line.account == account]

    def at_bank(self, account):
        return OPENING[account] + sum(line.amount for line in self.lines_of(account))

    def transfer(self, account, amount, text, at):
        """Let money come into a bank account or leave it."""
        is_late = account == BANK and at.date() == self.after_cut_off
        posted_on = at.date() + timedelta(days=is_late)
        balance = self.at_bank(account) + amount
        text = f"{text} {at:%d%m}"  # the day tells equal pending lines apart
        line = Line(f"L{len(self.lines)}", account, amount, text, at, posted_on, balance)
        self.lines.append(line)
        return line

    def book(self, account, amount, day, line=None):
        movement = Movement(account, amount, day)
        self.movements.append(movement)
        if line:
            line.needs_staff |= any(each.is_reversed for each in line.movements)
            line.needs_staff |= line.is_far_from(day)
            line.movements.append(movement)
        return movement

    def take_back(self, refund, today):
        """Reverse a refund. Unlike other entries, it stays in the balances of earlier days."""
        refund.is_reversed = True
        self.book(refund.account, refund.amount, refund.day).is_undone_refund = True
        self.book(refund.account, -refund.amount, today).is_undone_refund = True

    def unbooked(self, account, amount):
        """Return the transfers of an amount that the books lack."""
        return [e for e in self.lines_of(account) if e.amount == amount and not e.booked]

    def is_unmistakable(self, line):
        """Check that no other transfer or entry of a line's account ever had its amount."""
        others = (e for e in self.lines + self.movements if e not in (line, *line.movements))
        return not any((e.account, e.amount) == (line.account, line.amount) for e in others)
