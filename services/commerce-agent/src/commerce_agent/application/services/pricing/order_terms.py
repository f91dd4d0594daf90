"""Reads today's prices and a placed order's terms, in the caller's transaction."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Protocol

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import LowerPrices, Quantities
from commerce_agent.domain.services.catalogue.option_choice import (
    OptionRequest,
    UnknownOption,
    cheapest_options,
)
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, is_on_sheets
from commerce_agent.domain.services.orders.price_terms import has_terms, rebuilt_terms
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.catalogue.options import (
    ChosenOption,
    line_amount,
    with_surcharges,
)
from commerce_agent.domain.value_objects.catalogue.prices import offer
from commerce_agent.domain.value_objects.ids import CustomerId, ProductId, VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Price


class Item(Protocol):
    """A line of an order, or of a request for one."""

    @property
    def product_id(self) -> ProductId: ...
    @property
    def variant_id(self) -> VariantId: ...
    @property
    def quantity(self) -> Exact: ...
    @property
    def options(self) -> Sequence[OptionRequest | ChosenOption]: ...
    @property
    def is_custom(self) -> bool: ...
    @property
    def unit_price(self) -> Price | None: ...


async def products_in(uow: UnitOfWork, order: Order) -> dict[ProductId, Product]:
    ids = sorted({each.product_id for each in order.catalogue_lines})  # one lock order
    return {each: await uow.products.get(each) for each in ids}


async def todays_sheet(uow: UnitOfWork, order: Order, *others: Product) -> PriceSheet:
    """Return what the products of an order, and any others, cost its customer now."""
    products = await products_in(uow, order) | {each.id: each for each in others}
    variants = [variant for each in products.values() for variant in each.variants]
    listed = await uow.price_lists.prices_for(order.customer_id, [each.id for each in variants])
    return PriceSheet.of(products.values(), LowerPrices.of(variants, listed))


async def todays_subtotal(
    uow: UnitOfWork, items: Sequence[Item], customer_id: CustomerId | None
) -> int:
    """Return what an order of these items costs a customer now.

    A required option that is not chosen counts as its cheapest choice.

    Raises `ProductNotFound`, `VariantNotFound`, `UnknownOption`.
    """
    listed = [item for item in items if not item.is_custom]
    customer = None
    if customer_id is not None and listed:
        variant_ids = [item.variant_id for item in listed]
        customer = await uow.price_lists.prices_for(customer_id, variant_ids)

    quantities = Quantities()
    for item in listed:
        product = await uow.products.get(item.product_id)
        quantities.add(product.id, product.variant(item.variant_id).unit, item.quantity)

    custom = (item for item in items if item.is_custom)
    subtotal = sum(
        line_amount(item.unit_price, item.quantity).amount for item in custom if item.unit_price
    )
    for item in listed:
        product = await uow.products.get(item.product_id)
        variant = product.variant(item.variant_id)
        offered = offer(variant, customer, quantities.steps(product.id, variant.unit))
        options = _options(product, item)
        unit_price = with_surcharges(offered.price, options)
        subtotal += line_amount(unit_price, item.quantity, options).amount
    return subtotal


def _options(product: Product, item: Item) -> tuple[ChosenOption, ...]:
    requests = [OptionRequest(option.choice, option.group, option.count) for option in item.options]
    unit = product.variant(item.variant_id).unit
    try:
        return cheapest_options(product.option_groups, requests, unit=unit)
    except UnknownOption:
        if isinstance(item, OrderLine):  # a basket keeps a withdrawn option until its recap
            return item.options
        raise


async def terms_of(uow: UnitOfWork, order: Order, lines: Sequence[OrderLine] = ()) -> PriceTerms:
    """Return a placed order's terms, with today's prices for what they lack of ``lines``."""
    terms = order.terms
    if not has_terms(order):
        tenant = await uow.tenants.get(order.tenant_id)
        today = await todays_sheet(uow, order)
        terms = rebuilt_terms(order, tenant, today, await products_in(uow, order))
    new = replace(order, lines=tuple(e for e in lines if not is_on_sheets(e, terms.sheets)))
    if not new.catalogue_lines:
        return terms
    deposit = terms.deposit.including((await products_in(uow, new)).values())
    return replace(terms, sheets=(*terms.sheets, await todays_sheet(uow, new)), deposit=deposit)
