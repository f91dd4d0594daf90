"""Booking moves and other income, and taking them back, in the caller's transaction."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.entries import (
    link_entry,
    link_expense,
    release_entry,
)
from commerce_agent.application.services.money_accounts.expenses import check_amount
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import EntryStep
from commerce_agent.domain.entities.expense import Expense, ExpenseCategory, ExpenseSource
from commerce_agent.domain.entities.money_account import (
    AccountEntry,
    AccountEntryKind,
    AccountEntryNotFound,
    AccountEntryNotReversible,
    AccountKind,
    BadAccountEntry,
    MoneyAccount,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import check_paid_at
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.ids import new_id
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """The entries of a move. Its fee is an expense of the account that the money left."""

    sent: AccountEntry
    arrived: AccountEntry
    fee: Expense | None

    @property
    def id(self) -> UUID:
        return self.sent.source_id


async def move_money(
    uow: UnitOfWork,
    from_account_id: MoneyAccountId,
    to_account_id: MoneyAccountId,
    amount: Money,
    *,
    actor: str,
    fee: int = 0,
    paid_at: datetime | None = None,
    note: str = "",
) -> Move:
    """Book a move of which ``amount`` arrived. The first account loses that and the fee.

    Raises `BadAccountEntry`, `BadText`, `MoneyAccountNotFound`.
    """
    if from_account_id == to_account_id:
        raise BadAccountEntry("Choose two different accounts.", field="to_account_id")
    check_fee(fee, BadAccountEntry)
    source = await uow.money_accounts.get(from_account_id)
    entry = await _incoming_entry(
        uow, AccountEntryKind.MOVE, to_account_id, amount, paid_at, note, actor
    )

    sent = replace(
        entry,
        id=new_id(),
        account_id=source.id,
        other_account_id=to_account_id,
        amount=-amount.amount,
    )
    arrived = replace(entry, position=1, other_account_id=source.id)
    await uow.money_accounts.book(sent)
    await uow.money_accounts.book(arrived)
    await link_entry(uow, sent)
    await link_entry(uow, arrived)
    expense = await _book_fee(uow, source, sent, fee) if fee else None
    if not await is_payout(uow, source.id, to_account_id):
        await uow.activity.note(EntryStep.of(sent))
    return Move(sent=sent, arrived=arrived, fee=expense)


async def book_income(
    uow: UnitOfWork,
    account_id: MoneyAccountId,
    amount: Money,
    *,
    actor: str,
    paid_at: datetime | None = None,
    note: str = "",
) -> AccountEntry:
    """Book income that pays no order. Its entry has the id of its source.

    Raises `BadAccountEntry`, `BadText`, `MoneyAccountNotFound`.
    """
    entry = await _incoming_entry(
        uow, AccountEntryKind.INCOME, account_id, amount, paid_at, note, actor
    )
    income = replace(entry, id=entry.source_id)
    await uow.money_accounts.book(income)
    await link_entry(uow, income)
    await uow.activity.note(EntryStep.of(income))
    return income


async def get_entries(uow: UnitOfWork, source_id: UUID) -> Sequence[AccountEntry]:
    """Return the entries of a move or an income, by position. Raises `AccountEntryNotFound`."""
    entries = await uow.money_accounts.entries_of(source_id)
    if not entries or not entries[0].kind.is_entered_by_staff:
        raise AccountEntryNotFound
    return entries


async def reverse_entries(
    uow: UnitOfWork, source_id: UUID, *, actor: str, reason: str = ""
) -> None:
    """Take back a move with its fee, or an income, by entries of today.

    Raises `AccountEntryNotFound`, `AccountEntryNotReversible`, `BadText`.
    """
    reason = optional_line(reason, field="reason", max_length=limits.REASON)
    entries = await get_entries(uow, source_id)
    now = await uow.now()

    for position, entry in enumerate(entries, start=len(entries)):
        reversal = entry.reversal(position=position, note=reason, actor=actor, at=now)
        if await uow.money_accounts.book(reversal) is None:
            raise AccountEntryNotReversible
        await release_entry(uow, entry.id)
    for fee in await uow.expenses.of_source(ExpenseSource.MANUAL, source_id):
        if fee.amount > 0:
            await uow.expenses.add(fee.reversal(note=reason, actor=actor, at=now))
            await release_entry(uow, fee.id)
    first = entries[0]
    if not await is_payout(uow, first.account_id, first.other_account_id):
        await uow.activity.note_undone(EntryStep.of(first))


async def is_payout(
    uow: UnitOfWork, account_id: MoneyAccountId, to_account_id: MoneyAccountId | None
) -> bool:
    """Check for a move from a courier, which is booked and undone only as a part of its payout."""
    account = await uow.money_accounts.get(account_id)
    return to_account_id is not None and account.kind is AccountKind.COURIER


def check_fee(fee: int, error: type[Invalid]) -> None:
    """Raise ``error`` if a fee is negative or too large."""
    if not 0 <= fee <= MAX_AMOUNT:
        raise error(Detail("The fee is negative or too large."), field="fee")


async def _book_fee(uow: UnitOfWork, source: MoneyAccount, sent: AccountEntry, fee: int) -> Expense:
    expense = Expense(
        id=sent.source_id,
        source=ExpenseSource.MANUAL,
        source_id=sent.source_id,
        category=ExpenseCategory.FEES,
        amount=fee,
        currency=sent.currency,
        method=source.method,
        account=source.name,
        money_account_id=source.id,
        is_move_fee=True,
        note=sent.note,
        actor=sent.actor,
        paid_at=sent.paid_at,
        created_at=sent.created_at,
    )
    await uow.expenses.add(expense)
    await link_expense(uow, expense)
    return expense


async def _incoming_entry(
    uow: UnitOfWork,
    kind: AccountEntryKind,
    account_id: MoneyAccountId,
    amount: Money,
    paid_at: datetime | None,
    note: str,
    actor: str,
) -> AccountEntry:
    """Check the details of money that came into an account, and return its entry."""
    await check_amount(uow, amount, BadAccountEntry)
    now = await uow.now()
    check_paid_at(paid_at, now, BadAccountEntry)
    account = await uow.money_accounts.get(account_id)
    return AccountEntry(
        account_id=account.id,
        kind=kind,
        source_id=new_id(),
        amount=amount.amount,
        currency=amount.currency,
        note=optional_line(note, field="note", max_length=limits.PAYMENT_NOTE),
        actor=actor,
        paid_at=paid_at or now,
        created_at=now,
    )
