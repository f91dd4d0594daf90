"""Undoing the steps that book the shop's own money, and its debts to suppliers."""

from dataclasses import replace
from itertools import takewhile

from commerce_agent.application.services.activity.cards import reopen_cards_of
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.courier_payouts import (
    NO_REASON,
    NewPayout,
    book_payout,
    reverse_payout,
)
from commerce_agent.application.services.money_accounts.entries import is_payout, reverse_entries
from commerce_agent.application.services.money_accounts.expenses import reverse_expense
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import (
    EntryStep,
    ExpenseRecorded,
    OpeningBalanceSet,
    PayoutRecorded,
    PayoutReplaced,
    SupplierPaid,
    SupplierStep,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.value_objects.payments import PaymentStatus
from shared.kernel.errors import Detail


async def take_back_expense(uow: UnitOfWork, step: ExpenseRecorded, undoing: Undoing) -> None:
    await reverse_expense(uow, step.expense_id, actor=undoing.actor)
    paid = await uow.activity.standing(step.expense_id, SupplierPaid)
    await uow.activity.mark_undone(paid)
    await reopen_cards_of(uow, step.expense_id, undoing)


async def take_back_supplier_entry(uow: UnitOfWork, step: SupplierStep, undoing: Undoing) -> None:
    await uow.supplier_debts.lock(step.supplier_id)
    await uow.supplier_debts.void(step.entry_id)
    if sum(entry.amount for entry in await uow.supplier_debts.entries_of(step.supplier_id)) < 0:
        message = Detail("You have paid for this purchase since. Undo that payment first.")
        raise await undoing.later_step(step.supplier_id, SupplierPaid, message=message)


async def take_back_entry(uow: UnitOfWork, step: EntryStep, undoing: Undoing) -> None:
    if await is_payout(uow, step.account_id, step.other_account_id):
        raise CannotUndo("This is a courier's payout. Reverse the payout.")
    await reverse_entries(uow, step.source_id, actor=undoing.actor)


async def take_back_payout(uow: UnitOfWork, step: PayoutRecorded, undoing: Undoing) -> None:
    for payment_id in step.payment_ids:
        receipt = await uow.payments.get(payment_id)
        if receipt.status not in (PaymentStatus.PAID, PaymentStatus.REVERSED):
            message = Detail("Some of this payment has been refunded. Undo the refund first.")
            raise await undoing.later_step(payment_id, message=message)
    await reverse_payout(uow, step.payout_id, reason=NO_REASON, actor=undoing.actor)


async def restore_payout(uow: UnitOfWork, step: PayoutReplaced, undoing: Undoing) -> None:
    """Book a replaced payout again as it was, under a new id."""
    replaced = await uow.courier_payouts.get(step.payout_id)
    again = NewPayout(
        amount=replaced.amount,
        fee=replaced.fee.amount,
        fee_includes_shipping=replaced.kept_shipping.amount > 0,
        courier_id=replaced.courier_account_id,
        parcels=[str(parcel.order_id) for parcel in replaced.parcels],
        account_id=replaced.account_id,
        paid_at=replaced.paid_at,
        note=replaced.note,
    )
    restored = await book_payout(uow, again, actor=undoing.actor, rng=undoing.rng)
    for stored in await uow.activity.standing(replaced.id, PayoutRecorded):
        await uow.activity.renew(stored, PayoutRecorded.of(restored))


async def restore_opening(uow: UnitOfWork, step: OpeningBalanceSet, undoing: Undoing) -> None:
    """Restore an account's earlier balance, unless it has been set again since."""
    account = await uow.money_accounts.lock(step.account_id)
    history = await uow.activity.history(account.id, OpeningBalanceSet)
    later = takewhile(lambda stored: stored.step != step, reversed(history))
    if any(stored.undone is None for stored in later):
        return
    first = await undoing.first_of_run(step, OpeningBalanceSet)
    earlier = replace(account, opening_balance=first.balance_before, opening_day=first.day_before)
    await uow.money_accounts.save(earlier)
