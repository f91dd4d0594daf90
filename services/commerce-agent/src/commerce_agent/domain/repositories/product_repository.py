"""Repository interface for products."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Protocol

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.catalogue.prices import PricesAt
from commerce_agent.domain.value_objects.catalogue.stock import StockCause, StockMode
from commerce_agent.domain.value_objects.ids import ProductId, VariantId


class ProductRepository(Protocol):
    """The catalogue of the unit of work's tenant."""

    async def get(self, product_id: ProductId) -> Product:
        """Raises `ProductNotFound`."""
        ...

    async def find(self, product_id: ProductId) -> Product | None: ...

    async def find_many(self, ids: Sequence[ProductId], *, lock: bool) -> tuple[Product, ...]:
        """Return the products that exist, locked as in `find_listed`."""
        ...

    async def has_counted_stock(self) -> bool:
        """Check whether any counted variant has units on hand."""
        ...

    async def ids_with_stock_mode(self, mode: StockMode) -> Sequence[ProductId]:
        """List the products that have a variant in this mode."""
        ...

    async def taken_skus(self, skus: Iterable[str]) -> frozenset[str]:
        """Return the given SKUs that are already in use."""
        ...

    async def find_listed(
        self, *, skus: Iterable[str], names: Iterable[str], lock: bool
    ) -> tuple[Product, ...]:
        """Return the products that have one of these SKUs or names, oldest first.

        With ``lock``, they and their stock are locked, also against orders, until the transaction
        ends.
        """
        ...

    def add(self, product: Product) -> None:
        """Add a new product. The commit raises `SkuTaken` if a concurrent one took a SKU."""
        ...

    async def replace_earlier_price(
        self, variant_id: VariantId, wrong: Decimal, price: Decimal, *, since: datetime
    ) -> None:
        """Let a price that was set by mistake at ``since`` never have held."""
        ...

    async def earlier_prices(
        self, variant_ids: Collection[VariantId], at: datetime
    ) -> Mapping[VariantId, PricesAt]:
        """Read the prices that variants had at a moment."""
        ...

    async def ordered_variants(self, product: Product) -> frozenset[VariantId]:
        """Lock a product's variants, and return those that an order or a basket holds."""
        ...

    async def delete_unused(
        self, products: Sequence[Product], *, at: datetime
    ) -> tuple[Product, ...]:
        """Delete the products that no order, basket, voucher or broadcast names, and return them.

        Their stock movements and customers' requests for them are deleted too.
        """
        ...

    def pull_steps(self) -> list[Step]:
        """Return and forget what an undo needs of the edits that were flushed."""
        ...

    def explain_stock(self, cause: StockCause) -> None:
        """Say why this transaction changes counts. Otherwise the history calls them counted."""
        ...
