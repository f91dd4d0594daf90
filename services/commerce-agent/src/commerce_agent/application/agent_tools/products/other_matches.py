"""The matches of a search that get one line each, as the model sees them."""

from collections.abc import Sequence
from typing import Any, Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.products.variants import price_range
from commerce_agent.application.queries.product_queries import ProductRow

MAX_PRODUCTS: Final = 8
"""The best matches, which are described. More in one reply would read like a price list."""
MAX_MATCHES: Final = MAX_PRODUCTS + 20

_HOW_TO_NARROW: Final = "search again with more words, a category, a budget or 'cheapest'"


def other_matches(
    context: AgentContext, rows: Sequence[ProductRow], *, unlisted: int, with_codes: bool = True
) -> dict[str, Any]:
    """Name and price these products, and count the ``unlisted`` matches beyond them."""
    data = {
        "also_matching": [_line(context, row, with_code=with_codes) for row in rows],
        "unlisted": unlisted and f"{unlisted} more; {_HOW_TO_NARROW}",
    }
    return {key: value for key, value in data.items() if value}


def _line(context: AgentContext, row: ProductRow, *, with_code: bool) -> str:
    first, *others = row.variants
    code = ""
    if with_code:
        code, codes = context.handles.show(row.id, [] if others else [first.id])
        code = codes.get(first.id, code)
    name = f"{code} {row.name} {'' if others else first.name}".strip()
    parts = (
        price_range(context, row.variants),
        others and f"{len(row.variants)} variants",
        any(variant.lower_prices for variant in row.variants) and "less in bulk",
        row.min_quantity > 1 and f"minimum {row.min_quantity}",
        row.lead_days and f"ready in {row.lead_days} days",
        not any(variant.in_stock for variant in row.variants) and "sold out",
    )
    return f"{name}: {', '.join(str(part) for part in parts if part)}"
