"""Port for stock on hand and its reservations."""

from typing import Protocol

from commerce_agent.domain.entities.order import Order
from shared.kernel.errors import Conflict


class OutOfStock(Conflict):
    """A reservation failed. ``data`` holds ``sku``, ``wanted`` and ``available``."""

    code = "out_of_stock"
    message = "There is not enough stock for the ordered quantity."


class Stock(Protocol):
    """Moves the stock of an order's lines and logs each movement, in the caller's transaction.

    SKUs are always locked in the same order, to prevent deadlocks. Each operation runs once per
    order: the order's status, read under its lock, says which is next. A test order moves nothing,
    but is refused like any other if the stock is too low.
    """

    async def reserve(self, order: Order) -> None:
        """Reserve the order's units.

        Raises:
            OutOfStock: a line has insufficient stock; the caller must not commit.
        """
        ...

    async def try_reserve(self, order: Order) -> bool:
        """Reserve all of the order's units, or none. Returns whether it did."""
        ...

    async def lock(self, *orders: Order) -> None:
        """Lock the variants of several orders at once, before moving the stock of each."""
        ...

    async def release(self, order: Order) -> None:
        """Release the order's reservation."""
        ...

    async def consume(self, order: Order) -> None:
        """Deduct the reserved units from the stock on hand."""
        ...

    async def put_back(self, order: Order) -> None:
        """Restock units that were sold but never shipped."""
        ...
