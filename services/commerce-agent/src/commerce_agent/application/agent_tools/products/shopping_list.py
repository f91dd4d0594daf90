"""The matches for each line of a customer's list, as the model sees them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, Self

from commerce_agent.application.agent_tools.basket_lines import options_data
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.prices import terms_data
from commerce_agent.application.agent_tools.products.other_matches import (
    MAX_PRODUCTS,
    other_matches,
)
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
    """The products that are described."""
    match: str
    has_codes_for_others: bool = False

    @classmethod
    def of(cls, query: str, found: SearchResult, *, lines: int) -> Self:
        """Choose the products to show for one of so many ``lines``."""
        words = Interest.of(query)
        exact = [row for row in found.products if Interest.of(row.name) == words]
        if len(exact) == 1:
            return cls(query, found, exact, "one")

        share = MAX_LIST_PRODUCTS // lines
        shown = found.products[: min(share, MAX_PRODUCTS)]
        if not shown:
            return cls(query, found, shown, "none")
        if found.near:
            return cls(query, found, shown, "only similar")
        match = "one" if found.total == 1 else "several"
        return cls(query, found, shown, match, has_codes_for_others=len(found.products) <= share)

    @property
    def others(self) -> list[ProductRow]:
        """The products that only get a name and a price. A line with a choice has more of them."""
        listed = self.found.products[: None if self.match == "several" else MAX_PRODUCTS]
        return [row for row in listed if row not in self.shown]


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
    """Describe each line. ``rows`` has its products at the customer's prices."""
    is_described = len({row.id for line in lines for row in line.shown}) <= _MAX_DESCRIBED
    listed = [_line_data(context, line, rows, is_described=is_described) for line in lines]
    left_out = {} if is_described else {"left_out": "descriptions; get_product_details has them"}
    return {"list": listed, **left_out, "note": _NOTE}


def _line_data(
    context: AgentContext,
    line: ListLine,
    rows: Mapping[ProductId, ProductRow],
    *,
    is_described: bool,
) -> dict[str, Any]:
    interest = Interest.of(line.query)
    products = [
        {
            "code": context.handles.show(row.id, ())[0],
            "name": row.name,
            **_named_variants(context, row, interest),
            **options_data(context, row.option_groups, row.units),
            **terms_data(row),
            **({"description": row.description} if is_described else {}),
        }
        for match in line.shown
        if (row := rows.get(match.id))
    ]
    others = [rows[row.id] for row in line.others if row.id in rows]
    unlisted = line.found.total - len(line.shown) - len(line.others)
    data = {
        "query": line.query,
        "match": line.match,
        "products": products,
        **other_matches(context, others, unlisted=unlisted, with_codes=line.has_codes_for_others),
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
