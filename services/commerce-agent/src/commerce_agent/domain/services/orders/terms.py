"""Checks an order's minimum quantities, and computes the day on which it is ready."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Protocol

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BelowMinimum
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.orders.changes import has_lapsed
from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours
from shared.kernel.errors import Detail


class _Product(Protocol):
    @property
    def id(self) -> ProductId: ...
    @property
    def min_quantity(self) -> int: ...
    @property
    def base_units(self) -> Mapping[str, Unit]: ...


def require_minimums(order: Order, products: Mapping[ProductId, Product]) -> None:
    """Raise `BelowMinimum` for the first product of which the order has too few."""
    for product_id in dict.fromkeys(line.product_id for line in order.catalogue_lines):
        product = products[product_id]
        if is_below_minimum(order.lines, product):
            units = _ordered_units(order.lines, product)
            unit = replace(minimum_unit(product), steps=MAX_STEPS)
            raise BelowMinimum(
                Detail(
                    "The minimum order for %(name)s is %(minimum)s. This order has %(quantity)s.",
                    name=product.name,
                    minimum=unit.detail(unit.to_steps(product.min_quantity)),
                    quantity=unit.detail(unit.to_steps(units)),
                ),
                name=product.name,
                minimum=product.min_quantity,
                quantity=int(units),
                unit=unit,
                steps=unit.to_steps(units),
            )


def minimum_unit(product: _Product) -> Unit:
    """Return the whole unit that a product's minimum counts, if its contents share one."""
    units = list(product.base_units.values())
    return Unit(units[0].name) if len({unit.key for unit in units}) == 1 else NO_UNIT


def is_below_minimum(lines: Iterable[OrderLine], product: _Product) -> bool:
    """Check the lines against a product's minimum. A minimum of 1 allows any fraction."""
    return product.min_quantity > 1 and _ordered_units(lines, product) < product.min_quantity


def _ordered_units(lines: Iterable[OrderLine], product: _Product) -> Decimal:
    """Count a product's whole units for its minimum. A pack counts as its content."""
    units = product.base_units
    total = Decimal(0)
    for line in lines:
        if line.product_id == product.id and line.pack:
            total += units.get(line.pack.sku, NO_UNIT).to_units(line.pack.count * line.quantity)
        elif line.product_id == product.id:
            total += line.unit.to_units(line.quantity)
    return total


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
