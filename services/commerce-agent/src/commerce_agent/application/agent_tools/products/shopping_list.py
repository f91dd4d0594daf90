"""The matches for each line of a customer's list, as the model sees them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, Self

from commerce_agent.application.agent_tools.basket_lines import options_data
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.prices import terms_data
from commerce_agent.application.agent_tools.products.variants import (
    MAX_ROWS,
    Interest,
    variants_data,
)
from commerce_agent.application.ports.catalogue import SearchResult
from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.value_objects.ids import ProductId

MAX_LIST_PRODUCTS: Final = 100
"""The lines share this many products. With `MAX_ROWS` variants each, a chat keeps all codes."""

LISTED: Final = "listed"
"""The detail of a search that `orderable_lines` gives."""

_MAX_DESCRIBED: Final = 20
_NOTE: Final = (
    "If they are ordering, add all clear lines now, in one call, with the unclear ones as `open`."
    " Name every line that is missing, short of stock or unclear. Replace none unasked."
)


@dataclass(frozen=True, slots=True)
class ListLine:
    """A line of a list, with what the search found."""

    query: str
    found: SearchResult
    shown: Sequence[ProductRow]
    """The products that get codes and prices. The others are only named."""
    match: str

    @classmethod
    def of(cls, query: str, found: SearchResult, *, lines: int) -> Self:
        """Choose the products to show for one of so many ``lines``."""
        words = Interest.of(query)
        exact = [row for row in found.products if Interest.of(row.name) == words]
        if len(exact) == 1:
            return cls(query, found, exact, "one")

        shown = found.products[: MAX_LIST_PRODUCTS // lines]
        if not shown:
            return cls(query, found, shown, "none")
        if found.near:
            return cls(query, found, shown, "only similar")
        return cls(query, found, shown, "one" if found.total == 1 else "several")


def orderable_lines(lines: Sequence[ListLine]) -> dict[str, list[str]]:
    """Map each line that the shop can supply to the ids of the products that it may mean."""
    return {
        line.query: [str(row.id) for row in line.found.products]
        for line in lines
        if line.match in ("one", "several")
        and any(variant.in_stock for row in line.shown for variant in row.variants)
    }


def list_data(
    context: AgentContext, lines: Sequence[ListLine], rows: Mapping[ProductId, ProductRow]
) -> dict[str, Any]:
    """Describe each line. ``rows`` has the shown products at the customer's prices."""
    return {"list": [_line_data(context, line, rows) for line in lines], "note": _NOTE}


def _line_data(
    context: AgentContext, line: ListLine, rows: Mapping[ProductId, ProductRow]
) -> dict[str, Any]:
    interest = Interest.of(line.query)
    products = [
        {
            "code": context.handles.show(row.id, ())[0],
            "name": row.name,
            **_named_variants(context, row, interest),
            **options_data(context, row.option_groups, row.units),
            **terms_data(row),
            **({"description": row.description} if len(rows) <= _MAX_DESCRIBED else {}),
        }
        for match in line.shown
        if (row := rows.get(match.id))
    ]
    data = {
        "query": line.query,
        "match": line.match,
        "products": products,
        "other_names": [row.name for row in line.found.products if row not in line.shown],
        "unlisted": line.found.total - len(line.found.products),
    }
    return {key: value for key, value in data.items() if value}


def _named_variants(context: AgentContext, row: ProductRow, interest: Interest) -> dict[str, Any]:
    """Describe a product's variants; of many, only those that fit the line best."""
    named = interest.among(row.variants) if len(row.variants) > MAX_ROWS else []
    if not named:
        return variants_data(context, row, interest, with_codes=False)

    best_match = interest.in_name(named[0].name)
    best = tuple(variant for variant in named if interest.in_name(variant.name) == best_match)
    more = f"{len(best)} of {len(row.variants)} variants; get_product_details has all"
    return variants_data(context, replace(row, variants=best), None) | {"more": more}
