"""Keeps the links between bank lines and entries right, when staff change the books.

Each function runs in the caller's transaction.
"""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.tasks import qris_settlement_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.expense import Expense
from commerce_agent.domain.entities.money_account import AccountEntry, MoneyAccount
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.matching import (
    MATCHER,
    MAX_GAP,
    RecordedEntry,
    is_round,
    pair_with_entries,
)
from commerce_agent.domain.services.bank_lines.qris_settlements import BOOKED_WITHIN
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod

_REPEATED_WITHIN: Final = timedelta(days=7)
_PART_REPEATED_WITHIN: Final = timedelta(hours=3)


async def find_line(
    uow: UnitOfWork,
    kind: LinkKind,
    amount: int,
    *,
    account_id: UUID | None,
    paid_at: datetime | None,
    placed_at: datetime | None = None,
) -> BankLine | None:
    """Lock and return the unexplained line of money that is being recorded now.

    ``placed_at`` is the time of a receipt's order.
    """
    now = await uow.now()
    entry = RecordedEntry(
        ids=(), kind=kind, amount=amount, at=paid_at or now, recorded_at=now, placed_at=placed_at
    )
    day = entry.at.date()
    margin = MAX_GAP + timedelta(days=1)
    lines = await uow.bank_lines.unexplained(
        amount, account_id=account_id, first_day=day - margin, last_day=day + margin
    )
    if not lines:
        return None
    calendar = BankCalendar.of(await uow.tenants.get(uow.tx.tenant_id))
    return next((line for line, _ in pair_with_entries(lines, [entry], calendar, awaited=())), None)


async def find_transfer(
    uow: UnitOfWork,
    amount: int,
    method: str,
    account_name: str,
    paid_at: datetime | None,
    kind: LinkKind = LinkKind.RECEIPT,
    *,
    placed_at: datetime | None = None,
) -> BankLine | None:
    """Do as `find_line`, by an account's name. A transfer that names none may be in any."""
    if not account_name and method != ManualMethod.BANK_TRANSFER:
        return None
    account = await _bank_named(uow, account_name)
    if account_name and account is None:
        return None
    account_id = account.id if account else None
    return await find_line(
        uow, kind, amount, account_id=account_id, paid_at=paid_at, placed_at=placed_at
    )


async def link_entry(uow: UnitOfWork, entry: AccountEntry) -> None:
    """Link a new side of a move, or a new income, to its line."""
    kind = LinkKind.ACCOUNT_ENTRY
    line = await find_line(
        uow, kind, entry.amount, account_id=entry.account_id, paid_at=entry.paid_at
    )
    await _link(uow, line, kind, [entry.id])


async def link_expense(uow: UnitOfWork, expense: Expense) -> None:
    kind = LinkKind.EXPENSE
    spent = -expense.amount
    line = await find_transfer(uow, spent, expense.method, expense.account, expense.paid_at, kind)
    await _link(uow, line, kind, [expense.id])


async def link_refund(uow: UnitOfWork, receipts: Sequence[Payment], refund_id: UUID) -> None:
    """Link a refund that staff have just paid from these receipts to its line.

    Its parts may leave by different ways, and a line has only those of its own account.
    """
    sent = Counter[tuple[str, str]]()
    for receipt in (each for each in receipts if not each.is_simulated):
        for part in (each for each in receipt.payouts if each.id == refund_id):
            account = receipt.paid_into if part.paid_from is None else part.paid_from
            sent[part.method or receipt.method, account] += part.amount

    for (method, account), amount in sent.items():
        if line := await find_transfer(uow, -amount, method, account, None, LinkKind.REFUND):
            await _link(uow, line, LinkKind.REFUND, [refund_id])
            return


async def link_receipts(uow: UnitOfWork, line: BankLine, receipts: Sequence[Payment]) -> None:
    await _link(uow, line, LinkKind.RECEIPT, [receipt.id for receipt in receipts])


async def explain_with_booked(
    uow: UnitOfWork, line: BankLine, links: Sequence[LineLink], *, actor: str
) -> None:
    """Explain a line by entries that were just booked from it, whichever line they found."""
    await uow.flush()
    for link in links:
        if found := await uow.bank_lines.find_by_entry(link.entry_id):
            found.unlink()
    line.explain(links, actor=actor, at=await uow.now())


async def account_name_of(uow: UnitOfWork, line: BankLine) -> str:
    """Return the text under which the books list a line's account."""
    return (await uow.money_accounts.get(MoneyAccountId(line.account_id))).name


async def confirmed_receipts(uow: UnitOfWork, order: Order) -> list[Payment]:
    """Return the receipts lately booked from lines, which a proof or staff may report again.

    A round part payment counts only briefly, because the next one may equal it.
    """
    if not order.paid:
        return []
    now = await uow.now()
    confirmed = []
    for receipt in await uow.payments.receipts_of(order.id):
        is_part = receipt.recorded_by != MATCHER and not order.status.is_paid
        may_recur = is_part and is_round(receipt.balance.captured, order.currency)
        within = _PART_REPEATED_WITHIN if may_recur else _REPEATED_WITHIN
        if receipt.created_at > now - within and await _is_booked_from_line(uow, receipt):
            confirmed.append(receipt)
    return confirmed


async def is_confirmed_by_bank(uow: UnitOfWork, order: Order, amount: int) -> bool:
    """Check whether a line of this amount has lately paid the order by itself."""
    return any(
        receipt.recorded_by == MATCHER and receipt.balance.captured == amount
        for receipt in await confirmed_receipts(uow, order)
    )


async def release_entry(uow: UnitOfWork, entry_id: UUID) -> None:
    """Make the line of a reversed entry unexplained again."""
    await uow.flush()  # a reading that is linking a receipt now has to finish first
    if line := await uow.bank_lines.find_by_entry(entry_id):
        line.release()


async def follow_correction(
    uow: UnitOfWork, wrong: Payment, right: Payment, *, is_same_amount: bool
) -> None:
    """Move a corrected receipt's link to the new one, unless its account or amount differs."""
    line = await uow.bank_lines.find_by_entry(wrong.id)
    if line is not None:
        account = await _bank_named(uow, right.paid_into)
        is_unnamed = right.method == ManualMethod.BANK_TRANSFER and not right.paid_into
        is_same_account = is_unnamed or (account and account.id == line.account_id)
        if is_same_account and is_same_amount:
            line.follow_correction(wrong.id, right.id)
            return
        line.release()
    amount = right.balance.captured
    order = await uow.orders.get(right.order_id)
    other = await find_transfer(
        uow, amount, right.method, right.paid_into, right.paid_at, placed_at=order.confirmed_at
    )
    if other is not None:
        await link_receipts(uow, other, [right])


async def _is_booked_from_line(uow: UnitOfWork, receipt: Payment) -> bool:
    line = await uow.bank_lines.find_by_entry(receipt.id)
    links = line.links if line else ()
    return any(link.is_booked and link.entry_id == receipt.id for link in links)


async def retry_settlements(uow: UnitOfWork) -> None:
    """Have the open settlements tried again, because a new receipt may complete one."""
    if await open_settlements(uow):
        await uow.tx.enqueue(qris_settlement_task())


async def open_settlements(uow: UnitOfWork) -> list[UUID]:
    """Return the ids of the QRIS settlements that may still book themselves."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    if not tenant.payment_settings.wider_matching:
        return []
    return await uow.qris_settlements.unexplained(since=await uow.now() - BOOKED_WITHIN)


async def _bank_named(uow: UnitOfWork, name: str) -> MoneyAccount | None:
    """Find a bank account by the text that the books have for it, which ends with its number."""
    return await uow.money_accounts.find_bank(name.rpartition(" ")[2]) if name else None


async def _link(
    uow: UnitOfWork, line: BankLine | None, kind: LinkKind, entry_ids: Sequence[UUID]
) -> None:
    if line is not None:
        links = [LineLink(kind=kind, entry_id=entry_id) for entry_id in entry_ids]
        line.explain(links, actor=MATCHER, at=await uow.now())
