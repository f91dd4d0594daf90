"""Repository interface for shipments."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.shipment import Shipment
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId


class ShipmentRepository(Protocol):
    """The tenant's shipments. Loading one locks nothing: lock its order first to change it."""

    async def get(self, shipment_id: ShipmentId, /) -> Shipment:
        """Raises `ShipmentNotFound`."""
        ...

    async def order_id_of(self, shipment_id: ShipmentId) -> OrderId:
        """Return the order to lock before the shipment is loaded. Raises `ShipmentNotFound`."""
        ...

    async def find_by_provider_id(self, provider_id: str) -> Shipment | None: ...

    async def find_live(self, order_id: OrderId) -> Shipment | None:
        """Return the order's shipment that is being booked, booked, on its way or delivered."""
        ...

    async def latest_of(self, order_ids: Sequence[OrderId]) -> dict[OrderId, Shipment]:
        """Return each order's newest shipment, which is the live one if it has one."""
        ...

    def add(self, shipment: Shipment, /) -> None: ...
