"""Agent tools that read the catalogue."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce
from operator import or_
from typing import Any

from commerce_agent.application.agent_tools.basket_lines import options_data, surcharge_facts
from commerce_agent.application.agent_tools.context import (
    NO_ROOM_FOR_IMAGE,
    AgentContext,
    ToolOutcome,
    as_result,
)
from commerce_agent.application.agent_tools.prices import derived_prices, offered_price, terms_data
from commerce_agent.application.agent_tools.products.other_matches import (
    MAX_MATCHES,
    MAX_PRODUCTS,
    other_matches,
)
from commerce_agent.application.agent_tools.products.shopping_list import (
    LISTED,
    MAX_LIST_PRODUCTS,
    ListLine,
    list_data,
    orderable_lines,
)
from commerce_agent.application.agent_tools.products.variants import (
    Interest,
    stock_data,
    variants_data,
)
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.turns.actions import UNEXPECTED, CallOutcome
from commerce_agent.application.ports.turns.shop_agent import Handle
from commerce_agent.application.queries.product_queries import (
    ProductQueries,
    ProductRow,
    VariantRow,
    for_sale,
)
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from commerce_agent.domain.value_objects.catalogue.axes import image_of
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.replies import NO_FACTS, ProductFact, TurnFacts
from shared.kernel.errors import Conflict
from shared.kernel.exact import nearest
from shared.media.shop import first_image

_MAX_SUMMARY_LENGTH = 160
_MAX_EARLIER_DESCRIPTION = 600
_MAX_IN_FOCUS = 3
"""The best matches, which list the code of every variant and the derived prices."""
_WILL_NOT_NOTIFY = {"will_notify": False, "note": "No message will follow. Do not promise one."}
_NO_PHOTO = "This product has no photo. Say so."
_GENERAL_PHOTO = "This variant has no photo of its own, so the photo may show another. Say so."
_STATES_BEFORE_BROWSING = frozenset(
    {ConversationState.GREETING, ConversationState.COMPLETED, ConversationState.SUPPORT}
)


class NotForSale(Conflict):
    code = "not_for_sale"
    message = "This product is not for sale at the moment."


@dataclass(frozen=True, slots=True)
class CatalogueTools:
    """Executors of the catalogue tools."""

    search: CatalogueSearch
    products: ProductQueries
    stock_requests: StockRequestService | None = None
    price_lists: PriceListService | None = None

    async def search_products(
        self,
        context: AgentContext,
        *,
        query: str,
        category: str | None = None,
        queries: Sequence[str] = (),
    ) -> ToolOutcome:
        """Describe the best matches and list the next, or give the categories if none matches.

        With ``queries``, return fewer details for each line of a list.
        """
        if any(map(str.strip, queries)):
            return await self._search_list(context, (query, *queries), category)

        # without a query or a category, the result is only a sample of the shop
        limit = MAX_MATCHES if query.strip() or category else MAX_PRODUCTS
        found = await self.search.search(context.tenant_id, query, category=category, limit=limit)
        listed = found.products[: MAX_PRODUCTS if found.near else limit]
        rows = await for_customer(context, self.price_lists, listed)
        best = rows[:MAX_PRODUCTS]
        interest = Interest.of(query, context.customer_text)
        data: dict[str, Any] = {
            "products": [
                _product_data(context, row, interest, in_focus=position < _MAX_IN_FOCUS)
                | {"category": row.category, "description": _cut(row, _MAX_SUMMARY_LENGTH)}
                for position, row in enumerate(best)
            ],
            **other_matches(context, rows[MAX_PRODUCTS:], unlisted=found.total - len(rows)),
            **_without_photo(context, best),
            "total": found.total,
        }
        if found.lacks_sales:
            data["note"] = "no recent sales; only a description can say what sells best"
        elif found.sorted_by:
            data["sorted_by"] = found.sorted_by
        if found.near and rows:
            data["note"] = "nothing fits exactly; these are the nearest"
        if not rows:
            data["categories"] = list(await self.search.categories(context.tenant_id))
        elif found.has_budget:
            whole = for_sale(await self.products.get_many(context.tenant_id, [r.id for r in rows]))
            if sum(len(each.variants) for each in whole) > sum(len(r.variants) for r in rows):
                data["left_out"] = "variants outside the budget; get_product_details has all"
                rows = await for_customer(context, self.price_lists, whole)
        outcome = _search_outcome(context, data, rows, described={row.id for row in best})
        return replace(outcome, kind=CallOutcome.done_if(rows))

    async def get_product_details(self, context: AgentContext, *, product: str) -> ToolOutcome:
        """Return a product's full description and all its variants.

        Raises:
            UnknownHandle: no product was shown under this code.
            NotForSale: it has been taken off sale since.
        """
        row = await self._row(context, product)
        more = {"category": row.category, "description": row.description}
        data = {"product": _product_data(context, row, None) | more}
        outcome = _outcome(context, data | _without_photo(context, [row]), [row])
        return replace(outcome, details=_sold_out(context, row, product))

    async def notify_when_back(self, context: AgentContext, *, product: str) -> ToolOutcome | None:
        """Record a back-in-stock request, or return the stock if there is some.

        Raises as `get_product_details` does.
        """
        handle = context.handles.get(product)
        row = await self._row(context, product)
        wanted = tuple(v for v in row.variants if handle.variant_id in (None, v.id))
        if not wanted:
            raise NotForSale
        data = {
            "code": handle.code,
            "name": row.name,
            **variants_data(context, replace(row, variants=wanted), None),
            **terms_data(row),
            **stock_data(context, *wanted),
        }
        outcome = _outcome(context, data, [row])
        outcome = replace(
            outcome, kind=CallOutcome.NOTHING, details=_sold_out(context, row, product)
        )
        if any(each.in_stock for each in wanted):
            return outcome
        if self.stock_requests is not None:

            def recorded(will_notify: bool) -> ToolOutcome:
                notify_data = {"will_notify": True} if will_notify else _WILL_NOT_NOTIFY
                result = as_result(data | {"recorded": True} | notify_data)
                return replace(outcome, result=result, kind=CallOutcome.DONE)

            with suppress(RecipientOptedOut):
                await self.stock_requests.record(
                    context.tenant_id,
                    context.conversation_id,
                    handle.product_id,
                    handle.variant_id,
                    effect=context.change(recorded),
                )
                return None
        return replace(outcome, result=as_result(data | _WILL_NOT_NOTIFY))

    async def send_product_image(self, context: AgentContext, *, product: str) -> ToolOutcome:
        """Attach the variant's own image, or else the product's first, to the reply.

        Raises:
            UnknownHandle, NotForSale: as `get_product_details`.
        """
        row = await self._row(context, product)
        code, _ = context.handles.show(row.id, ())
        wanted = context.handles.any_variant(product)
        own = [image_of(row.axes, each.attributes) for each in row.variants if each.id == wanted]
        image = first_image(context.tenant_id, (*filter(None, own), *row.images))
        note = ""
        is_general_photo = False
        if image is None:
            note = _NO_PHOTO
        elif not context.has_room_for(image):
            image = None
            note = NO_ROOM_FOR_IMAGE
        elif own and image not in own and any(axis.images for axis in row.axes):
            note = _GENERAL_PHOTO
            is_general_photo = True
        shows = {image: row.shown_in(image)} if image else {}
        name = shows[image].name if image else row.name
        data = {"product": code, "name": name, "sent_with_reply": image is not None}
        outcome = _outcome(context, data | ({"note": note} if note else {}), [row])
        if is_general_photo:
            outcome = replace(outcome, details={UNEXPECTED: True})
        return replace(outcome, images=tuple(shows), shows=shows, kind=CallOutcome.done_if(image))

    async def _search_list(
        self, context: AgentContext, queries: Sequence[str], category: str | None
    ) -> ToolOutcome:
        distinct = dict.fromkeys(filter(None, map(str.strip, queries)))
        limit = min(max(MAX_LIST_PRODUCTS // len(distinct), MAX_PRODUCTS), MAX_MATCHES)
        lines = []
        for query in distinct:
            found = await self.search.search(
                context.tenant_id, query, category=category, limit=limit
            )
            lines.append(ListLine.of(query, found, lines=len(distinct)))

        # read again, because a line with a budget finds only some of a product's variants
        ids = list(dict.fromkeys(row.id for line in lines for row in (*line.shown, *line.others)))
        whole = for_sale(await self.products.get_many(context.tenant_id, ids))
        priced = await for_customer(context, self.price_lists, whole)
        rows = {row.id: replace(row, description=_cut(row, _MAX_SUMMARY_LENGTH)) for row in priced}
        described = {row.id for line in lines for row in line.shown}
        data = list_data(context, lines, rows)
        outcome = _search_outcome(context, data, list(rows.values()), described=described)
        not_found = [line.query for line in lines if not line.shown]
        details = {LISTED: orderable_lines(lines), "not_found": not_found}
        return replace(outcome, kind=CallOutcome.done_if(rows), details=details)

    async def _row(self, context: AgentContext, product: str) -> ProductRow:
        handle = context.handles.get(product)
        rows = await self.products.get_many(context.tenant_id, [handle.product_id])
        if not (offered := await for_customer(context, self.price_lists, for_sale(rows))):
            raise NotForSale
        return offered[0]


async def for_customer(
    context: AgentContext, price_lists: PriceListService | None, rows: Sequence[ProductRow]
) -> Sequence[ProductRow]:
    """Return products at the prices of the conversation's customer, and without private codes."""
    if codes := context.background.private_codes:
        rows = [replace(row, description=hide_codes(row.description, codes)) for row in rows]
    if price_lists is None or not context.has_price_list:
        return rows
    return await price_lists.priced_for(context.tenant_id, context.customer_id, rows)


def describe_products(
    context: AgentContext, rows: Sequence[ProductRow], interest: Interest | None = None
) -> ToolOutcome:
    """Describe products that were shown before. The one under discussion has its description."""
    interest = interest or Interest()
    best = by_interest(rows, interest)[:_MAX_IN_FOCUS]
    cards = [_product_data(context, row, interest, in_focus=row in best) for row in rows]
    if best and best[0].description and any(interest.in_name(best[0].name)):
        cards[rows.index(best[0])]["description"] = _cut(best[0], _MAX_EARLIER_DESCRIPTION)
    return _outcome(context, {"products_shown_earlier": cards}, rows)


def by_interest(rows: Sequence[ProductRow], interest: Interest) -> list[ProductRow]:
    """Sort products by how recently they were named. Of equals, the one shown last is first."""
    return sorted(rows, key=lambda row: interest.in_name(row.name))[::-1]


def _product_data(
    context: AgentContext, row: ProductRow, interest: Interest | None, *, in_focus: bool = True
) -> dict[str, Any]:
    return {
        "code": context.handles.show(row.id, ())[0],
        "name": row.name,
        **variants_data(context, row, interest, with_codes=in_focus),
        **(derived_prices(context, row)[0] if in_focus else {}),
        **options_data(context, row.option_groups, row.units),
        **terms_data(row),
    }


def _without_photo(context: AgentContext, rows: Sequence[ProductRow]) -> dict[str, str]:
    """Name the products that have no photo, so that the model offers none."""
    lacking = [row for row in rows if first_image(context.tenant_id, row.images) is None]
    codes = " ".join(context.handles.show(row.id, ())[0] for row in lacking)
    return {"no_photo": codes} if codes else {}


def _sold_out(context: AgentContext, row: ProductRow, code: str) -> dict[str, str]:
    """Name the variant of this code if it is sold out, for the report of lost sales."""
    variant_id = context.handles.get(code).variant_id
    wanted = [variant for variant in row.variants if variant_id in (None, variant.id)]
    if len(wanted) != 1 or wanted[0].in_stock:
        return {}
    return {"sold_out": f"{row.name} {wanted[0].name}".strip()}


def _cut(row: ProductRow, max_length: int) -> str:
    text = row.description
    return text if len(text) <= max_length else text[:max_length].rsplit(" ", 1)[0] + " …"


def product_fact(row: ProductRow, variant: VariantRow) -> ProductFact:
    unit = variant.unit
    tiers = tuple(
        (unit.to_number(tier.min_quantity), unit.whole_price(tier.price).amount)
        for tier in variant.lower_prices
    )
    return ProductFact(
        row.name,
        variant.name,
        offered_price(variant),
        None if variant.sellable is None else unit.to_number(max(variant.sellable, 0)),
        row.description,
        surcharge_facts(row.option_groups),
        quantity_prices=tiers,
        is_made_to_order=variant.stock_mode is StockMode.MADE_TO_ORDER,
        saving=nearest(variant.offer().saving * unit.steps),
        is_not_counted=variant.stock_mode is StockMode.NOT_COUNTED,
        unit=unit,
        holds=variant.pack_unit.to_number(variant.pack.count) if variant.pack else 0,
    )


def _search_outcome(
    context: AgentContext,
    data: dict[str, Any],
    rows: Sequence[ProductRow],
    *,
    described: Collection[ProductId],
) -> ToolOutcome:
    """Build a search's outcome. Of the other matches, the prices are facts but no description."""
    seen = [row if row.id in described else replace(row, description="") for row in rows]
    outcome = _outcome(context, data, seen)
    # later turns keep the products that were shown last, which should be the best matches
    handles = sorted(
        outcome.handles, key=lambda each: isinstance(each, Handle) and each.product_id in described
    )
    return replace(outcome, handles=tuple(handles))


def _outcome(
    context: AgentContext, data: dict[str, Any], rows: Sequence[ProductRow]
) -> ToolOutcome:
    products = (product_fact(row, variant) for row in rows for variant in row.variants)
    derived = (derived_prices(context, row)[1] for row in rows)
    return ToolOutcome(
        result=as_result(data),
        known=reduce(or_, derived, NO_FACTS) | TurnFacts(products=tuple(products)),
        handles=context.handles.take_new(),
        state=ConversationState.BROWSING
        if context.state in _STATES_BEFORE_BROWSING and rows
        else None,
    )
