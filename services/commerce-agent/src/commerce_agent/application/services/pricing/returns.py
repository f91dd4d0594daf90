"""The amounts of a return, and the prices of the items wanted in exchange."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.services.pricing.order_terms import terms_of, todays_sheet
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    ExchangeTerms,
    ReturnAmounts,
    ReturnLine,
)
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.orders.exchanges import (
    ExchangePrices,
    price_return,
)
from commerce_agent.domain.services.orders.terms import ready_day


async def exchange_sheet(
    uow: UnitOfWork, order: Order, lines: Sequence[ReturnLine]
) -> PriceSheet | None:
    """Return today's prices of an order's products and the wanted ones, if any is wanted."""
    prices = await _prices(uow, order, lines)
    return prices.today if prices else None


async def price_lines(
    uow: UnitOfWork,
    order: Order,
    lines: Sequence[ReturnLine],
    shipping_fee: int,
    actor: str,
    approved: ReturnAmounts | None = None,
    terms: ExchangeTerms | None = None,
) -> tuple[ReturnAmounts, Order | None]:
    """Return the amounts and the replacement's draft, on ``terms`` or else at today's prices."""
    at = await uow.now()
    prices = await _prices(uow, order, lines, terms.prices if terms else None)
    amounts, draft = price_return(
        order, lines, prices, shipping_fee=shipping_fee, approved=approved, actor=actor, at=at
    )
    if draft and prices:
        tenant = await uow.tenants.get(order.tenant_id)
        hours = opening_hours(tenant.business_hours, tenant.profile.hours)
        draft.plan_ready_day(ready_day(draft, prices.products, hours, at=at))
    return replace(amounts, deducted=min(amounts.credit, order.customer_due.amount)), draft


async def price_wanted(
    uow: UnitOfWork, order: Order, lines: Sequence[ReturnLine]
) -> tuple[ReturnLine, ...]:
    """Price the wanted items together, because a quantity price counts them all."""
    prices = await _prices(uow, order, lines)
    return tuple(
        replace(each, wanted=replace(each.wanted, unit_price=prices.unit_price(each, each.wanted)))
        if prices and each.wanted and not each.priced_by
        else each
        for each in lines
    )


async def _prices(
    uow: UnitOfWork, order: Order, lines: Sequence[ReturnLine], approved: PriceSheet | None = None
) -> ExchangePrices | None:
    wanted = [await uow.products.get(each.wanted.product_id) for each in lines if each.wanted]
    if not wanted:
        return None
    terms = await terms_of(uow, order)
    today = approved or await todays_sheet(uow, order, *wanted)
    return ExchangePrices(order, terms, today, {each.id: each for each in wanted}, lines)
