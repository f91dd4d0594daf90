"""The agent tool that sends the shop's prices as a block."""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from commerce_agent.application.agent_tools.catalogue import for_customer, product_fact
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.prices import offered_price
from commerce_agent.application.agent_tools.products.quantities import pack_content
from commerce_agent.application.agent_tools.products.variants import axes_of, short_names
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.services.customer_texts import products as texts
from commerce_agent.domain.services.orders.terms import minimum_unit
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT
from commerce_agent.domain.value_objects.replies import Block, TurnFacts

MAX_LISTED: Final = 50
_MAX_LENGTH: Final = 3500
"""Leaves room for the model's own words in one message."""
_LISTED_NOTE: Final = "Do not repeat the block. Search for a product to get its code and details."
_NOTHING_NOTE: Final = "Nothing fits, so no list is sent."
_CUT_NOTE: Final = "The list lacks the other products, and says so."
_CATEGORIES_NOTE: Final = "The list is too long, so the block asks for a category."


@dataclass(frozen=True, slots=True)
class PriceListTool:
    """Executor of the price list. It gives no product a handle, as a conversation keeps few."""

    search: CatalogueSearch
    price_lists: PriceListService | None = None

    async def price_list(
        self, context: AgentContext, *, category: str | None = None
    ) -> ToolOutcome:
        """List this customer's prices, or the categories if they do not fit in one message.

        A ``category`` that the shop does not have is searched for among the products.
        """
        category = (category or "").strip() or None
        found = await self.search.search(context.tenant_id, "", category=category, limit=MAX_LISTED)
        if found.near or not found.products:
            categories = await self.search.categories(context.tenant_id)
            result = as_result({"listed": 0, "categories": categories, "note": _NOTHING_NOTE})
            return ToolOutcome(result=result, kind=CallOutcome.NOTHING)

        rows = await for_customer(context, self.price_lists, found.products)
        count, text = _fitting_list(context, rows, found.total)
        if count < found.total and category is None:
            categories = await self.search.categories(context.tenant_id)
            if len(categories) > 1:
                text = texts.categories_text(categories, context.language, context.storefront_url)
                return _outcome({"categories": categories, "note": _CATEGORIES_NOTE}, text)

        note = f"{_CUT_NOTE} {_LISTED_NOTE}" if count < found.total else _LISTED_NOTE
        data = {"listed": count, "total": found.total, "note": note}
        return _outcome(data, text, rows[:count], category or "")


def _fitting_list(context: AgentContext, rows: Sequence[ProductRow], total: int) -> tuple[int, str]:
    """Return how many of the first products fit in one message, and their list."""
    listed = [_listed(row, context.language) for row in rows]
    while True:
        text = texts.price_list_text(
            listed, context.language, left_out=total - len(listed), url=context.storefront_url
        )
        if len(text) <= _MAX_LENGTH or len(listed) == 1:
            return len(listed), text
        listed.pop()


def shown_variant(variant: VariantRow, language: str) -> texts.ShownVariant:
    """Describe a variant for a text that a customer reads."""
    return texts.ShownVariant(
        name=variant.name,
        price=variant.current_price,
        in_stock=variant.in_stock,
        unit=variant.unit,
        content=pack_content(variant, language),
        sold_out_today=variant.is_back_tomorrow,
    )


def _listed(row: ProductRow, language: str) -> texts.ListedProduct:
    _, coords = axes_of(row)
    by_price: dict[str, list[VariantRow]] = defaultdict(list)
    for variant in sorted(row.variants, key=offered_price):
        price = texts.price_text(shown_variant(variant, language), language)
        by_price[price].append(variant)

    sold_out = [variant for variant in row.variants if not variant.in_stock]
    columns = zip(*coords.values(), strict=True)
    has_choice = len(row.variants) > 1
    steps = {variant.lower_prices for variant in row.variants}
    units = {variant.unit for variant in row.variants}
    return texts.ListedProduct(
        name=row.name if has_choice else f"{row.name} {row.variants[0].name}".strip(),
        category=row.category,
        prices={price: short_names(variants, coords) for price, variants in by_price.items()},
        axes=[list(dict.fromkeys(values)) for values in columns] if has_choice else [],
        sold_out=short_names(sold_out, coords),
        in_stock=len(sold_out) < len(row.variants),
        min_quantity=row.min_quantity,
        minimum_unit=minimum_unit(row),
        quantity_prices=steps.pop() if len(steps) == len(units) == 1 else (),
        unit=row.variants[0].unit if len(units) == 1 else NO_UNIT,
        sold_out_today=all(variant.is_back_tomorrow for variant in sold_out),
    )


def _outcome(
    data: dict[str, Any], text: str, rows: Sequence[ProductRow] = (), category: str = ""
) -> ToolOutcome:
    # Each category has its own block, so that a reply can carry two.
    name = " ".join(("prices", *re.findall(r"[^\W_]+", category[:40].lower())))
    block = Block(name=name, text=text)
    facts = tuple(product_fact(row, variant) for row in rows for variant in row.variants)
    return ToolOutcome(
        result=as_result(data | {"block": block.mark}),
        blocks=(block,),
        known=TurnFacts(products=facts),
    )
