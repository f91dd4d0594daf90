"""Domain events of returns."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import OrderId, ReturnId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class ReturnMoved(DomainEvent):
    """A return was requested, or changed its status."""

    name: ClassVar[str] = "return.moved"

    return_id: ReturnId
    order_id: OrderId
    status: str
    actor: str
