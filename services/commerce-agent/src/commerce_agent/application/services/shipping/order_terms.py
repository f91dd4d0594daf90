"""Applies a shop's delivery rules to a basket, inside the transaction that shows or confirms it."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from typing import Protocol

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order, RecapOutdated
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.services.shipping.routes import find_route, with_home_city
from commerce_agent.domain.services.shipping.schedule import check_time, opening_hours
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.errors import Conflict


class ShippingQuoteNeeded(Conflict):
    code = "shipping_quote_needed"
    message = "Choose a courier service for this address and weight."


class Item(Protocol):
    """A line of an order, or of a request for one."""

    @property
    def product_id(self) -> ProductId: ...
    @property
    def variant_id(self) -> VariantId: ...
    @property
    def quantity(self) -> int: ...


async def add_shipping_terms(
    uow: UnitOfWork, order: Order, terms: PriceTerms, *, at: datetime
) -> PriceTerms:
    """Check the order's time and address, and add the fee of its zone or its quote.

    Raises:
        TimeNotAvailable, PlaceUnclear, OutsideDeliveryArea: it cannot be delivered like this.
        ShippingQuoteNeeded: it goes by courier, and has no quote for its address and weight.
    """
    tenant, delivery = await uow.tenants.get(order.tenant_id), order.delivery
    if delivery is None or not (order.lines and order.is_open):
        return terms
    rules, basic = tenant.delivery, tenant.selling.shipping
    if delivery.scheduled_for is not None:
        hours = opening_hours(tenant.business_hours, tenant.profile.hours)
        check_time(delivery.scheduled_for, hours, rules.lead_time, at)
        # The same moment, in the time zone in which the customer reads it.
        local = delivery.scheduled_for.astimezone(hours.zone)
        order.delivery = delivery = replace(delivery, scheduled_for=local)
    if delivery.method is DeliveryMethod.PICK_UP or order.adjustments.shipping_fee is not None:
        order.set_delivery(replace(delivery, quote=None))
        return terms
    delivery = with_home_city(delivery, rules, basic)
    route = find_route(delivery.address, rules, basic)
    quote = delivery.quote if route.by_courier else None
    order.set_delivery(replace(delivery, quote=quote))
    if route.zone is not None:
        fee = route.zone.fee_for(await weigh(uow, order.lines))
        return replace(terms, shipping_fee=fee, shipping_label=route.zone.name)
    if not route.by_courier:
        return terms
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


async def list_price(uow: UnitOfWork, items: Iterable[Item]) -> int:
    """Return the catalogue price of some items, without their options."""
    amount = 0
    for item in items:
        variant = (await uow.products.get(item.product_id)).variant(item.variant_id)
        amount += variant.price.amount * item.quantity
    return amount


async def weigh(uow: UnitOfWork, items: Iterable[Item]) -> int:
    """Return the weight of some items in grams, as the catalogue has it now."""
    default = (await uow.tenants.get(uow.tx.tenant_id)).delivery.default_grams
    grams = 0
    for item in items:
        variant = (await uow.products.get(item.product_id)).variant(item.variant_id)
        grams += (variant.weight_grams or default) * item.quantity
    return grams
