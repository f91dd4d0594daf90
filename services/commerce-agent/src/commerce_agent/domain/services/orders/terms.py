"""Checks an order's minimum quantities, and computes the day on which it is ready."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BelowMinimum
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import units_by_product
from commerce_agent.domain.services.orders.changes import has_lapsed
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours
from shared.kernel.errors import Detail


def require_minimums(order: Order, products: Mapping[ProductId, Product]) -> None:
    """Raise `BelowMinimum` for the first product of which the order has too few."""
    for product_id, units in units_by_product(order.catalogue_lines).items():
        product = products[product_id]
        if units < product.min_quantity:
            raise BelowMinimum(
                Detail(
                    "The minimum order for %(name)s is %(minimum)s. This order has %(quantity)s.",
                    name=product.name,
                    minimum=product.min_quantity,
                    quantity=units,
                ),
                name=product.name,
                minimum=product.min_quantity,
                quantity=units,
            )


def ready_day(
    order: Order,
    products: Mapping[ProductId, Product],
    hours: BusinessHours,
    *,
    at: datetime,
    original: Order | None = None,
) -> ReadyDay | None:
    """Return the day on which the slowest product is ready, or ``None`` without a lead time.

    In a change, what the ``original`` order already had keeps the day that was promised for it.
    """
    today = at.astimezone(hours.zone).date()
    agreed_day = original.ready if original and not has_lapsed(original) else None
    ordered = {each.id: each.quantity for each in original.lines} if original else {}
    days = []
    for line in order.catalogue_lines:
        if lead_days := products[line.product_id].lead_days:
            day = today + timedelta(days=lead_days)
            if agreed_day and line.quantity <= ordered.get(line.id, 0):
                day = min(day, max(agreed_day.day, today))
            days.append(day)
    return ReadyDay.first_from(max(days), hours) if days else None
