"""Domain events of products and variants. Amounts are in minor units."""

from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact


class ProductEvent(DomainEvent):
    product_id: ProductId


class ProductCreated(ProductEvent):
    name = "product.created"


class ProductUpdated(ProductEvent):
    name = "product.updated"

    fields: tuple[str, ...]


class ProductRetired(ProductEvent):
    name = "product.retired"


class ProductRestored(ProductEvent):
    name = "product.restored"


class ProductDeleted(ProductEvent):
    name = "product.deleted"


class VariantEvent(ProductEvent):
    variant_id: VariantId


class VariantAdded(VariantEvent):
    name = "variant.added"

    sku: str


class VariantDeleted(VariantEvent):
    name = "variant.deleted"

    sku: str


class VariantUpdated(VariantEvent):
    name = "variant.updated"

    fields: tuple[str, ...]


class PriceChanged(VariantEvent):
    name = "variant.price_changed"

    amount: Exact
    currency: str


class StockSet(VariantEvent):
    name = "variant.stock_set"

    on_hand: Exact


class StockLow(VariantEvent):
    """The available units fell from above the low-stock limit to it or below."""

    name = "variant.stock_low"

    available: Exact
    limit: Exact
