"""Lower prices, deposits, order terms and the prices of requests, as the model sees them."""

from contextlib import suppress
from typing import Any, Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.products.quantities import pack_content, unit_data
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.application.services.orders.correction_pricing import NO_CHOICE, corrected_order
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.prices import Offer, PriceKind
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, TurnFacts
from shared.kernel.errors import DomainError
from shared.kernel.money import Money

MAX_PRICES: Final = 4
"""The most different prices of one product that are listed, each with what follows from it."""


def money_text(context: AgentContext, amount: int) -> str:
    return format_money(Money(amount, context.currency), context.language)


def price_data(context: AgentContext, variant: VariantRow) -> dict[str, Any]:
    """Describe the prices of a whole unit, and that unit."""
    unit = variant.unit
    language = context.language
    tiers = {
        f"{unit.format(tier.min_quantity, language)} or more": unit.format_price(
            tier.price, language
        )
        for tier in variant.lower_prices
    }
    offered = variant.offer()
    return {
        "price": unit.format_price(offered.price, language),
        **unit_data(unit),
        **({"holds": pack_content(variant, language)} if variant.pack else {}),
        **_saving_data(context, offered, unit),
        **({"quantity_prices": tiers} if tiers else {}),
    }


def offered_price(variant: VariantRow) -> int:
    """Return today's price of a whole unit, in minor units."""
    return variant.current_whole_price.amount


def _saving_data(context: AgentContext, offered: Offer, unit: Unit) -> dict[str, str]:
    regular = unit.format_price(offered.regular_price, context.language)
    if offered.kind is PriceKind.PRICE_LIST:
        return {"price_kind": "reseller", "regular_price": regular}
    if offered.last_day is None:
        return {}
    return {
        "price_before_sale": regular,
        "last_day_of_sale": date_text(offered.last_day, context.language),
    }


def derived_prices(context: AgentContext, row: ProductRow) -> tuple[dict[str, Any], TurnFacts]:
    """Compute, for one unit at each price, the price after a public voucher and the deposit."""
    prices = sorted(set(map(offered_price, row.variants)))[:MAX_PRICES]
    derived = {
        f"price_with_{each.code}": {
            price: price - terms.off(price) for price in prices if price >= terms.min_spend
        }
        for each in context.background.vouchers
        if not (terms := each.discount).free_shipping and row.id in (terms.product_ids or {row.id})
    }
    shop = context.payment_settings.deposits
    derived["deposit"] = {
        price: deposit
        for price in prices
        if (rule := row.deposit or shop.rule_for(price, is_made_to_order=bool(row.lead_days)))
        and (deposit := shop.apply(rule, price)) < price
    }
    data = {
        name: {money_text(context, old): money_text(context, new) for old, new in each.items()}
        for name, each in derived.items()
        if each
    }
    amounts = (AmountFact(AmountRole.OTHER, n) for each in derived.values() for n in each.values())
    percent = row.deposit and row.deposit.percent
    texts = (f"Deposit (DP) for {row.name}: {percent}%",) if percent else ()
    return data, TurnFacts(amounts=tuple(amounts), shop=texts)


def terms_data(row: ProductRow) -> dict[str, Any]:
    """Describe the minimum quantity, the lead time and the deposit, if the product has any."""
    has_tiers = any(variant.lower_prices for variant in row.variants)
    has_counts = row.min_quantity > 1 or has_tiers
    has_packs = any(variant.pack for variant in row.variants)
    has_one_unit = len({variant.unit.key for variant in row.variants}) == 1
    terms = {
        "minimum_order": row.min_quantity if row.min_quantity > 1 else 0,
        "minimum_counts_what_a_pack_holds": row.min_quantity > 1 and has_packs,
        "variants_count_together": has_counts and len(row.variants) > 1 and has_one_unit,
        "quantity_prices_count_each_unit_apart": has_tiers and not has_one_unit,
        "ready_in_days": row.lead_days,
        "deposit_percent": row.deposit and row.deposit.percent,
    }
    given = {name: value for name, value in terms.items() if value}
    return {"terms": given} if given else {}


async def change_prices(
    context: AgentContext, uow: UnitOfWork, order: Order, request: CorrectionRequest
) -> dict[str, str]:
    """Price a change as its approval would. Empty if it fails or needs a courier's new rate."""
    request = order.waiting_request.merged_with(request) if order.waiting_request else request
    with suppress(DomainError):
        total = (await corrected_order(uow, order, request, NO_CHOICE, None, at=context.now)).total
        if total != order.total:
            new = {"new_total": money_text(context, total.amount)}
            return new | difference(context, total.amount - order.total.amount)
    return {}


def difference(context: AgentContext, amount: int) -> dict[str, str]:
    return {"costs_more" if amount >= 0 else "costs_less": money_text(context, abs(amount))}
