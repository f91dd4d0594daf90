"""Port for product search in the customers' own words."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.services.search.preferences import ProductOrder
from shared.kernel.ids import TenantId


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

    async def names_product(
        self, tenant_id: TenantId, words: Sequence[str], *, besides: str
    ) -> bool:
        """Check whether a word names a product, category or variant other than ``besides``."""
        ...

    async def categories(self, tenant_id: TenantId) -> tuple[str, ...]:
        """List the categories that have products for sale, by name."""
        ...


class SearchSynonyms(Protocol):
    """A tenant's search synonyms, which map customers' words to the catalogue's."""

    async def get(self, tenant_id: TenantId) -> Mapping[str, Sequence[str]]:
        """Return each term with its synonyms."""
        ...

    async def put(self, tenant_id: TenantId, synonyms: Mapping[str, Sequence[str]]) -> None:
        """Add synonyms, replacing existing entries for the same terms.

        Raises:
            BadText: a word is empty, too long or unreadable.
        """
        ...
