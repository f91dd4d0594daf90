"""Domain events of products and variants. Amounts are in minor units."""

from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact


class ProductCreated(DomainEvent):
    name = "product.created"

    product_id: ProductId


class ProductUpdated(DomainEvent):
    name = "product.updated"

    product_id: ProductId
    fields: tuple[str, ...]


class ProductRetired(DomainEvent):
    name = "product.retired"

    product_id: ProductId


class ProductRestored(DomainEvent):
    name = "product.restored"

    product_id: ProductId


class ProductDeleted(DomainEvent):
    name = "product.deleted"

    product_id: ProductId


class VariantAdded(DomainEvent):
    name = "variant.added"

    product_id: ProductId
    variant_id: VariantId
    sku: str


class VariantDeleted(DomainEvent):
    name = "variant.deleted"

    product_id: ProductId
    variant_id: VariantId
    sku: str


class VariantUpdated(DomainEvent):
    name = "variant.updated"

    product_id: ProductId
    variant_id: VariantId
    fields: tuple[str, ...]


class PriceChanged(DomainEvent):
    name = "variant.price_changed"

    product_id: ProductId
    variant_id: VariantId
    amount: Exact
    currency: str


class StockSet(DomainEvent):
    name = "variant.stock_set"

    product_id: ProductId
    variant_id: VariantId
    on_hand: Exact


class StockLow(DomainEvent):
    """The available units fell from above the low-stock limit to it or below."""

    name = "variant.stock_low"

    product_id: ProductId
    variant_id: VariantId
    available: Exact
    limit: Exact
