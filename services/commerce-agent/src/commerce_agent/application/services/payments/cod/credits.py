"""Replaces the credits of a COD order whose customer has paid the courier after all.

A credit lowers a debt, and she has none. An order has such credits if all of it came back before
its delivery was recorded, or if it is older than the couriers' accounts.
"""

from datetime import datetime

from commerce_agent.application.services.payments.applications import carry_receipts
from commerce_agent.application.services.payments.cod.advances import advance
from commerce_agent.application.services.payments.escalations import leave_unapplied
from commerce_agent.application.services.payments.returns import reopen_return
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.orders.return_credits import drop_credits, rebook_credits
from commerce_agent.domain.services.returns import credit_of
from commerce_agent.domain.value_objects.pricing import Refund


async def replace_credits(uow: UnitOfWork, order: Order) -> None:
    """Give the courier its whole debt again, and the customer the value of what she returned.

    A return that only lowered the bill waits for its refund again. The value of any other pays its
    replacement, or is owed to her as unapplied money.
    """
    if not (order.awaits_remittance and order.refunds.amount_credited):
        return
    at = await uow.now()
    returns = await uow.returns.of_order(order.id)
    drop_credits(order, returns)

    for found in returns:
        credit = credit_of(order, found)
        if credit is None:
            continue
        has_moved_money = found.amounts is not None and found.amounts.paid > 0
        if found.is_exchange or has_moved_money:
            await _pass_on(uow, order, found, credit, at)
        else:
            await reopen_return(uow, order, found, actor=PLATFORM, at=at)
    rebook_credits(order, returns, at=at)


async def _pass_on(
    uow: UnitOfWork, order: Order, found: Return, credit: Refund, at: datetime
) -> None:
    """Turn a credit into money that leaves the order, as in the exchange of a paid one."""
    order.turn_credit_into_exchange(credit)
    found.record_deduction(0)
    payment = await advance(uow, order, credit.amount, actor=PLATFORM, at=at)
    payment.unapply(order.id, credit.amount, actor=PLATFORM, at=at)
    order.withdraw(credit.amount)

    replacement = await uow.orders.get(found.replacement_id) if found.replacement_id else None
    # The courier of a COD replacement that has left collects its price a second time.
    if replacement is not None and replacement.awaits_payment and not replacement.is_sent_cod:
        await carry_receipts(uow, [(payment, credit.amount)], replacement, actor=PLATFORM, at=at)
    else:
        await leave_unapplied(uow, order, payment)
