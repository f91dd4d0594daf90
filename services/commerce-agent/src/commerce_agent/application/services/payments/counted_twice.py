"""Warns when money that a chat reported without an order is recorded again, for its order."""

from commerce_agent.application.services.payments.escalations import escalate_to_staff
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.bank_lines.candidates import SEARCHED_WITHIN
from commerce_agent.domain.services.bank_lines.linking import is_same_transfer
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.services.proposals.other_payers import is_same_way


async def warn_of_kept_money(uow: UnitOfWork, order: Order, receipt: Payment) -> None:
    """Open one ticket on each payment without an order that may be this receipt.

    A walk-in's chat may report her transfer before staff enter the sale, so her card finds nothing.
    """
    if order.is_test or receipt.is_simulated or not receipt.balance.allocated:
        return
    amount = receipt.balance.captured
    since = receipt.created_at - SEARCHED_WITHIN
    for kept in await uow.bank_matches.receipts_without_order(amount, start=since):
        [holder] = await uow.bank_matches.read_orders([kept.order_id])
        may_be_same = is_same_way(kept.method, receipt.method) and is_same_transfer(
            amount,
            recorded_at=kept.paid_at or kept.created_at,
            reported_at=receipt.paid_at or receipt.created_at,
            tenant=await uow.tenants.get(order.tenant_id),
        )
        if may_be_same:
            issue = PaymentIssue.COUNTED_TWICE
            await escalate_to_staff(uow, holder, kept, issue, detail=order.number or "")
