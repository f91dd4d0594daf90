"""Read models of the catalogue for the console, the REST API and agent tools."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.options import OptionGroup
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantRow:
    id: VariantId
    sku: str
    name: str
    price: Money
    stock: int
    """The available quantity: on hand less reserved."""
    on_hand: int
    reserved: int
    attributes: Mapping[str, str]
    active: bool
    weight_grams: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ProductRow:
    id: ProductId
    name: str
    category: str
    description: str
    active: bool
    images: tuple[str, ...]
    variants: tuple[VariantRow, ...]
    version: int
    created_at: datetime
    updated_at: datetime
    option_groups: tuple[OptionGroup, ...] = ()


class ProductQueries(Protocol):
    """Read-only queries on a tenant's catalogue, including retired products."""

    async def get(self, tenant_id: TenantId, product_id: ProductId) -> ProductRow:
        """Get a product with all its variants. Raises `ProductNotFound`."""
        ...

    async def get_many(
        self, tenant_id: TenantId, product_ids: Sequence[ProductId]
    ) -> tuple[ProductRow, ...]:
        """Return the products that exist, in the order of ``product_ids``."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        active: bool | None = None,
        search: str | None = None,
        sold_out: bool = False,
        by_name: bool = False,
    ) -> Page[ProductRow]:
        """List products, oldest first or by name.

        Each word of ``search`` must be part of the name or category, or of a variant's name or SKU.
        ``sold_out`` selects the products with a variant that is on sale but out of stock.

        Raises `BadCursor`, `BadLimit`.
        """
        ...
