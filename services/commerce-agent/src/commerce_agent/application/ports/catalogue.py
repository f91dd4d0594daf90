"""Ports for product search, and for stock and its reservations."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.services.search.preferences import ProductOrder
from commerce_agent.domain.value_objects.catalogue.stock import Shelf
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.errors import Conflict
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId

LARGE_CATALOGUE = 100
"""The number of products from which code searches before it calls the model."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SearchResult:
    """Matching products, best first, each with only the variants that are for sale."""

    products: tuple[ProductRow, ...]
    total: int
    """The number of matches, including those beyond ``limit``."""
    near: bool = False
    """True if nothing matches all words and these are the closest products."""
    sorted_by: ProductOrder | None = None
    """The order that the query asked for."""
    lacks_sales: bool = False
    """True if best sellers were asked for and none of these has sold lately."""
    has_budget: bool = False
    """True if the query limits the price. Variants outside the limit are then left out."""


class CatalogueSearch(Protocol):
    """Searches the products for sale: active ones with at least one active variant."""

    async def search(
        self, tenant_id: TenantId, query: str, *, category: str | None = None, limit: int = 8
    ) -> SearchResult:
        """Find products by name, category or description.

        Tolerates typos, applies the tenant's synonyms and ignores stop words. A query without
        search terms returns a sample of each category. An unknown ``category`` is treated as part
        of the query. It may ask for a price range or an order ("termurah", "under 30rb"); only
        variants within the range are returned. No query text is invalid.
        """
        ...

    async def best_sellers(self, tenant_id: TenantId, *, limit: int) -> SearchResult:
        """List the products in stock first, then by recent sales, then by name."""
        ...

    async def oldest_first(
        self, tenant_id: TenantId, *, category: str | None = None, limit: int
    ) -> SearchResult:
        """List the products in an order that sales, stock and new products do not change."""
        ...

    async def named_goods(self, tenant_id: TenantId, text: str) -> list[str]:
        """List the parts of a customer's text that are made of words of a `LARGE_CATALOGUE`."""
        ...

    async def categories(self, tenant_id: TenantId) -> tuple[str, ...]:
        """List the categories that have products for sale, by name."""
        ...


class OutOfStock(Conflict):
    """A reservation failed. ``data`` holds ``sku``, ``wanted`` and ``available``."""

    code = "out_of_stock"
    message = "There is not enough stock for the ordered quantity."

    def __init__(self, detail: str = "", /, *, unit: Unit = NO_UNIT, **data: Any) -> None:
        super().__init__(detail, **data)
        self.unit = unit
        """The unit of the ordered variant, whose steps the numbers count."""


class StockUsed(Conflict):
    """An undo would take the stock below zero.

    ``data`` holds ``sku`` and ``product_id``, and of what last took some, the ``movement_id``,
    ``order_id`` and ``order_number``.
    """

    code = "stock_used"
    message = "These goods have been sold since, so the stock would fall below zero."


class Stock(Protocol):
    """Moves the stock of an order's lines and logs each movement, in the caller's transaction.

    SKUs are always locked in the same order, to prevent deadlocks. Each operation runs once per
    order: the order's status, read under its lock, says which is next. A test order moves nothing,
    but is refused like any other if the stock is too low.

    A pack moves the stock of its base, by the count that the order's line has.

    Whether an order moves a variant is decided when it reserves: if the variant is made to order
    then, it never does. Switching ``track_stock`` later changes nothing for that order.
    """

    async def reserve(
        self,
        order: Order,
        *,
        had: Order | None = None,
        corrects_stock: bool = False,
        sold_at: datetime | None = None,
    ) -> None:
        """Reserve the order's units. Those that it ``had`` keep their cost; others get the stock's.

        With ``corrects_stock``, a count is first raised by what is missing. Other orders keep
        their reservations. A sale that is recorded late gets the costs of ``sold_at``.

        Raises:
            OutOfStock: a line has insufficient stock; the caller must not commit.
        """
        ...

    async def reserve_again(self, order: Order) -> None:
        """Undo `release` or `put_back`: reserve the units, with all costs as if they had stayed.

        Raises `OutOfStock`.
        """
        ...

    async def undo_correction(self, order: Order, *, restored_at: datetime) -> None:
        """Make all costs what they would be without a correction that was just corrected back."""
        ...

    async def void(self, order: Order, *, left_at: datetime | None) -> None:
        """Undo all movements of an order and its returns. Use `restock_voided`."""
        ...

    async def undo(self, movement_id: UUID) -> None:
        """Undo a delivery, a count or a sale elsewhere, with its effects on all later costs.

        The stock stays as it is if it has been counted since. Raises `StockUsed`.
        """
        ...

    async def undo_loss(self, count_id: UUID) -> None:
        """Undo `record_losses` for one count."""
        ...

    async def undo_cost(self, variant_id: VariantId, change_id: UUID) -> None:
        """Give the stock and its sales the costs that they would have without one that was set."""
        ...

    async def undo_return_step(self, order_return: Return) -> None:
        """Undo what the step that gave a return its status has moved. Raises `StockUsed`."""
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

    async def put_back(self, order: Order, *, keeps_counted: bool = False) -> None:
        """Restock units that were sold but never shipped.

        An order that reserves them again at once ``keeps_counted`` units, see `give_counted`.
        """
        ...

    async def already_counted(self, order: Order) -> Mapping[str, Exact]:
        """Return the steps that `give_counted` would give the order, by the SKU that has them."""
        ...

    async def give_counted(self, order: Order, *, is_undo: bool = False) -> bool:
        """Add the units of a recorded sale that a count has taken off. Returns whether any had.

        `reserve` does so too. They are no longer a loss. `find_counted` has the rule.
        """
        ...

    async def withdraw_counted(self, order: Order) -> None:
        """Undo `give_counted` for goods that are in the shop. `release` and `put_back` do too."""
        ...

    async def set_aside_counted(self, order: Order, *, since: datetime) -> None:
        """Take the units of an order that never left out of a count that was made ``since``."""
        ...

    async def reserve_wanted(self, order: Order, order_return: Return) -> None:
        """Reserve the variants that an exchange wants. Raises `OutOfStock`."""
        ...

    async def release_wanted(self, order: Order, order_return: Return) -> None:
        """Release whatever the return has reserved."""
        ...

    async def restock(self, order: Order, order_return: Return) -> None:
        """Add the received units that were not written off."""
        ...

    async def record_losses(self, movement_ids: Collection[UUID]) -> Mapping[UUID, VariantId]:
        """Record what these counts took off as lost, and what they added as found, once each.

        Lost units have today's cost. Movements that are no count are ignored.
        Returns the variant of each count that has changed.
        """
        ...

    async def shelves(self, product_ids: Collection[ProductId]) -> Mapping[VariantId, Shelf]:
        """Return the units in the shop for each variant of these products."""
        ...

    async def received(self, receipt_id: UUID) -> Mapping[VariantId, Exact]:
        """Return the units that a goods receipt has added; none if it is not booked."""
        ...
