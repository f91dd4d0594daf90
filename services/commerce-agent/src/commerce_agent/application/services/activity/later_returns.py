"""The returns that were settled while a mistake made their order count as paid."""

from collections.abc import Iterator
from datetime import datetime

from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.payments.applications import close_outdated_links
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.returns import ReturnReplaced
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import ReturnStatus
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.returns import credit_of
from shared.kernel.errors import Detail


async def drop_closed_credits(uow: UnitOfWork, undoing: Undoing) -> None:
    """Ask for the units of a closed return again, as closing it does on an unpaid order."""
    for order in _unpaid_again(undoing):
        returns = await uow.returns.of_order(order.id)
        closed = [each for each in returns if each.status is ReturnStatus.CANCELLED]
        if credited := [each.id for each in closed if credit_of(order, each)]:
            at = await uow.now()
            order.drop_credits_of(credited)
            rebook_credits(order, returns, at=at)
            await close_outdated_links(uow, order, at=at)


async def require_no_exchange(uow: UnitOfWork, since: datetime, undoing: Undoing) -> None:
    """Raise `LaterStep` for a later exchange, because an unpaid order's has other terms."""
    for order in _unpaid_again(undoing):
        for stored in reversed(await uow.activity.standing(order.id, ReturnReplaced)):
            step = stored.step
            is_later = stored.done and stored.done.created_at > since
            if is_later and isinstance(step, ReturnReplaced) and step.order_id == order.id:
                message = Detail("This order has a return. Undo that first.")
                raise await undoing.later_step(step.return_id, ReturnReplaced, message=message)


def _unpaid_again(undoing: Undoing) -> Iterator[Order]:
    return (order for order in undoing.paid_orders if order.is_payable)
