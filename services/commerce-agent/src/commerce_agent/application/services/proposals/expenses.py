"""Books a proposed purchase or payment to a supplier, in the caller's transaction.

A returned id is of the record that stands for the proposal: its debt, or else its expense.
"""

from dataclasses import replace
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
from commerce_agent.domain.entities.activity.cards import CardReplaced
from commerce_agent.domain.entities.expense import BadExpense, Expense
from commerce_agent.domain.entities.proposals.content import ProposedExpense
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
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
    if proposed.paid is None:
        return await _follow(uow, proposed, purchase, None, 0)
    if proposed.method is None:
        raise BadExpense("Choose how you paid.", field="method")
    debt = None if proposed.total else await lock_debt(uow, supplier_id)
    bought = debt.purchases[0] if debt else purchase
    expense = await book_expense(
        uow,
        proposed.paid,
        category=bought.category,
        note=bought.note,
        method=proposed.method.value,
        account=await find_account(uow, proposed.method, paid_from, field="paid_into"),
        paid_at=purchase.happened_at,
        actor=actor,
    )
    return await _follow(uow, proposed, purchase, expense, expense.amount)


async def match_expense(
    uow: UnitOfWork, proposed: ProposedExpense, supplier_id: CustomerId, expense: Expense
) -> UUID | None:
    """Book only its debt, because its money is an expense that is in the books already."""
    purchase = await _lock_purchase(uow, proposed, supplier_id)
    entries = await uow.supplier_debts.entries_of(supplier_id)
    is_used = any(each.expense_id == expense.id for each in entries)
    is_used = is_used or bool(await uow.proposals.recorded_as(expense.id))
    return await _follow(uow, proposed, purchase, expense, 0 if is_used else expense.amount)


async def match_purchase(
    uow: UnitOfWork, proposal: Proposal, supplier_id: CustomerId, purchase: SupplierEntry
) -> None:
    """Close a purchase that staff have entered by hand. What was paid of it gets a new card."""
    proposed = proposal.content
    assert isinstance(proposed, ProposedExpense)
    await uow.supplier_debts.lock(supplier_id)
    if await uow.customers.find(CustomerId(purchase.supplier_id)) is None:
        # The chat's later payments must find the debt, which has only a typed name.
        await uow.supplier_debts.lock(purchase.supplier_id)
        await uow.supplier_debts.follow_customer(source=purchase.supplier_id, target=supplier_id)
    at = await uow.now()
    proposal.close(ProposalStatus.RECORDED_ELSEWHERE, at=at, recorded_as=purchase.id)
    if proposed.paid is None:
        return

    is_only_rest = purchase.amount == proposed.rest
    successor = Proposal.create(
        tenant_id=proposal.tenant_id,
        conversation_id=proposal.conversation_id,
        content=replace(proposed, total=proposed.paid if is_only_rest else None),
        quoted_ids=proposal.quoted_ids,
        at=at,
    )
    uow.proposals.add(successor)
    step = CardReplaced(
        proposal_id=proposal.id, conversation_id=proposal.conversation_id, successor_id=successor.id
    )
    await uow.activity.note(step)


async def _follow(
    uow: UnitOfWork,
    proposed: ProposedExpense,
    purchase: SupplierEntry,
    expense: Expense | None,
    money: int,
) -> UUID | None:
    """Change the debt by the purchase, by ``money`` of the expense, and by a new day to pay."""
    is_owed = purchase.amount > money
    if is_owed:
        await owe_purchase(uow, purchase)
    for_debt = money if is_owed else money - purchase.amount
    if debt := await lock_debt(uow, purchase.supplier_id):
        if expense and for_debt:
            await pay_debt(uow, debt, expense, for_debt)
        if proposed.pay_by and not is_owed:
            await postpone_debt(uow, debt, proposed.pay_by, at=purchase.happened_at)
    return purchase.id if is_owed else expense.id if expense else None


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
