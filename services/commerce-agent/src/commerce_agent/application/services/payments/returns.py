"""The effects of a payment or a reversed refund on returns, in the caller's transaction.

A courier remits what it collected at the door, whatever was returned since.
"""

from collections.abc import Sequence
from datetime import datetime

from commerce_agent.application.services.return_lines import price_lines
from commerce_agent.application.services.tickets.returns import sync_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.services.orders.return_credits import before_credit, drop_credits
from commerce_agent.domain.services.returns import credit_of
from shared.kernel.money import Money


async def undo_paid_credits(
    uow: UnitOfWork,
    claims: Sequence[tuple[Order, Money | None]],
    money: int,
    *,
    reopens: bool,
    actor: str,
    at: datetime,
) -> None:
    """Take back the credits of orders that ``money`` pays in full, so that a refund replaces them.

    With ``reopens``, a cash or COD order's completed returns wait for their refund again.
    """
    credits = {order: await _undoable(uow, order, reopens) for order, _ in claims}
    full = {order: order.outstanding.amount + sum(own.values()) for order, own in credits.items()}
    is_enough = money >= sum(claim.amount if claim else full[order] for order, claim in claims)
    for order, claim in claims:
        if claim.amount >= full[order] if claim else is_enough:
            for each in (each for each in credits[order] if not each.status.is_open):
                await reopen_return(uow, order, each, actor=actor, at=at)
            drop_credits(order, credits[order])


async def _undoable(uow: UnitOfWork, order: Order, reopens: bool) -> dict[Return, int]:
    """Return the returns whose credits can be taken back, with the amounts."""
    if not (order.runs_unpaid and order.refunds.amount_credited):
        return {}
    found = {}
    for each in await uow.returns.of_order(order.id):
        moved_money = each.replacement_id or (each.amounts and each.amounts.paid)
        can_reopen = each.status is ReturnStatus.COMPLETED and not moved_money
        is_undoable = each.status.is_open or (reopens and can_reopen and order.awaits_cash)
        if is_undoable and (credit := credit_of(order, each)):
            found[each] = credit.amount
    return found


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
