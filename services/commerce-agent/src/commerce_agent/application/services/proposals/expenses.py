"""Books a proposed purchase or payment to a supplier, in the caller's transaction.

Each function returns the record that stands for the proposal: its debt, or else its expense.
"""

from functools import partial
from uuid import UUID

from commerce_agent.application.services.money_accounts.expenses import book_expense
from commerce_agent.application.services.money_accounts.supplier_debts import (
    book_supplier_payment,
    lock_debt,
    owe_purchase,
    pay_debt,
    postpone_debt,
)
from commerce_agent.application.services.payments.receipts import find_account
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.expense import BadExpense, Expense
from commerce_agent.domain.entities.proposals.content import ProposedExpense
from commerce_agent.domain.entities.supplier_debt import SupplierEntry
from commerce_agent.domain.value_objects.ids import CustomerId


async def book_proposed_expense(
    uow: UnitOfWork,
    proposed: ProposedExpense,
    supplier_id: CustomerId,
    *,
    paid_from: str | None,
    actor: str,
) -> UUID | None:
    """Book its money and its debt. Raises `BadExpense`, `BadReceipt`."""
    purchase = await _lock_purchase(uow, proposed, supplier_id)
    is_owed = proposed.rest > 0
    if is_owed:
        await owe_purchase(uow, purchase)
    expenses = []
    if proposed.paid is not None:
        if proposed.method is None:
            raise BadExpense("Choose how you paid.", field="method")
        book = partial(
            book_expense,
            uow,
            method=proposed.method.value,
            account=await find_account(uow, proposed.method, paid_from, field="paid_into"),
            paid_at=purchase.happened_at,
            actor=actor,
        )
        debt = await lock_debt(uow, supplier_id)
        at_once = 0 if is_owed else purchase.amount
        expenses = await book_supplier_payment(
            uow, debt, proposed.paid, book, purchase=purchase, besides=at_once
        )
    await _postpone(uow, proposed, purchase)
    return purchase.id if is_owed else next((each.id for each in expenses), None)


async def match_expense(
    uow: UnitOfWork, proposed: ProposedExpense, supplier_id: CustomerId, expense: Expense
) -> UUID:
    """Book only its debt, because its money is an expense that is in the books already."""
    purchase = await _lock_purchase(uow, proposed, supplier_id)
    entries = await uow.supplier_debts.entries_of(supplier_id)
    is_used = any(each.expense_id == expense.id for each in entries)
    is_used = is_used or bool(await uow.proposals.recorded_as(expense.id))
    left = 0 if is_used else expense.amount
    is_owed = purchase.amount > left
    if is_owed:
        await owe_purchase(uow, purchase)
    else:
        left -= purchase.amount
    if left and (debt := await lock_debt(uow, supplier_id)):
        await pay_debt(uow, debt, expense, min(left, debt.total.amount))
    await _postpone(uow, proposed, purchase)
    return purchase.id if is_owed else expense.id


async def _lock_purchase(
    uow: UnitOfWork, proposed: ProposedExpense, supplier_id: CustomerId
) -> SupplierEntry:
    """Lock the supplier, and describe the new purchase. Without one, its amount is zero."""
    await uow.supplier_debts.lock(supplier_id)
    contact = await uow.customers.get(supplier_id)
    return SupplierEntry(
        supplier_id=supplier_id,
        supplier=contact.name or str(contact.phone or ""),
        amount=proposed.total.amount if proposed.total else 0,
        currency=(await uow.tenants.get(contact.tenant_id)).currency,
        category=proposed.category,
        note=proposed.goods,
        happened_at=min(proposed.at, await uow.now()),  # a phone's clock can be ahead
        due_at=proposed.pay_by,
    )


async def _postpone(uow: UnitOfWork, proposed: ProposedExpense, purchase: SupplierEntry) -> None:
    """Give the earlier purchases a day that is not for a new one."""
    debt = await lock_debt(uow, purchase.supplier_id)
    if debt and proposed.pay_by and proposed.rest <= 0:
        await postpone_debt(uow, debt, proposed.pay_by, at=purchase.happened_at)
