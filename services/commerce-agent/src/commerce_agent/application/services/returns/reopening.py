"""Reopening a completed return whose money was taken back, in the caller's transaction."""

from datetime import datetime

from commerce_agent.application.services.returns.lines import price_lines
from commerce_agent.application.services.returns.notifications import sync_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.services.orders.return_credits import before_credit


async def reopen_return(
    uow: UnitOfWork, order: Order, found: Return, *, actor: str, at: datetime
) -> None:
    """Let it wait for a refund or a replacement again. Raises `OutOfStock`."""
    found.reopen(actor=actor, at=at)
    if found.is_exchange:  # the refund's amounts have no price, which would make it free
        found.amounts, _ = await price_lines(
            uow, before_credit(order, found), found.lines, 0, actor
        )
    await uow.stock.reserve_wanted(order, found)
    await sync_ticket(uow, found, actor=actor)
