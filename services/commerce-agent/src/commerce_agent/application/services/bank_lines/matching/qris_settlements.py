"""Books the QRIS settlements that equal their receipts, in the caller's transaction."""

from commerce_agent.application.services.bank_lines.links.entries import (
    explain_with_booked,
    open_settlements,
)
from commerce_agent.application.services.money_accounts.entries import move_money
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.services.bank_lines.candidates import (
    SEARCHED_WITHIN,
    recorded_settlements,
)
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY, BankCalendar
from commerce_agent.domain.services.bank_lines.matching import MATCHER, MAX_GAP
from commerce_agent.domain.services.bank_lines.qris_settlements import (
    settleable_sums,
    settlement_gross,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId


async def book_settlements(uow: UnitOfWork) -> list[BankLine]:
    """Book each as a move with its fee, oldest first, and return their lines."""
    line_ids = await open_settlements(uow)
    if not line_ids:
        return []
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    calendar = BankCalendar.of(tenant)
    [qris] = [each for each in await uow.money_accounts.all() if each.kind is AccountKind.QRIS]

    await uow.money_accounts.lock(qris.id)  # two runs must not settle the same receipts
    lines = await uow.bank_lines.get_many(line_ids)
    lines.sort(key=lambda line: line.paid_at)
    receipts = await uow.qris_settlements.receipts(since=lines[0].paid_at - POSTING_DELAY)
    held = await uow.qris_settlements.balance(qris.id)

    booked = []
    for line in lines:
        gross = settlement_gross(line)
        if not gross or gross not in settleable_sums(line, receipts, held, calendar):
            continue
        if not await _may_be_recorded(uow, line, gross):
            await _book(uow, line, qris.id, gross)
            held -= gross
            booked.append(line)
    return booked


async def _may_be_recorded(uow: UnitOfWork, line: BankLine, gross: int) -> bool:
    """Check for a move that staff entered for the same money, alone or with other days'."""
    entries = await uow.bank_matches.unlinked_entries(
        line.account_id, start=line.paid_at - MAX_GAP, end=line.paid_at + SEARCHED_WITHIN
    )
    moves = [entry for entry in entries if entry.kind is LinkKind.ACCOUNT_ENTRY]
    has_equal = any(int(line.amount) <= move.amount <= gross for move in moves)
    return has_equal or any(recorded_settlements(line, moves))


async def _book(uow: UnitOfWork, line: BankLine, qris_id: MoneyAccountId, gross: int) -> None:
    bank_id = MoneyAccountId(line.account_id)
    fee = gross - line.whole_amount
    move = await move_money(
        uow, qris_id, bank_id, line.money, fee=fee, paid_at=line.paid_at, actor=MATCHER
    )
    link = LineLink(kind=LinkKind.ACCOUNT_ENTRY, entry_id=move.arrived.id, is_booked=True)
    await explain_with_booked(uow, line, [link], actor=MATCHER)
    await uow.flush()  # the next line must not find this move unlinked
