"""Booking an expense that staff enter, and taking it back, in the caller's transaction."""

from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.entries import link_expense, release_entry
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import ExpenseRecorded
from commerce_agent.domain.entities.expense import (
    BadExpense,
    Expense,
    ExpenseCategory,
    ExpenseNotReversible,
    ExpenseSource,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod, check_paid_at
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.ids import new_id
from shared.kernel.money import Money


async def book_expense(
    uow: UnitOfWork,
    amount: Money,
    *,
    category: ExpenseCategory,
    actor: str,
    money_account_id: MoneyAccountId | None = None,
    method: str = ManualMethod.CASH.value,
    account: str = "",
    paid_at: datetime | None = None,
    note: str = "",
    order_id: OrderId | None = None,
) -> Expense:
    """Book an expense of today. ``money_account_id`` replaces ``method`` and ``account``.

    Raises `BadExpense`, `BadText`, `MoneyAccountNotFound`, `OrderNotFound`.
    """
    await check_amount(uow, amount, BadExpense)
    now = await uow.now()
    check_paid_at(paid_at, now, BadExpense)
    if order_id and (await uow.orders.get(order_id)).is_test:
        raise BadExpense("A test order has no expenses.", field="order_id")
    if money_account_id is not None:
        chosen = await uow.money_accounts.get(money_account_id)
        method = chosen.method
        account = chosen.name

    expense_id = new_id()
    expense = Expense(
        id=expense_id,
        source=ExpenseSource.MANUAL,
        source_id=expense_id,
        category=category,
        amount=amount.amount,
        currency=amount.currency,
        method=method,
        account=account,
        money_account_id=money_account_id,
        note=optional_line(note, field="note", max_length=limits.PAYMENT_NOTE),
        order_id=order_id,
        actor=actor,
        paid_at=paid_at,
        created_at=now,
    )
    await uow.expenses.add(expense)
    await link_expense(uow, expense)
    await uow.activity.note(ExpenseRecorded.of(expense))
    return expense


async def reverse_expense(
    uow: UnitOfWork, expense_id: UUID, *, actor: str, reason: str = ""
) -> Expense:
    """Take an expense back with an entry of today, and return that. A debt that it paid is owed.

    Raises `ExpenseNotFound`, `ExpenseNotReversible`, `BadText`.
    """
    reason = optional_line(reason, field="reason", max_length=limits.REASON)
    wrong = await uow.expenses.get(expense_id)
    if wrong.is_move_fee:
        raise ExpenseNotReversible("The fee of a move is reversed together with the move.")
    reversal = wrong.reversal(note=reason, actor=actor, at=await uow.now())
    if (added := await uow.expenses.add(reversal)) is None:
        raise ExpenseNotReversible
    await uow.supplier_debts.void(wrong.id)
    await release_entry(uow, wrong.id)
    await uow.activity.note_undone(ExpenseRecorded.of(wrong))
    return added


async def check_amount(uow: UnitOfWork, amount: Money, error: type[Invalid]) -> None:
    """Raise ``error`` unless the amount is positive, not too large and in the shop's currency."""
    if not 0 < amount.amount <= MAX_AMOUNT:
        raise error(Detail("The amount is zero or too large."), field="amount")
    currency = (await uow.tenants.get(uow.tx.tenant_id)).currency
    if amount.currency != currency:
        message = Detail("The amount must be in %(currency)s.", currency=currency)
        raise error(message, field="amount")
