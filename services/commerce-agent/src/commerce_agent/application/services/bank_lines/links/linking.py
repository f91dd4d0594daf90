"""Links bank lines and entries that are certainly the same money, whichever comes first.

Each function runs in the caller's transaction.
"""

from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import find_candidates
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.linking import certain_links
from commerce_agent.domain.services.bank_lines.matching import (
    MATCHER,
    MAX_GAP,
    RecordedEntry,
    is_accounted_for,
)

_SEARCHED: Final = MAX_GAP + timedelta(days=1)


async def link_lines(
    uow: UnitOfWork, lines: Sequence[BankLine], entries: Sequence[RecordedEntry]
) -> list[RecordedEntry]:
    """Link lines to those of the entries that are certain, and return the entries that are left.

    The caller has locked both. A link can remove another line's rival, so the search repeats.
    """
    calendar = BankCalendar.of(await uow.tenants.get(uow.tx.tenant_id))
    free = {entry.id: entry for entry in entries}
    taken: set[UUID] = set()
    while waiting := _with_equal_entry(lines, list(free.values())):
        ranked = await find_candidates(uow, waiting, taken=taken, with_hints=False)
        links = [pair for pair in certain_links(waiting, ranked, calendar) if pair[1].id in free]
        if not links:
            break
        now = await uow.now()
        for line, entry in links:
            line.explain(entry.links, actor=MATCHER, at=now)
            taken.add(entry.id)
            del free[entry.id]
    return list(free.values())


async def lock_certain_line(
    uow: UnitOfWork, entry: RecordedEntry, *, account_id: UUID | None
) -> BankLine | None:
    """Lock and return the line of an entry that is being recorded now, if that is certain."""
    day = entry.at.date()
    lines = await uow.bank_lines.unexplained(
        entry.amount, account_id=account_id, first_day=day - _SEARCHED, last_day=day + _SEARCHED
    )
    if not lines:
        return None
    calendar = BankCalendar.of(await uow.tenants.get(uow.tx.tenant_id))
    ranked = await find_candidates(uow, lines, new_entry=entry, with_hints=False)
    links = certain_links(lines, ranked, calendar)
    return next((line for line, linked in links if linked.id == entry.id), None)


def _with_equal_entry(
    lines: Sequence[BankLine], entries: Sequence[RecordedEntry]
) -> list[BankLine]:
    """Return the lines that are worth a search. Most lines of a large statement are not."""
    by_amount = defaultdict(list)
    for entry in entries:
        by_amount[entry.amount].append(entry)
    return [
        line
        for line in lines
        if not line.is_explained and is_accounted_for(line, by_amount[line.whole_amount])
    ]
