"""Compares a proposed expense, refund or day to pay with the books."""

from collections.abc import Mapping
from dataclasses import replace
from uuid import UUID

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import SAME_OCCASION
from commerce_agent.domain.entities.supplier_debt import SAME_PURCHASE_WITHIN, SupplierDebt
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.payments import EARLIEST_PAYMENT


async def find_further(
    uow: UnitOfWork, content: FurtherContent, customer_id: CustomerId, recorded: Mapping[UUID, UUID]
) -> InBooks:
    """Look it up. ``recorded`` is as `ProposalRepository.recorded_ids` gives it."""
    if isinstance(content, ProposedExpense):
        return await _find_expense(uow, content, customer_id)
    if isinstance(content, ProposedRefund):
        return await _find_refund(uow, content, customer_id, recorded)
    assert isinstance(content, ProposedPayday)
    return await _find_payday(uow, content, customer_id)


async def _find_expense(uow: UnitOfWork, proposed: ProposedExpense, supplier_id: UUID) -> InBooks:
    debt = SupplierDebt.of(await uow.supplier_debts.entries_of(supplier_id))
    books = InBooks(supplier_debt=debt)
    amount = proposed.paid or proposed.total
    if amount is None:
        return books
    start = proposed.at - SAME_PURCHASE_WITHIN
    end = proposed.at + SAME_PURCHASE_WITHIN
    similar = await uow.proposals.expenses_of(
        amount, start, end, supplier_id=supplier_id, with_proposed=books.exceeds_debt(proposed)
    )
    by_hand = [
        purchase
        for each in (await uow.supplier_debts.owed() if proposed.total else ())
        for purchase in each.purchases
        if proposed.total and purchase.amount in (proposed.total.amount, proposed.rest)
        if start <= purchase.happened_at <= end and not await uow.proposals.recorded_as(purchase.id)
    ]
    return replace(books, similar=similar, similar_purchases=by_hand)


async def _find_refund(
    uow: UnitOfWork,
    proposed: ProposedRefund,
    customer_id: CustomerId,
    recorded: Mapping[UUID, UUID],
) -> InBooks:
    order = None
    if proposed.order_id is not None:
        order = await uow.proposals.current_order(
            recorded.get(proposed.order_id, proposed.order_id)
        )
    receipts = await uow.proposals.receipts_since(customer_id, EARLIEST_PAYMENT, order_id=None)
    own = (each for each in receipts if order and each.order_id == order.id)
    books = InBooks(
        order=order,
        unapplied=sum(each.balance.unapplied for each in receipts),
        order_money=order.gross_paid + sum(each.balance.unapplied for each in own) if order else 0,
    )

    refunds: dict[UUID, int] = {}
    for payout in (payout for receipt in receipts for payout in receipt.payouts):
        is_since = payout.at >= proposed.at - SAME_OCCASION
        if is_since and payout.reversed_at is None and payout.id not in recorded.values():
            refunds[payout.id] = refunds.get(payout.id, 0) + payout.amount
    for refund_id, amount in refunds.items():
        is_all = proposed.amount is None and not books.refundable(proposed)
        is_same = is_all or (proposed.amount is not None and amount == proposed.amount.amount)
        if is_same and not books.is_cancelled_by(proposed):
            return InBooks(is_recorded=True, recorded_as=refund_id, order=order)
    return books


async def _find_payday(
    uow: UnitOfWork, proposed: ProposedPayday, customer_id: CustomerId
) -> InBooks:
    order = None
    if proposed.order_id is None:
        debts = await uow.proposals.debts_of(customer_id, with_awaited=False)
        is_settled = False  # her order may still be a card
    else:
        order = await uow.proposals.current_order(proposed.order_id)
        debts = [order] if order and order.is_payable else []
        is_settled = order is not None and not debts
    has_day = bool(debts) and all(debt.due_at == proposed.pay_by for debt in debts)
    return InBooks(is_recorded=is_settled or has_day, order=order, debts=debts)
