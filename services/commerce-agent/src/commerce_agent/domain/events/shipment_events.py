"""Domain events of shipments."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class ShipmentChanged(DomainEvent):
    """A shipment has a new status, problem or price."""

    name: ClassVar[str] = "shipment.changed"

    shipment_id: ShipmentId
    order_id: OrderId
    status: str
    problem: str | None
