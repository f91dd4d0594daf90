"""What a basket's address, time and weight add to its price terms."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from math import ceil

from commerce_agent.application.services.pricing.order_terms import Item
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.delivery.limits import (
    Warnings,
    accept_distance,
    accept_route,
    accept_time,
)
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.pricing import (
    PriceTerms,
)
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from shared.kernel.errors import Conflict
from shared.kernel.exact import Exact


class ShippingQuoteNeeded(Conflict):
    code = "shipping_quote_needed"
    message = "Choose a courier service for this address and weight."


async def add_shipping_terms(
    uow: UnitOfWork,
    order: Order,
    terms: PriceTerms,
    *,
    at: datetime,
    warnings: Warnings | None = None,
) -> PriceTerms:
    """Check the order's time and address, and add the fee of its zone or its quote.

    With ``warnings``, the shop's limits are added to them instead of being raised.

    Raises:
        TimeNotAvailable, PlaceUnclear, OutsideDeliveryArea: it cannot be delivered like this.
        ShippingFeeNeeded: the shop has no fee for it, so staff must set one.
        ShippingQuoteNeeded: it goes by courier, and has no quote for its address and weight.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    delivery = order.delivery
    if delivery is None or not (order.lines and order.is_open):
        return terms
    rules = tenant.delivery
    basic = tenant.selling.shipping
    if delivery.scheduled_for is not None:
        hours = opening_hours(tenant.business_hours, tenant.profile.hours)
        ready = accept_time(
            delivery.scheduled_for, hours, rules.lead_time, at, terms.ready, warnings
        )
        terms = replace(terms, ready=ready)
        # The same moment, in the time zone in which the customer reads it.
        local = delivery.scheduled_for.astimezone(hours.zone)
        delivery = replace(delivery, scheduled_for=local)
        order.carry_delivery(delivery)
    if delivery.method is DeliveryMethod.PICK_UP or order.adjustments.shipping_fee is not None:
        order.set_delivery(replace(delivery, quote=None))
        return terms
    regions = RegionChooser(rules, basic)
    delivery = regions.assume(delivery)
    route = accept_route(regions, delivery, warnings)
    quote = delivery.quote if route.by_courier else None
    order.set_delivery(replace(delivery, quote=quote))
    terms = replace(terms, place_free_from=route.free_from(basic, delivery.location))
    if route.zone is not None:
        fee = route.zone.fee_for(await weigh(uow, order.lines))
        return replace(terms, shipping_fee=fee, shipping_label=route.zone.name)
    if not route.by_courier:
        basic_fee = accept_distance(basic, route, delivery, order.subtotal.amount, warnings)
        return replace(terms, shipping_fee=basic_fee)
    if quote is None or not quote.fits(delivery.address, await weigh(uow, order.lines), at):
        raise ShippingQuoteNeeded
    return replace(terms, shipping_fee=quote.fee, shipping_label=quote.name)


async def require_current_delivery(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Raise `RecapOutdated` if the chosen time has passed or the quote no longer fits."""
    delivery = order.delivery
    if delivery is None or not order.is_open:
        return
    if delivery.scheduled_for is not None and delivery.scheduled_for < at:
        raise RecapOutdated("the chosen time has passed")
    quote = delivery.quote
    if quote and not quote.fits(delivery.address, await weigh(uow, order.lines), at):
        raise RecapOutdated("the shipping quote no longer fits the order")


async def weigh(uow: UnitOfWork, items: Iterable[Item]) -> int:
    """Return the weight of some items in grams, as the catalogue has it now."""
    default = (await uow.tenants.get(uow.tx.tenant_id)).delivery.default_grams
    return sum([await _weigh_item(uow, item, default) for item in with_weight(tuple(items))])


async def has_weights(uow: UnitOfWork, items: Sequence[Item]) -> bool:
    """Check that `weigh` needs no default weight for these items."""
    goods = with_weight(items)
    return all([await _weigh_item(uow, item, default=0) for item in goods])


def with_weight[ItemT: Item](items: Sequence[ItemT]) -> Sequence[ItemT]:
    """Leave out custom items beside products, where they are a service such as embroidery."""
    return [each for each in items if not each.is_custom] or items


async def _weigh_item(uow: UnitOfWork, item: Item, default: int) -> int:
    if item.is_custom:
        return ceil(default * item.quantity)
    product = await uow.products.get(item.product_id)
    variant = product.variant(item.variant_id)
    if isinstance(item, OrderLine) and item.pack:
        variant = replace(variant, pack=item.pack)
    return _grams(product, variant, item.quantity, default)


def _grams(product: Product, variant: Variant, steps: Exact, default: int) -> int:
    """Use the variant's own weight, or else its content's, its unit's or the shop's default."""
    if variant.weight_grams:
        return ceil(variant.weight_grams * steps)
    if pack := variant.pack:
        return _grams(product, product.base_of(variant), pack.count * steps, default)
    return ceil((variant.unit.grams or default) * variant.unit.to_units(steps))
