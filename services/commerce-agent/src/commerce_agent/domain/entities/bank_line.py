"""Bank line: one movement on a bank account, and the entries of the books that explain it."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, fields, replace
from datetime import date, datetime
from decimal import ROUND_HALF_UP, Decimal
from enum import StrEnum
from typing import Final
from uuid import UUID

from commerce_agent.domain.events.bank_line_events import BankLineUnmatched
from commerce_agent.domain.value_objects.bank_readings import LineSource
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money


class BankLineNotFound(NotFound):
    code = "bank_line_not_found"
    message = "There is no such bank line."


class BankLineChanged(Conflict):
    """``data['id']`` is the source's id of the line."""

    code = "bank_line_changed"
    message = "This id belongs to a line with another amount or date."


class BankLineExplained(Conflict):
    code = "bank_line_explained"
    message = "This bank line is already in the books. Undo that first."


class NothingToUndo(Conflict):
    code = "nothing_to_undo"
    message = "This bank line is not in the books, so there is nothing to undo."


class BadLink(Invalid):
    code = "bad_bank_link"
    message = "The entries must be of this account, add up to the line, and have no other line."


class LineOrigin(StrEnum):
    """Where money comes from that is no customer's transfer."""

    QRIS = "qris"
    PAYOUT = "payout"
    OWN_TRANSFER = "own_transfer"


class LinkKind(StrEnum):
    RECEIPT = "receipt"
    REFUND = "refund"
    EXPENSE = "expense"
    ACCOUNT_ENTRY = "account_entry"


@dataclass(frozen=True, slots=True, kw_only=True)
class LineLink:
    kind: LinkKind
    entry_id: UUID
    """The id of the payment, the refund, the expense or the account's entry."""
    is_booked: bool = False
    """True if the entry was booked from the line, so that undoing reverses it."""
    corrected_from: int | None = None
    """A receipt's amount before its correction to the line. Undoing restores it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LineMarks:
    """What staff have said of a line beside its links. The fields are those of `BankLine`."""

    is_held: bool = False
    private_at: datetime | None = None
    rejected_ids: tuple[UUID, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LineReport:
    """What one reading said of a line. The fields after the first are those of `BankLine`."""

    import_id: UUID | None
    """``None`` if it cannot be undone: a feed's report, or one from before imports had ids."""
    text: str
    balance: Decimal | None
    day: date | None
    booked_at: datetime | None
    paid_at: datetime
    not_before: datetime | None
    origin: LineOrigin | None
    sources: tuple[LineSource, ...]
    feed_id: str | None
    api_id: str | None
    listed_from: date | None
    listed_until: date | None
    is_fresh: bool
    created_at: datetime

    def repeats(self, other: LineReport) -> bool:
        """Check for a feed or program that sends the same again. Each file counts by itself."""
        is_same = (self.sources, self.day, self.api_id) == (other.sources, other.day, other.api_id)
        return is_same and LineSource.FILE not in self.sources


_REPORTED: Final = tuple(each.name for each in fields(LineReport) if each.name != "import_id")


class BankLine(Aggregate):
    """A line of an account's statement, stored once however many sources report it."""

    id: UUID = field(default_factory=new_id)
    tenant_id: TenantId
    account_id: UUID
    amount: Decimal
    """Signed, in the units of `Money`, with two decimals."""
    currency: str
    text: str = ""
    balance: Decimal | None = None
    day: date | None
    """The bank's day; ``None`` until the bank posts the line."""
    booked_at: datetime | None = None
    """The bank's time, if a source gave a reliable one."""
    paid_at: datetime
    """`booked_at`, or else a time on the line's day. It dates what is booked from the line."""
    not_before: datetime | None = None
    """The earliest time at which the money can have moved; ``None`` if nothing proves one."""
    origin: LineOrigin | None = None
    sources: tuple[LineSource, ...]
    """Once the line is posted, only those that reported it with a day."""
    feed_id: str | None = None
    api_id: str | None = None
    listed_from: date | None = None
    listed_until: date | None = None
    """A reading that had this line was complete from `listed_from` until before this day."""
    reports: tuple[LineReport, ...] = ()
    """What each reading said, oldest first. Empty until an import reports the line."""
    links: tuple[LineLink, ...] = ()
    explained_at: datetime | None = None
    explained_by: str = ""
    is_held: bool = False
    """True once staff have undone or dismissed it. The matcher then leaves it to them."""
    private_at: datetime | None = None
    """When staff said that it is not the shop's money."""
    rejected_ids: frozenset[UUID] = frozenset()
    """The orders and entries that were its candidates when they said so."""
    candidate_ids: frozenset[UUID] | None = None
    """For Home, the orders and proposals that were likely at the last search, and any line that
    may have paid one of them by mistake. ``None`` before the first search."""
    awaits_match: bool = False
    is_fresh: bool = False
    """True for a credit that was recent when it was first read."""
    created_at: datetime
    version: int = 1

    @property
    def whole_amount(self) -> int:
        return int(self.amount.to_integral_value(ROUND_HALF_UP))

    @property
    def money(self) -> Money:
        """The amount as the books count it, without sen."""
        return Money(self.whole_amount, self.currency)

    @property
    def is_credit(self) -> bool:
        return self.amount > 0

    @property
    def is_by_hand(self) -> bool:
        """True if staff entered it, and the bank has not reported it."""
        return self.sources == (LineSource.MANUAL,)

    @property
    def is_explained(self) -> bool:
        return bool(self.links)

    @property
    def is_private(self) -> bool:
        # An undo may put the mark back on a line that has been explained since.
        return self.private_at is not None and not self.is_explained

    @property
    def entry_ids(self) -> list[UUID]:
        return [link.entry_id for link in self.links]

    @property
    def marks(self) -> LineMarks:
        rejected_ids = tuple(sorted(self.rejected_ids))
        return LineMarks(
            is_held=self.is_held, private_at=self.private_at, rejected_ids=rejected_ids
        )

    @property
    def is_open_to_matcher(self) -> bool:
        return not (self.is_explained or self.is_held or self.is_private)

    @property
    def is_open_credit(self) -> bool:
        """True if Home may ask about it. A private line returns there for a new order."""
        is_transfer = self.is_fresh and self.origin is None
        return is_transfer and not (self.is_explained or self.is_held or self.awaits_match)

    def merge(self, other: BankLine, import_id: UUID | None = None) -> None:
        """Take what another report of the same line adds. The text stays, and so stays erased."""
        report = replace(other._report(import_id), text=other.text if self.text else "")
        earlier = self.reports or (self._report(None),)
        if (self.reports or import_id) and not any(map(report.repeats, earlier)):
            self.reports = (*earlier, report)
        self._merge_report(report)

    def is_from(self, import_id: UUID) -> bool:
        return any(report.import_id == import_id for report in self.reports)

    def is_only_from(self, import_id: UUID) -> bool:
        return {report.import_id for report in self.reports} == {import_id}

    def record_import(self, import_id: UUID) -> None:
        """Note the import that brought this new line."""
        self.reports = (self._report(import_id),)

    def withdraw_report(self, import_id: UUID) -> None:
        """Become what the other readings said. The line must have another."""
        first, *later = (report for report in self.reports if report.import_id != import_id)
        self.reports = (first, *later)
        first = replace(first, text=first.text or self.text)
        for name in _REPORTED:
            setattr(self, name, getattr(first, name))
        for report in later:
            self._merge_report(report)

    def require_unexplained(self) -> None:
        """Raises `BankLineExplained`."""
        if self.is_explained:
            raise BankLineExplained

    def explain(self, links: Sequence[LineLink], *, actor: str, at: datetime) -> None:
        """Say which entries stand for this line. Raises `BankLineExplained`."""
        self.require_unexplained()
        self.unmark_private()
        self.links = tuple(links)
        self.awaits_match = False
        self.explained_by = actor
        self.explained_at = at

    def unlink(self) -> None:
        self.links = ()
        self.explained_by = ""
        self.explained_at = None

    def release(self) -> None:
        """Take the explanation back, and leave the line to staff."""
        self.unlink()
        self.is_held = True

    def leave_unmatched(self, *, at: datetime) -> None:
        """End the matcher's work on the line, and announce a recent credit that it has left."""
        self.awaits_match = False
        if self.is_fresh and self.is_open_to_matcher:
            self._record(
                BankLineUnmatched(tenant_id=self.tenant_id, occurred_at=at, line_id=self.id)
            )

    def record_candidates(self, ids: Iterable[UUID]) -> None:
        self.candidate_ids = frozenset(ids)

    def dismiss(self) -> None:
        """Leave the line unexplained, without asking staff about it again."""
        self.is_held = True

    def mark_private(self, rejected_ids: Iterable[UUID] = (), *, at: datetime) -> None:
        """Say that the money is not the shop's. Raises `BankLineExplained`."""
        self.require_unexplained()
        self.private_at = self.private_at or at
        self.rejected_ids = self.rejected_ids.union(rejected_ids)

    def unmark_private(self) -> None:
        self.private_at = None
        self.rejected_ids = frozenset()

    def restore_marks(self, marks: LineMarks) -> None:
        self.is_held = marks.is_held
        self.private_at = marks.private_at
        self.rejected_ids = frozenset(marks.rejected_ids)

    def disregard_remark(self) -> None:
        """Take the line for a customer's transfer, whose remark only resembled a bank's mark."""
        self.origin = None

    def queue_for_matching(self) -> None:
        self.awaits_match = True

    def record_absence(self, at: datetime) -> None:
        """Note that the bank did not yet list this line at that time."""
        self.not_before = max(at, self.not_before or at)

    def follow_correction(self, wrong_id: UUID, right_id: UUID) -> None:
        """Move the link of a corrected entry to its replacement."""
        self.links = tuple(
            replace(link, entry_id=right_id) if link.entry_id == wrong_id else link
            for link in self.links
        )

    def _report(self, import_id: UUID | None) -> LineReport:
        return LineReport(import_id=import_id, **{name: getattr(self, name) for name in _REPORTED})

    def _merge_report(self, other: LineReport) -> None:
        is_posted = self.day is None and other.day is not None
        # The next statement finds the line by the day and the balance that this one gave.
        prevails = is_posted or (other.day is not None and LineSource.FILE in other.sources)
        if is_posted:
            self.sources = other.sources
        elif other.day is not None or self.day is None:
            self.sources = tuple(dict.fromkeys((*self.sources, *other.sources)))
        self._merge_time(other, is_posted=is_posted)
        if prevails:
            self.day = other.day
        self.origin = self.origin or other.origin
        self.api_id = self.api_id or other.api_id
        if other.feed_id and (is_posted or not self.feed_id):
            self.feed_id = other.feed_id
        if other.balance is not None and (prevails or self.balance is None):
            self.balance = other.balance
        if other.listed_from and other.day == self.day and (is_posted or not self.listed_from):
            self.listed_from = other.listed_from
            self.listed_until = other.listed_until

    def _merge_time(self, other: LineReport, *, is_posted: bool) -> None:
        if self.booked_at is None and other.booked_at is not None:
            self.booked_at = other.booked_at
            self.paid_at = other.booked_at
            self.not_before = other.booked_at
        elif is_posted and other.not_before and other.not_before <= self.created_at:
            self.paid_at = min(self.paid_at, other.paid_at)
            self.not_before = max(other.not_before, self.not_before or other.not_before)
        elif self.booked_at is None and self.day and other.day and other.day < self.day:
            self.not_before = other.not_before
