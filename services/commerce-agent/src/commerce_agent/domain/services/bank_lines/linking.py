"""The rule by which a bank line and a recorded entry are the same money, without a person."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.candidates import Candidate, OpenCredits, instalment
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.matching import A_DAY, MAX_GAP, RecordedEntry
from commerce_agent.domain.services.bank_lines.ranking import (
    certain_candidate,
    is_identified,
    is_rival,
    rank,
)
from shared.kernel.ids import new_id

_SAME_PAYER: Final = "customer"
"""The name on both sides of a comparison within one customer's money. She may have none."""


def certain_entries(
    line: BankLine, ranked: Sequence[Candidate], calendar: BankCalendar
) -> list[Candidate]:
    """Return the line's certain candidate, if it is an equal entry and has no rival.

    One payer's equal entries are interchangeable, so all of them are returned.
    """
    likely = [candidate for candidate in ranked if candidate.is_likely]
    if not likely:
        return []
    payer_id = likely[0].payer_id
    recorded = [each for each in likely if each.is_recorded and each.payer_id == payer_id]
    others = [each for each in likely if each not in recorded]
    return [
        candidate
        for candidate in recorded
        if _is_equal_entry(line, candidate, calendar)
        and certain_candidate(line, [candidate, *others]) is candidate
        and not any(is_rival(line, candidate, other) for other in others)
    ]


def certain_links(
    lines: Sequence[BankLine], ranked: Mapping[UUID, Sequence[Candidate]], calendar: BankCalendar
) -> Iterator[tuple[BankLine, RecordedEntry]]:
    """Give each certain entry to one line: a line with its payer's name, or else the nearest."""

    def remoteness(pair: tuple[BankLine, Candidate]) -> tuple[bool, timedelta]:
        line, candidate = pair
        return not candidate.is_named, candidate.entries[0].distance(line)

    pairs = [
        (line, candidate)
        for line in lines
        for candidate in certain_entries(line, ranked[line.id], calendar)
    ]
    taken: set[UUID] = set()
    for line, candidate in sorted(pairs, key=remoteness):
        [entry] = candidate.entries
        if taken.isdisjoint([line.id, entry.id]):
            taken.update([line.id, entry.id])
            yield line, entry


def as_line(amount: int, reported_at: datetime, tenant: Tenant, *, text: str = "") -> BankLine:
    """Describe money that a proof or a chat reports as a line, which is ranked but never stored."""
    return BankLine(
        tenant_id=tenant.id,
        account_id=new_id(),
        amount=Decimal(amount),
        currency=tenant.currency,
        text=text,
        day=None,
        paid_at=reported_at,
        not_before=reported_at,
        sources=(),
        created_at=reported_at,
    )


def is_same_transfer(
    amount: int,
    *,
    recorded_at: datetime,
    reported_at: datetime,
    tenant: Tenant,
    debts: Sequence[Order] = (),
) -> bool:
    """Check whether a customer's receipt and a report of its amount are certainly one transfer.

    The report, such as a proof, is ranked as a line would be. It could also pay her ``debts``.
    """
    report = as_line(amount, reported_at, tenant, text=_SAME_PAYER)
    entry = RecordedEntry(
        ids=(new_id(),),
        kind=LinkKind.RECEIPT,
        amount=amount,
        at=recorded_at,
        recorded_at=recorded_at,
        payer_id=debts[0].customer_id if debts else None,
        payer=_SAME_PAYER,
    )
    found = [Candidate.of_entries(report, [entry])]
    if debts:
        found.append(instalment(report, _SAME_PAYER, debts))

    ranked = rank(report, found, tenant, arrived=OpenCredits(set(), {}))
    receipt = next((each for each in ranked if each.entries), None)
    if receipt is None or receipt.entries[0].distance(report) > MAX_GAP:
        return False
    return not any(is_rival(report, receipt, other) for other in ranked if other is not receipt)


def _is_equal_entry(line: BankLine, candidate: Candidate, calendar: BankCalendar) -> bool:
    """Check for one entry of the line's amount and time. Anything else takes staff's tap."""
    if candidate.is_sum or not candidate.is_exact:
        return False
    [entry] = candidate.entries
    # A line without a time may have been posted days after the money moved.
    is_too_early = line.booked_at is not None and entry.was_recorded_before(line)
    max_gap = MAX_GAP if is_identified(line, candidate) and not is_too_early else A_DAY
    return entry.distance(line) <= max_gap and not entry.is_newer_than(line, calendar)
