"""Repository interface for products."""

from collections.abc import Iterable
from typing import Protocol

from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.ids import ProductId


class ProductRepository(Protocol):
    """The catalogue of the unit of work's tenant."""

    async def get(self, product_id: ProductId) -> Product:
        """Raises `ProductNotFound`."""
        ...

    async def find(self, product_id: ProductId) -> Product | None: ...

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
