"""The effects of a payment or a reversed refund on returns, in the caller's transaction."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.services.pricing.returns import price_lines
from commerce_agent.application.services.tickets.returns import sync_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.returns import ReturnRefunded
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.services.orders.return_credits import before_credit, drop_credits
from commerce_agent.domain.services.payments.near_amounts import near_outstanding
from shared.kernel.money import Money


async def drop_paid_credits(
    uow: UnitOfWork,
    claims: Sequence[tuple[Order, Money | None]],
    money: int,
    *,
    accept_near: bool = False,
) -> None:
    """Take back the provisional credits of orders that ``money`` pays in full.

    The customer paid the bill as it was before her return, which is still open and now refunds.
    """
    uncredited = {order: replace(order) for order, _ in claims}
    for order, copy in uncredited.items():
        if order.refunds.amount_credited:
            drop_credits(copy, await uow.returns.of_order(order.id))

    enough = {
        order: near_outstanding(copy).low if accept_near else copy.outstanding.amount
        for order, copy in uncredited.items()
    }
    asked = sum(claim.amount if claim else enough[order] for order, claim in claims)
    for order, claim in claims:
        is_paid = claim.amount >= uncredited[order].outstanding.amount if claim else money >= asked
        if is_paid:
            order.give_up_credits(uncredited[order])


async def reopen_return(
    uow: UnitOfWork, order: Order, found: Return, *, actor: str, at: datetime
) -> None:
    """Let it wait for a refund or a replacement again. Raises `OutOfStock`."""
    found.reopen(actor=actor, at=at)
    if found.is_exchange and not found.terms:  # an earlier release's refund erased the price
        amounts, _ = await price_lines(uow, before_credit(order, found), found.lines, 0, actor)
        found.restore_price(amounts)
    await uow.stock.reserve_wanted(order, found)
    await uow.activity.mark_undone(await uow.activity.standing(found.id, ReturnRefunded))
    await sync_ticket(uow, found, actor=actor)
