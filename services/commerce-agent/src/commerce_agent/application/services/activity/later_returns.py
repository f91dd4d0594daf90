"""The returns that were settled while a mistake made their order count as paid."""

from collections.abc import Iterator

from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.payments.applications import close_outdated_links
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.returns import ReturnCancelled, ReturnReplaced
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.returns import credit_of
from shared.kernel.errors import Detail


async def drop_closed_credits(uow: UnitOfWork, undoing: Undoing) -> None:
    """Ask for the units of a closed return again, as closing it does on an unpaid order."""
    for order in _unpaid_again(undoing):
        returns = await uow.returns.of_order(order.id)
        dropped = [
            each.id
            for each in returns
            if each.status is ReturnStatus.CANCELLED and credit_of(order, each)
            if not await _was_paid_anyway(uow, order, each)
        ]
        if dropped:
            at = await uow.now()
            order.drop_credits_of(dropped)
            rebook_credits(order, returns, at=at)
            await close_outdated_links(uow, order, at=at)


async def require_no_exchange(uow: UnitOfWork, undoing: Undoing) -> None:
    """Raise `LaterStep` for an exchange on a paid order, whose replacement got no credit terms."""
    for order in _unpaid_again(undoing):
        for stored in reversed(await uow.activity.standing(order.id, ReturnReplaced)):
            step = stored.step
            if isinstance(step, ReturnReplaced) and step.order_id == order.id and step.was_paid:
                message = Detail("This order has an exchange. Undo that first.")
                raise await undoing.later_step(step.return_id, ReturnReplaced, message=message)


async def _was_paid_anyway(uow: UnitOfWork, order: Order, closed: Return) -> bool:
    """Check that other money, which is held for the order, had come before the return closed."""
    steps = await uow.activity.standing(closed.id, ReturnCancelled)
    if not (steps and (tap := steps[-1].done)):
        return False
    receipts = await uow.payments.of_order(order.id)
    held = sum(each.balance.unapplied for each in receipts if each.created_at < tap.created_at)
    return held >= order.outstanding.amount


def _unpaid_again(undoing: Undoing) -> Iterator[Order]:
    return (order for order in undoing.paid_orders if order.is_payable)
