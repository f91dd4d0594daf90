"""Domain events of shipments."""

from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from shared.kernel.events import DomainEvent


class ShipmentChanged(DomainEvent):
    """A shipment has a new status, problem or price."""

    name = "shipment.changed"

    shipment_id: ShipmentId
    order_id: OrderId
    status: str
    problem: str | None
