"""Repository interface for returns."""

from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ReturnId


class ReturnRepository(Protocol):
    """The returns of the unit of work's tenant. Lock a return's order before loading it."""

    async def order_of(self, return_id: ReturnId) -> OrderId:
        """Raises `ReturnNotFound`."""
        ...

    async def get(self, return_id: ReturnId) -> Return:
        """Raises `ReturnNotFound`."""
        ...

    async def of_order(self, order_id: OrderId) -> list[Return]:
        """Return an order's returns, oldest first."""
        ...

    async def of_customer(self, customer_id: CustomerId) -> list[Return]:
        """Return a customer's returns, oldest first, to be read only."""
        ...

    async def delivered_at(self, order_id: OrderId) -> datetime | None:
        """Return when the order was delivered, or else when it was shipped."""
        ...

    def add(self, order_return: Return) -> None: ...
