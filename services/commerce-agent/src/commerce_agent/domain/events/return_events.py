"""Domain events of returns."""

from commerce_agent.domain.value_objects.ids import OrderId, ReturnId
from shared.kernel.events import DomainEvent


class ReturnMoved(DomainEvent):
    """A return was requested, or changed its status."""

    name = "return.moved"

    return_id: ReturnId
    order_id: OrderId
    status: str
    actor: str
