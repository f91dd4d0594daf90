"""Proposing and confirming that the goods of recorded sales are with their customers."""

from datetime import datetime
from uuid import UUID

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.value_objects.ids import OrderId


async def propose_hand_over(
    uow: UnitOfWork, order_id: OrderId, *, message_id: UUID, at: datetime
) -> None:
    """Put a recorded sale on the list of hand-overs, with the message that shows it.

    ``at`` is the time of that message. Nothing happens unless the order `awaits_hand_over`, or if
    `is_hand_over_proposed` already.
    """
    if order := await uow.orders.find(order_id):
        order.propose_hand_over(message_id, at=at)
