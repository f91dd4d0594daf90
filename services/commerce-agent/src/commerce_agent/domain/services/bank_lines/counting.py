"""Counts a line once, however often and by whichever source it is reported.

Lines are paired one to one, so a reading with two equal transfers needs two stored lines. The
strongest evidence is used first, for all lines, so that a weak pair cannot take a line from it.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Sequence
from datetime import date
from decimal import Decimal
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine, BankLineChanged
from commerce_agent.domain.services.bank_lines.dating import CLOCK_SKEW, POSTING_DELAY
from commerce_agent.domain.value_objects.bank_readings import LineSource
from shared.kernel.errors import Detail

_KEYS: Final[Sequence[Callable[[BankLine], tuple[Hashable, ...]]]] = (
    lambda line: (line.balance, line.booked_at),
    lambda line: (line.balance, str(line.day)),
    lambda line: (line.booked_at,),
    lambda line: (line.balance,),
    lambda line: (str(line.day), line.text),
    lambda line: (line.day,),
    lambda line: (line.text,),
    lambda _: (),
)
"""What a pair shares beside its amount, the strongest first. ``None`` equals nothing."""


def find_known(incoming: Sequence[BankLine], stored: Sequence[BankLine]) -> dict[UUID, BankLine]:
    """Return, by an incoming line's id, the line that it repeats. The other lines are new.

    Raises:
        BankLineChanged: a program used an id again for another line.
    """
    known = _pair_by_id(incoming, stored)
    taken = {line.id for line in known.values()}
    both = [*stored, *incoming]
    for key_of in _KEYS:
        free: dict[Hashable, list[BankLine]] = defaultdict(list)
        for line in stored:
            if line.id not in taken and None not in key_of(line):
                free[line.amount, key_of(line)].append(line)

        for line in incoming:
            others = [] if line.id in known else free.get((line.amount, key_of(line)), [])
            alike = (other for other in others if _may_be_same(line, other))
            same = next((other for other in alike if not _are_successive(line, other, both)), None)
            if same is not None:
                others.remove(same)
                taken.add(same.id)
                known[line.id] = same
    # A line that repeats another of its reading stands for whatever that one repeats.
    return {line_id: known.get(same.id, same) for line_id, same in known.items()}


def find_copies(lines: Sequence[BankLine], others: Sequence[BankLine]) -> list[BankLine]:
    """Return those of ``others`` that have the amount, day, text and balance of a line."""
    printed = {(line.amount, line.day, line.text, line.balance) for line in lines}
    return [each for each in others if (each.amount, each.day, each.text, each.balance) in printed]


def find_opposites(lines: Sequence[BankLine], others: Sequence[BankLine]) -> list[BankLine]:
    """Return those of ``others`` that are one of the lines, read with the other sign."""
    by_amount: defaultdict[tuple[Decimal, date | None], list[BankLine]] = defaultdict(list)
    for line in lines:
        by_amount[-line.amount, line.day].append(line)
    return [
        other
        for other in others
        if any(_is_same_row(line, other) for line in by_amount.get((other.amount, other.day), ()))
    ]


def closing_balance(lines: Sequence[BankLine]) -> Decimal | None:
    """Return the balance after one day's lines, which may have been read in any order."""
    listed = [(line.balance, line.amount) for line in lines if line.balance is not None]
    starts = [balance - amount for balance, amount in listed]
    ends = [balance for balance, _ in listed]
    last = ends[-1] if ends else None
    for start in starts:
        if start in ends:
            ends.remove(start)
    return ends[-1] if ends else last


def lines_following(lines: Sequence[BankLine], others: Sequence[BankLine]) -> list[BankLine]:
    """Return those of ``others`` that continue the running balances of ``lines``, in order."""
    ends = {line.balance for line in lines}
    known = {(line.amount, line.balance) for line in lines}
    starts = {
        line: line.balance - line.amount
        for line in others
        if line.balance is not None and (line.amount, line.balance) not in known
    }
    following: list[BankLine] = []
    while found := next((line for line, start in starts.items() if start in ends), None):
        del starts[found]
        following.append(found)
        ends.add(found.balance)
    return following


def _pair_by_id(incoming: Sequence[BankLine], stored: Sequence[BankLine]) -> dict[UUID, BankLine]:
    """Pair lines by their source's id, which may also be repeated within the reading."""
    by_id = {key: line for line in stored for key in _ids(line)}
    known = {}
    for line in incoming:
        for key in _ids(line):
            first = by_id.setdefault(key, line)
            if first is not line:
                _require_unchanged(line, first)
                known[line.id] = first
    return known


def _ids(line: BankLine) -> list[tuple[LineSource, str]]:
    ids = ((LineSource.FEED, line.feed_id), (LineSource.API, line.api_id))
    return [(source, source_id) for source, source_id in ids if source_id]


def _require_unchanged(line: BankLine, first: BankLine) -> None:
    """Refuse a program's mistake. A feed cannot mend one, so there the first report stands."""
    is_far = line.day and first.day and abs(line.day - first.day) > POSTING_DELAY
    if line.api_id and (line.amount != first.amount or is_far):
        message = Detail(
            "The id %(id)s belongs to a line with another amount or date. Nothing was added.",
            id=line.api_id,
        )
        raise BankLineChanged(message, id=line.api_id)


def _may_be_same(new: BankLine, old: BankLine) -> bool:
    """Check two lines of one amount for anything that tells them apart."""
    if new.booked_at and new.booked_at > old.created_at + CLOCK_SKEW:
        return False  # the old line was read before this transfer was made
    if LineSource.MANUAL in new.sources and LineSource.MANUAL in old.sources:
        return False
    if (new.feed_id and old.feed_id) or (new.api_id and old.api_id):
        # A feed may give a line another id when the bank posts it.
        return (new.day is None) != (old.day is None) and _has_same_balance(new, old)
    if new.day is None and old.day is None:
        may_still_be_pending = new.created_at - old.created_at <= POSTING_DELAY
        return not _has_other_balance(new, old) or (may_still_be_pending and new.text == old.text)
    if new.day is None or old.day is None:
        pending, posted = (new, old) if new.day is None else (old, new)
        return _may_be_posted_as(pending, posted)
    return _may_be_same_posted(new, new.day, old, old.day)


def _are_successive(new: BankLine, old: BankLine, lines: Sequence[BankLine]) -> bool:
    """Check whether the balances prove that a pending line and an equal one are two transfers."""
    if (new.day and old.day) or not _has_other_balance(new, old):
        return False
    balances = (new.balance, old.balance)
    if any(line.balance in balances and line.amount != new.amount for line in lines):
        return False  # another line ends at that balance too, so the bank may have reordered them
    return new in lines_following([old], lines) or old in lines_following([new], lines)


def _may_be_posted_as(pending: BankLine, posted: BankLine) -> bool:
    assert posted.day is not None
    read_on = pending.created_at.date()
    if posted.day > read_on + POSTING_DELAY:
        return False
    if pending.listed_until and posted.day < pending.listed_until:
        return False  # the pending line's reading had all of that day
    if _has_same_balance(pending, posted):
        return True
    is_same_text = pending.text == posted.text
    if _has_other_balance(pending, posted):
        # Posting can reorder lines. A later reading that overlaps must have the pending one.
        overlaps = _lists(posted, pending.listed_until) and posted.created_at >= pending.created_at
        return pending.listed_until is not None and (is_same_text or overlaps)
    return is_same_text or bool(pending.listed_until) or posted.day >= read_on - POSTING_DELAY


def _may_be_same_posted(new: BankLine, new_day: date, old: BankLine, old_day: date) -> bool:
    is_same_source = new.sources[0] in old.sources
    if new_day != old_day:
        if is_same_source or abs(new_day - old_day) > POSTING_DELAY:
            return False
        if new.balance is not None and old.balance is not None:
            return new.balance == old.balance
        # The bank posted it later, if its statement lacks it on the day of the transfer.
        return _lists(new if new_day > old_day else old, min(new_day, old_day))

    if not is_same_source and (_has_whole_day(new) or _has_whole_day(old)):
        return True  # sources can order a day differently, so the number of lines decides
    if _has_whole_day(new) and _has_whole_day(old):
        return True  # so can a bank's PDF and its CSV file
    if new.booked_at and old.booked_at and abs(new.booked_at - old.booked_at) > CLOCK_SKEW:
        return _has_same_balance(new, old) and not is_same_source
    return not _has_other_balance(new, old)


def _is_same_row(one: BankLine, other: BankLine) -> bool:
    """Check that two lines share their time, balance or text, and differ in no time or balance."""
    has_times = one.booked_at is not None and other.booked_at is not None
    if (has_times and one.booked_at != other.booked_at) or _has_other_balance(one, other):
        return False
    return has_times or _has_same_balance(one, other) or one.text == other.text


def _has_same_balance(one: BankLine, other: BankLine) -> bool:
    return one.balance is not None and one.balance == other.balance


def _has_other_balance(one: BankLine, other: BankLine) -> bool:
    return None not in (one.balance, other.balance) and one.balance != other.balance


def _lists(line: BankLine, day: date | None) -> bool:
    """Check whether the complete reading that had this line began by that day."""
    return line.listed_from is not None and day is not None and line.listed_from <= day


def _has_whole_day(line: BankLine) -> bool:
    is_over = line.day is not None and line.day < (line.listed_until or line.day)
    return is_over and _lists(line, line.day)
