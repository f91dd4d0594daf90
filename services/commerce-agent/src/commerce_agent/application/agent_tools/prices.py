"""A product's quantity prices and order terms as the model sees them."""

from typing import Any

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.domain.services.text.money_format import format_money


def price_data(context: AgentContext, variant: VariantRow) -> dict[str, Any]:
    steps = {
        f"{each.min_quantity} or more": format_money(each.price, context.language)
        for each in variant.lower_prices
    }
    return {
        "price": format_money(variant.price, context.language),
        **({"is_their_reseller_price": True} if variant.is_list_price else {}),
        **({"quantity_prices": steps} if steps else {}),
    }


def terms_data(row: ProductRow) -> dict[str, Any]:
    """Describe the minimum quantity and the lead time, or nothing if the product has neither."""
    has_counts = row.min_quantity > 1 or any(each.lower_prices for each in row.variants)
    terms = {
        "minimum_order": row.min_quantity if row.min_quantity > 1 else 0,
        "variants_count_together": has_counts and len(row.variants) > 1,
        "ready_in_days": row.lead_days,
    }
    given = {name: value for name, value in terms.items() if value}
    return {"terms": given} if given else {}


def quantity_price_facts(variant: VariantRow) -> tuple[tuple[int, int], ...]:
    return tuple((each.min_quantity, each.price.amount) for each in variant.lower_prices)
