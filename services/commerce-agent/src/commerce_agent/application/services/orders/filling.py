"""Fills a basket from a catalogue cart or an earlier order, as far as the shop can supply it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from commerce_agent.application.services.orders.items import OrderItem, add_to
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import BadOrder, NotForSale, Order, OrderLine
from commerce_agent.domain.entities.product import Product, Variant
from commerce_agent.domain.services.option_choice import (
    OptionRequired,
    TooManyOptions,
    UnknownOption,
)
from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.cart import Cart, CartItem


class Shortfall(StrEnum):
    """Why an item is not in the basket as requested."""

    UNKNOWN = "unknown"
    UNAVAILABLE = "unavailable"
    FEWER = "fewer"
    """It was added, but stock or the shop's limit allows fewer."""
    NEEDS_CHOICE = "needs_choice"
    """The customer has to choose a variant or an option."""


@dataclass(frozen=True, slots=True)
class LeftOut:
    name: str
    reason: Shortfall
    product_id: ProductId | None = None


@dataclass(frozen=True, slots=True)
class FilledBasket:
    order: Order
    left_out: tuple[LeftOut, ...]


async def fill_from_cart(uow: UnitOfWork, order: Order, cart: Cart) -> FilledBasket:
    """Replace the basket's lines with the cart's. If nothing in it can be added, they stay."""
    products = await uow.products.find_listed(
        skus=[each.sku for each in cart.items if each.sku],
        names=[each.name for each in cart.items if each.name],
        lock=False,
    )
    found = [_match(each, products) for each in cart.items]
    items = [each for each in found if isinstance(each, OrderItem)]
    trial = replace(order, lines=())
    left_out = await _add_all(uow, trial, items)
    if trial.lines:
        for line in order.lines:
            order.remove(line.id, at=await uow.now())
        await _add_all(uow, order, items)
    return FilledBasket(order, (*(each for each in found if isinstance(each, LeftOut)), *left_out))


async def fill_from_order(
    uow: UnitOfWork, order: Order, lines: Sequence[OrderLine]
) -> FilledBasket:
    """Add earlier lines at current prices. What the basket already has of them is not doubled."""
    held = {each.id: each.quantity for each in order.lines}
    missing = (replace(each, quantity=each.quantity - held.get(each.id, 0)) for each in lines)
    items = [OrderItem.of(each) for each in missing if each.quantity > 0]
    return FilledBasket(order, await _add_all(uow, order, items))


def _match(item: CartItem, products: Sequence[Product]) -> OrderItem | LeftOut:
    """Find a cart item by SKU, or else by the product's exact name."""
    listed = [(product, variant) for product in products for variant in product.variants]
    found = [(p, v) for p, v in listed if v.sku == item.sku] or [
        (p, v) for p, v in listed if p.name == item.name and p.active and v.active
    ]
    if not found:
        return LeftOut(item.name or item.sku, Shortfall.UNKNOWN)
    product, variant = found[0]
    if len(found) > 1:
        return LeftOut(product.name, Shortfall.NEEDS_CHOICE, product.id)
    return OrderItem(product_id=product.id, variant_id=variant.id, quantity=item.quantity)


async def _add_all(
    uow: UnitOfWork, order: Order, items: Sequence[OrderItem]
) -> tuple[LeftOut, ...]:
    left_out = []
    for item in items:
        product = await uow.products.get(item.product_id)
        variant = product.variant(item.variant_id)
        if reason := await _add_available(uow, order, item, variant):
            left_out.append(LeftOut(f"{product.name} {variant.name}".strip(), reason, product.id))
    return tuple(left_out)


async def _add_available(
    uow: UnitOfWork, order: Order, item: OrderItem, variant: Variant
) -> Shortfall | None:
    limit = (await uow.tenants.get(order.tenant_id)).selling.most_per_line
    quantity = min(item.quantity, min(variant.stock, limit) - order.units_of(variant.id))
    if quantity < 1:
        return Shortfall.UNAVAILABLE
    try:
        await add_to(uow, order, replace(item, quantity=quantity))
    except (NotForSale, BadOrder):
        return Shortfall.UNAVAILABLE
    except (OptionRequired, UnknownOption, TooManyOptions):
        return Shortfall.NEEDS_CHOICE
    return Shortfall.FEWER if quantity < item.quantity else None
