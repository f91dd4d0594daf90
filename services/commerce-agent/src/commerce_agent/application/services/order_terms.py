"""Reads today's prices and a placed order's terms, in the caller's transaction."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order, OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import LowerPrices
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, is_on_sheets
from commerce_agent.domain.services.orders.price_terms import has_terms, rebuilt_terms
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.ids import ProductId


async def products_in(uow: UnitOfWork, order: Order) -> dict[ProductId, Product]:
    ids = sorted({each.product_id for each in order.catalogue_lines})  # one lock order
    return {each: await uow.products.get(each) for each in ids}


async def todays_sheet(uow: UnitOfWork, order: Order, *others: Product) -> PriceSheet:
    """Return what the products of an order, and any others, cost its customer now."""
    products = await products_in(uow, order) | {each.id: each for each in others}
    variants = [variant for each in products.values() for variant in each.variants]
    steps = {each.id: each.quantity_prices for each in variants if each.quantity_prices}
    on_sale = {each.id: each.current_price for each in variants if each.running_sale}
    listed = await uow.price_lists.prices_for(order.customer_id, [each.id for each in variants])
    return PriceSheet.of(products.values(), LowerPrices(steps, listed, on_sale))


async def terms_of(uow: UnitOfWork, order: Order, lines: Sequence[OrderLine] = ()) -> PriceTerms:
    """Return a placed order's terms, with today's prices for what they lack of ``lines``."""
    terms = order.terms
    if not has_terms(order):
        tenant, today = await uow.tenants.get(order.tenant_id), await todays_sheet(uow, order)
        terms = rebuilt_terms(order, tenant, today, await products_in(uow, order))
    new = replace(order, lines=tuple(e for e in lines if not is_on_sheets(e, terms.sheets)))
    if not new.catalogue_lines:
        return terms
    deposit = terms.deposit.including((await products_in(uow, new)).values())
    return replace(terms, sheets=(*terms.sheets, await todays_sheet(uow, new)), deposit=deposit)
