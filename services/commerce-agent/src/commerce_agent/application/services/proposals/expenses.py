"""Books a proposed purchase or payment to a supplier, in the caller's transaction."""

from uuid import UUID

from commerce_agent.application.services.money_accounts.expenses import book_expense
from commerce_agent.application.services.money_accounts.supplier_debts import (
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
    """Book its money and its debt, and return the record that stands for it.

    Raises `BadExpense`, `BadReceipt`.
    """
    debt = await lock_debt(uow, supplier_id)
    if proposed.paid is None:
        return await follow_expense(uow, proposed, supplier_id, None)
    if proposed.method is None:
        raise BadExpense("Choose how you paid.", field="method")
    earlier = debt.purchases[0] if debt and proposed.total is None else None
    expense = await book_expense(
        uow,
        proposed.paid,
        category=earlier.category if earlier else proposed.category,
        note=earlier.note if earlier else proposed.goods,
        method=proposed.method.value,
        account=await find_account(uow, proposed.method, paid_from, field="paid_into"),
        paid_at=min(proposed.at, await uow.now()),  # a phone's clock can be ahead
        actor=actor,
    )
    return await follow_expense(uow, proposed, supplier_id, expense)


async def follow_expense(
    uow: UnitOfWork, proposed: ProposedExpense, supplier_id: CustomerId, expense: Expense | None
) -> UUID | None:
    """Change the supplier's debt by a proposal whose money is ``expense``, and return its record.

    That expense may have been booked in another way, also as a payment of this debt.
    """
    await uow.supplier_debts.lock(supplier_id)
    entries = await uow.supplier_debts.entries_of(supplier_id)
    is_unused = expense is not None and all(each.expense_id != expense.id for each in entries)
    left = expense.amount if expense and is_unused else 0
    at = min(proposed.at, await uow.now())
    record_id = expense.id if expense else None

    paid_at_once = 0
    if proposed.total and proposed.total.amount <= left:
        paid_at_once = proposed.total.amount
    elif proposed.total:
        contact = await uow.customers.get(supplier_id)
        purchase = SupplierEntry(
            supplier_id=supplier_id,
            supplier=contact.name or str(contact.phone or ""),
            amount=proposed.total.amount,
            currency=proposed.total.currency,
            category=proposed.category,
            note=proposed.goods,
            happened_at=at,
            due_at=proposed.pay_by,
        )
        await owe_purchase(uow, purchase)
        record_id = purchase.id

    if debt := await lock_debt(uow, supplier_id):
        if expense and left > paid_at_once:
            await pay_debt(uow, debt, expense, besides=paid_at_once)
        if proposed.pay_by and proposed.rest <= 0:
            await postpone_debt(uow, debt, proposed.pay_by, at=at)
    return record_id
