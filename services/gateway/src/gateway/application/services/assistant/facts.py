"""The facts on which a suggested reply may rely."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from commerce_agent.application.ports.catalogue_search import CatalogueSearch
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.domain.services.customer_texts.orders import basket_text, order_text
from commerce_agent.domain.services.customer_texts.products import product_text
from commerce_agent.domain.value_objects.ids import CustomerId

_MAX_RESULTS: Final = 4
"""Of each search, and of the customer's orders."""
_MAX_VARIANTS: Final = 20
_MAX_TEXT_LENGTH: Final = 1200


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyFacts:
    """Looks up the shop's details, knowledge, products and orders, as texts for a model."""

    knowledge: KnowledgeSearch
    catalogue: CatalogueSearch
    orders: OrderQueries

    async def about(self, shop: TenantRow, questions: Sequence[str]) -> dict[str, Any]:
        """Search for each question on its own, since a chat changes its subject."""
        passages: list[str] = []
        products: list[str] = []
        for question in questions:
            hits = await self.knowledge.search(shop.id, question, limit=_MAX_RESULTS)
            passages += [f"{hit.title}\n{hit.text}" for hit in hits]
            found = await self.catalogue.search(shop.id, question, limit=_MAX_RESULTS)
            products += [_product(each, shop.language) for each in found.products]
        profile = shop.profile
        return {
            "shop": {
                "name": shop.name,
                "about": profile.about,
                "address": profile.address,
                "hours": profile.hours,
                "policies": profile.policies,
                "tone": profile.tone,
            },
            "knowledge": list(dict.fromkeys(passages)),
            "products": list(dict.fromkeys(products)),
        }

    async def orders_of(self, shop: TenantRow, customer_id: CustomerId) -> list[str]:
        """Describe the customer's basket and latest orders, with their status."""
        page = await self.orders.list(shop.id, customer_id=customer_id, limit=_MAX_RESULTS)
        return [
            (order_text if order.number else basket_text)(order, shop.language)
            for order in page.data
            if order.number or order.is_open
        ]


def _product(product: ProductRow, language: str) -> str:
    variants = [(v.name, v.price, v.stock > 0) for v in product.variants[:_MAX_VARIANTS]]
    return product_text(product.name, product.description[:_MAX_TEXT_LENGTH], variants, language)
