"""Units on the shelf, and those promised to orders."""

from typing import Protocol

from commerce_agent.domain.entities.order import Order
from shared.kernel.errors import Conflict


class OutOfStock(Conflict):
    """There is not as much as was ordered. ``data`` holds ``sku``, ``wanted``, ``available``."""

    code = "out_of_stock"
    message = (
        "There is not as much as was ordered. ``data`` holds ``sku``, ``wanted``, ``available``."
    )


class Stock(Protocol):
    """Moves the units of an order's lines, each with a row that says so; in the unit of work's
    transaction, SKU after SKU in the same order for everybody, so that nobody waits in a circle.

    Each is done once for an order: its status, read under its lock, says which is next.
    """

    async def reserve(self, order: Order) -> None:
        """Promise the units to this order.

        Raises:
            OutOfStock: there are not enough of one; then the caller commits nothing.
        """
        ...

    async def release(self, order: Order) -> None:
        """Take the promise back."""
        ...

    async def consume(self, order: Order) -> None:
        """The promised units leave the shelf."""
        ...

    async def put_back(self, order: Order) -> None:
        """What was sold and never left the shop is on the shelf again."""
        ...
