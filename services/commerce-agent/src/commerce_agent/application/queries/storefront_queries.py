"""Queries of the public catalogue, whose cost does not grow with the number of products."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.ids import TenantId


class StorefrontQueries(Protocol):
    """Read-only queries on the products that are for sale."""

    async def newest(
        self, tenant_id: TenantId, *, category: str, before: ProductId | None, limit: int
    ) -> Sequence[ProductId]:
        """List products, newest first, those without a photo last. No category means all."""
        ...

    async def categories(self, tenant_id: TenantId, *, limit: int) -> Sequence[str]:
        """List categories by name."""
        ...
