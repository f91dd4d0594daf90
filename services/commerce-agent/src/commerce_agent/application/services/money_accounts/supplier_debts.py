"""Booking what the shop owes a supplier, and what it pays, in the caller's transaction."""

from dataclasses import replace
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.money_accounts.expenses import book_expense, check_amount
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import (
    PurchaseOwed,
    SupplierPaid,
    SupplierPaydaySet,
)
from commerce_agent.domain.entities.expense import BadExpense, Expense
from commerce_agent.domain.entities.supplier_debt import (
    SupplierDebt,
    SupplierEntry,
    SupplierNotOwed,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import check_paid_at
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.ids import new_id
from shared.kernel.money import Money


async def lock_debt(uow: UnitOfWork, supplier_id: UUID) -> SupplierDebt | None:
    await uow.supplier_debts.lock(supplier_id)
    return SupplierDebt.of(await uow.supplier_debts.entries_of(supplier_id))


async def require_debt(uow: UnitOfWork, supplier_id: UUID) -> SupplierDebt:
    """Do as `lock_debt`. Raises `SupplierNotOwed`."""
    if (debt := await lock_debt(uow, supplier_id)) is None:
        raise SupplierNotOwed
    return debt


async def owe_purchase(uow: UnitOfWork, purchase: SupplierEntry) -> None:
    """Add a purchase to its supplier's debt. Raises `BadExpense`, `BadText`."""
    amount = Money(purchase.amount, purchase.currency)
    await check_amount(uow, amount, BadExpense)
    check_paid_at(purchase.happened_at, await uow.now(), BadExpense)
    note = optional_line(purchase.note, field="note", max_length=limits.PAYMENT_NOTE)
    await uow.supplier_debts.add(replace(purchase, note=note))
    step = PurchaseOwed(entry_id=purchase.id, supplier_id=purchase.supplier_id, amount=amount)
    await uow.activity.note(step)


async def book_supplier_payment(
    uow: UnitOfWork,
    debt: SupplierDebt,
    amount: Money,
    *,
    money_account_id: MoneyAccountId,
    paid_at: datetime | None,
    actor: str,
) -> Expense:
    """Book an expense that pays a locked debt, in the category of its oldest purchase."""
    oldest = debt.purchases[0]
    expense = await book_expense(
        uow,
        amount,
        category=oldest.category,
        note=oldest.note,
        money_account_id=money_account_id,
        paid_at=paid_at,
        actor=actor,
    )
    await pay_debt(uow, debt, expense, expense.amount)
    return expense


async def pay_debt(uow: UnitOfWork, debt: SupplierDebt, expense: Expense, amount: int) -> None:
    """Let an amount of an expense pay a locked debt, as far as that goes."""
    amount = min(amount, debt.total.amount)
    payment = _entry(debt, -amount, at=expense.paid_at or expense.created_at)
    await uow.supplier_debts.add(replace(payment, expense_id=expense.id, category=expense.category))
    step = SupplierPaid(
        entry_id=payment.id,
        supplier_id=debt.supplier_id,
        expense_id=expense.id,
        amount=Money(amount, expense.currency),
    )
    await uow.activity.note(step)


async def postpone_debt(
    uow: UnitOfWork, debt: SupplierDebt, due_at: datetime, *, at: datetime
) -> None:
    """Give all of a locked debt a new day to pay."""
    entry = replace(_entry(debt, 0, at=at), due_at=due_at)
    await uow.supplier_debts.add(entry)
    await uow.activity.note(SupplierPaydaySet(entry_id=entry.id, supplier_id=debt.supplier_id))


def _entry(debt: SupplierDebt, amount: int, *, at: datetime) -> SupplierEntry:
    oldest = debt.purchases[0]
    return replace(oldest, id=new_id(), amount=amount, happened_at=at, note="", due_at=None)
