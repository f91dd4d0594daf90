"""Undoing an import of bank lines, and staff's decisions on a line."""

from collections.abc import Sequence
from datetime import datetime, time
from uuid import UUID

from commerce_agent.application.services.activity.payments import reverse_entered
from commerce_agent.application.services.activity.undoing import Remainder, Undoing
from commerce_agent.application.services.bank_lines.matching.acceptance import (
    lock_orders_of,
    restore_amounts,
)
from commerce_agent.application.services.bank_lines.matching.bookings import reverse_booked
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.tasks import bank_candidates_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import OpeningBalanceSet, OpeningBalanceTaken
from commerce_agent.domain.entities.activity.bank import ImportStep, LineExplained, LineStep
from commerce_agent.domain.entities.bank_line import BankLine, LinkKind, NothingToUndo
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY, BankCalendar
from commerce_agent.domain.services.bank_lines.matching import MATCHER
from commerce_agent.domain.value_objects.bank_readings import Coverage
from commerce_agent.domain.value_objects.ids import PaymentId
from shared.kernel.errors import Detail


async def restore_line(uow: UnitOfWork, step: LineStep, undoing: Undoing) -> None:
    line = await uow.bank_lines.get(step.line_id)
    if isinstance(step, LineExplained):
        line.unlink()
    line.restore_marks(step.before)
    await uow.tx.enqueue(bank_candidates_task())


async def release_line(uow: UnitOfWork, step: LineExplained, undoing: Undoing) -> None:
    """Take back an explanation that has no step, and leave the line to staff.

    The platform or an earlier release made it. Raises `NothingToUndo`.
    """
    line = await uow.bank_lines.get(step.line_id)
    if not line.is_explained:
        raise NothingToUndo
    links = line.links
    await uow.activity.note_undone(step)
    await _reverse_bookings(uow, line, undoing)
    line.release()
    await restore_amounts(uow, links, actor=undoing.actor, rng=undoing.rng)


async def take_back_import(uow: UnitOfWork, step: ImportStep, undoing: Undoing) -> None:
    """Delete the lines that only this import brought, and reverse what they booked by themselves.

    Its other lines become what their other readings said.
    """
    coverage = await uow.bank_lines.lock_coverage(step.account_id)
    seen = await uow.bank_lines.of_import(step.account_id, step.import_id)
    await lock_orders_of(uow, [key for line in seen for key in line.entry_ids])
    lines = await uow.bank_lines.get_many([line.id for line in seen])
    own = [line for line in lines if line.is_only_from(step.import_id)]
    await _require_undecided(uow, own, undoing)
    if not all(line.is_by_hand for line in own):
        await _require_own_opening(uow, step, undoing)

    explained = [line for line in own if line.is_explained]
    # A balance is taken back before its deposit.
    for line in sorted(explained, key=lambda line: line.explained_at or line.paid_at, reverse=True):
        await _reverse_bookings(uow, line, undoing)
        line.unlink()
    for line in lines:
        if not line.is_only_from(step.import_id):
            line.withdraw_report(step.import_id)
    await uow.flush()
    await uow.bank_lines.remove(own)

    await _withdraw_coverage(uow, step.account_id, coverage, step.coverage)
    await _queue_equal_lines(uow, explained)
    await uow.tx.enqueue(bank_candidates_task())


async def _require_undecided(uow: UnitOfWork, lines: Sequence[BankLine], undoing: Undoing) -> None:
    for line in lines:
        is_decided = line.is_private or (line.is_explained and line.explained_by != MATCHER)
        if is_decided or (line.is_held and await uow.activity.standing(line.id, LineStep)):
            message = Detail("Someone has decided on a line of this import since. Undo that first.")
            raise await undoing.later_step(line.id, LineStep, message=message)


async def _require_own_opening(uow: UnitOfWork, step: ImportStep, undoing: Undoing) -> None:
    """Raise `LaterStep` if the account's opening balance was computed with this import's lines."""
    openings = await uow.activity.standing(step.account_id, OpeningBalanceSet)
    if not openings or not isinstance(openings[-1].step, OpeningBalanceTaken):
        return
    taken = openings[-1].done
    if taken is not None and taken.created_at >= step.coverage.read_at:
        message = Detail("The opening balance was taken from these lines since. Undo that first.")
        raise await undoing.later_step(step.account_id, OpeningBalanceSet, message=message)


async def _reverse_bookings(uow: UnitOfWork, line: BankLine, undoing: Undoing) -> None:
    for link in [link for link in line.links if link.is_booked]:
        if link.kind is not LinkKind.RECEIPT:
            await reverse_booked(uow, link, actor=undoing.actor, reason="")
            continue
        entries = await entries_of(uow, PaymentId(link.entry_id))
        if await uow.activity.has_notified_customer(
            entries[-1].order_ids, since=entries[0].created_at
        ):
            undoing.remainders.add(Remainder.MESSAGE_SENT)
        await reverse_entered(uow, entries, undoing)


async def _withdraw_coverage(
    uow: UnitOfWork, account_id: UUID, current: Coverage, withdrawn: Coverage
) -> None:
    """Replace the times that came from the import by those that the remaining lines prove."""
    last_read_at, listed_until = await uow.bank_lines.last_reported(account_id)
    read_at = current.read_at
    if read_at == withdrawn.read_at:
        read_at = last_read_at or read_at
    complete_until = current.complete_until
    if complete_until == withdrawn.complete_until:
        zone = BankCalendar.of(await uow.tenants.get(uow.tx.tenant_id)).zone
        complete_until = datetime.combine(listed_until, time.min, zone) if listed_until else None
    remaining = Coverage(read_at=read_at, complete_until=complete_until)
    await uow.bank_lines.save_coverage(account_id, remaining)


async def _queue_equal_lines(uow: UnitOfWork, removed: Sequence[BankLine]) -> None:
    """Let the right account's copy of a removed line have the order or entry that it had taken."""
    for gone in (line for line in removed if line.is_credit):
        day = gone.paid_at.date()
        for line in await uow.bank_lines.unexplained(
            gone.whole_amount,
            account_id=None,
            first_day=day - POSTING_DELAY,
            last_day=day + POSTING_DELAY,
        ):
            if line.is_open_to_matcher:
                line.queue_for_matching()
