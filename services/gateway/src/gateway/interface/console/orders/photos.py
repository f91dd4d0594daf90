"""The photos beside an order's lines."""

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import VariantId
from gateway.interface.console.view import View


async def line_photos(view: View, *orders: Order) -> dict[VariantId, str | None]:
    """Return the path of each variant's own photo, or else of its product's first."""
    ids = list({line.product_id for order in orders for line in order.lines})
    products = await view.services.product_queries.get_many(view.tenant_id, ids) if ids else ()
    return {
        variant.id: product.photo_of(variant)
        for product in products
        for variant in product.variants
    }
