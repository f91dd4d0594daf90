"""The products that the order form shows as tiles."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _

_MAX_PRODUCTS: Final = 50
_BEST_SELLERS: Final = "best_sellers"


@dataclass(frozen=True, slots=True)
class Tiles:
    products: Sequence[ProductRow]
    has_more: bool
    groups: dict[str, str]
    """The label of each group that staff can choose."""
    group: str


async def load_tiles(view: View, customer_id: CustomerId, *, search: str, group: str) -> Tiles:
    """Load the matching products, or else a group's, at the customer's prices."""
    catalogue = view.services.catalogue_search
    tenant_id = view.tenant_id
    categories = {f"category:{name}": name for name in await catalogue.categories(tenant_id)}
    if search.strip():
        found = await catalogue.search(tenant_id, search, limit=_MAX_PRODUCTS)
    elif group == _BEST_SELLERS:
        found = await catalogue.best_sellers(tenant_id, limit=_MAX_PRODUCTS)
    else:
        category = categories.get(group)
        found = await catalogue.oldest_first(tenant_id, category=category, limit=_MAX_PRODUCTS)
    products = await view.services.price_lists.priced_for(tenant_id, customer_id, found.products)
    has_more = found.total > len(products)

    groups = {"": _("All")}
    if has_more or group == _BEST_SELLERS:
        groups[_BEST_SELLERS] = _("Best sellers")
    groups |= categories
    return Tiles(products, has_more, groups, group if group in groups else "")
