"""Stores what the search finds for recent credits, because Home cannot afford the search."""

from collections.abc import Sequence
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import find_candidates
from commerce_agent.application.tasks import bank_candidates_task, dispatch_alerts_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.services.bank_lines.candidates import Candidate


async def leave_to_staff(uow: UnitOfWork, lines: Sequence[BankLine]) -> None:
    """End the matcher's work on locked lines, and store the candidates of the recent credits."""
    now = await uow.now()
    for line in lines:
        line.leave_unmatched(at=now)

    recent = [line for line in lines if line.is_open_credit]
    found = await find_candidates(uow, recent)
    for line in recent:
        line.record_candidates(_ids_to_store(found[line.id]))


async def plan_search(uow: UnitOfWork, events: Sequence[OrderEvent]) -> None:
    """Have the open credits searched again, now that an order asks for another amount."""
    if await uow.bank_matches.has_open_credits():
        await uow.tx.enqueue(bank_candidates_task())


async def search_again(uow: UnitOfWork) -> None:
    """Update the stored candidates. Only the lines that change are locked, after the search."""
    lines = await uow.bank_matches.open_credits()
    found = await find_candidates(uow, lines)
    current = {line.id: _ids_to_store(found[line.id]) for line in lines}
    changed = [line.id for line in lines if line.candidate_ids != current[line.id]]
    if not changed:
        return
    for line in await uow.bank_lines.get_many(changed):
        line.record_candidates(current[line.id])
    if any(current[line_id] for line_id in changed):
        await uow.tx.enqueue(dispatch_alerts_task())


def _ids_to_store(candidates: Sequence[Candidate]) -> frozenset[UUID]:
    likely = [candidate for candidate in candidates if candidate.is_likely]
    mistaken = [candidate.paid_by.line_id for candidate in likely if candidate.paid_by]
    return frozenset([*mistaken, *(key for candidate in likely for key in candidate.open_ids)])
