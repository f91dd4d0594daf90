"""The values with which the order form opens: those of a basket, or of an earlier order."""

from typing import Final

from commerce_agent.application.queries.product_queries import ProductRow, for_sale
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.option_choice import (
    UnknownOption,
    cheapest_options,
    requests_for,
)
from commerce_agent.domain.value_objects.delivery import (
    Delivery,
    DeliveryMethod,
)
from commerce_agent.domain.value_objects.ids import (
    WALK_IN,
    CustomerId,
    OrderId,
)
from gateway.interface.console.delivery.orders import details_of
from gateway.interface.console.orders.order_form import OrderForm
from gateway.interface.console.pricing.deposits import deposit_input
from gateway.interface.console.view import View
from shared.kernel.ids import new_id

_RECENT_ORDERS: Final = 20


async def starting_form(
    view: View, customer_id: CustomerId, delivery: Delivery | None, *, may_pick_up: bool
) -> OrderForm:
    """Fill in a delivery, and offer a known address if that has none."""
    default_method = DeliveryMethod.PICK_UP if may_pick_up else DeliveryMethod.SHIPPING
    known = delivery if delivery and delivery.address else await _known_address(view, customer_id)
    point = known.location if known else None
    return OrderForm.model_construct(
        order_id=OrderId(new_id()),
        customer=customer_id,
        method=delivery.method if delivery and may_pick_up else default_method,
        address=known.address if known else "",
        location=f"{point.latitude:.6f}, {point.longitude:.6f}" if point else "",
        **details_of(delivery),
    )


def continue_basket(form: OrderForm, basket: Order) -> list[OrderItem]:
    """Fill in the note, deposit and voucher of a basket or a changed order; return its items."""
    voucher = basket.adjustments.voucher
    form.note = basket.note
    form.deposit = deposit_input(basket.adjustments.deposit, basket.currency)
    form.voucher = voucher.code if voucher else ""
    return [OrderItem.of(line) for line in basket.lines]


async def repeat_lines(view: View, order: Order) -> tuple[list[OrderItem], list[OrderLine]]:
    """Return the items of an earlier order that can be sold again, and the lines that cannot."""
    product_ids = list({line.product_id for line in order.catalogue_lines})
    rows = await view.services.product_queries.get_many(view.tenant_id, product_ids)
    products = {product.id: product for product in for_sale(rows)}
    items = []
    unavailable = []
    for line in order.lines:
        if line.is_custom or _is_available(line, products.get(line.product_id)):
            items.append(OrderItem.of(line))
        else:
            unavailable.append(line)
    return items, unavailable


def _is_available(line: OrderLine, product: ProductRow | None) -> bool:
    if product is None:
        return False
    try:
        cheapest_options(product.option_groups, requests_for(line.options))
    except UnknownOption:
        return False
    return any(variant.id == line.variant_id and variant.in_stock for variant in product.variants)


async def _known_address(view: View, customer_id: CustomerId) -> Delivery | None:
    """Return the address in the customer's profile, or else that of their last parcel."""
    if customer_id == WALK_IN:
        return None
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    recent = await view.services.order_queries.list(
        view.tenant_id, customer_id=customer_id, limit=_RECENT_ORDERS
    )
    for order in recent.data:
        delivery = order.delivery
        # A dropshipper's parcel went to somebody else.
        is_own = delivery and delivery.address and not delivery.sender_name
        if delivery and is_own and customer.address in (None, delivery.address):
            return delivery  # it also has the map location
    if customer.address:
        return Delivery(method=DeliveryMethod.SHIPPING, address=customer.address)
    return None
