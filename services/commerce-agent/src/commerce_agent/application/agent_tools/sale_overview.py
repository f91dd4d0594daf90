"""The state of a sale that the model sees without a tool call."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import reduce
from operator import or_
from typing import Final

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.background import (
    describe_background,
    describe_void_change,
)
from commerce_agent.application.agent_tools.catalogue import (
    by_interest,
    describe_products,
    for_customer,
)
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders
from commerce_agent.application.agent_tools.order_requests import needs_staff
from commerce_agent.application.agent_tools.products.shopping_list import MAX_LIST_PRODUCTS
from commerce_agent.application.agent_tools.products.variants import Interest
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.queries.product_queries import ProductQueries, for_sale
from commerce_agent.application.services.knowledge.prompt_passages import best_passages
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.services.search.query_terms import words_of
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.replies import NO_FACTS, TurnFacts

SALE_OVERVIEW: Final = "sale_overview"
"""The name of the executor. The runner calls it; it is not a tool."""

NAMED_GOODS: Final = "named_goods"
"""The detail with the goods that the customer names and that the prompt does not show."""

MAX_EARLIER_PRODUCTS: Final = 10
_MAX_CANDIDATES: Final = MAX_LIST_PRODUCTS + 20
_MAX_NAMED_GOODS: Final = 5
"""A longer list has lines that only a model can read, so the model searches for all of it."""
_RECENT_MESSAGES: Final = 8
_TOPIC_MESSAGES: Final = 2


@dataclass(frozen=True, slots=True)
class SaleOverview:
    """Reads the basket, open orders, earlier products and knowledge as they are now."""

    customer_orders: CustomerOrders
    products: ProductQueries
    price_lists: PriceListService
    uow: UnitOfWorkFactory
    knowledge: KnowledgeSearch | None
    search: CatalogueSearch

    async def __call__(self, context: AgentContext) -> ToolOutcome:
        basket = None
        if context.state is not ConversationState.GREETING and context.background.may_have_basket:
            basket = await self.customer_orders.basket(context)
        wanted = context.background.order_ids
        placed = await self.customer_orders.placed(context) if wanted else ()
        orders = [each for each in placed if each.id in wanted]
        # first, because the orders give codes to products that were never under discussion
        products = await self._products(context, basket)
        returns = await self._returns(context, orders)
        knowledge = await self._knowledge(context, basket)
        parts = [knowledge, describe_background(context, orders, basket, returns), products]
        if basket is not None:
            shown = order_results.basket(context, basket)
            data = {"basket": order_results.order_data(context, basket)}
            parts.append(replace(shown, result=as_result(data)))
        elif change := await self._overtaken_change(context, orders):
            parts.append(describe_void_change(context, change))
        return ToolOutcome(
            result="\n".join(each.result for each in parts if each.result),
            facts=tuple(fact for each in parts for fact in each.facts),
            known=reduce(or_, (each.known for each in parts), NO_FACTS),
            handles=tuple(handle for each in parts for handle in each.handles),
            passages=knowledge.passages,
            details={NAMED_GOODS: await self._named_goods(context, products.known)},
        )

    async def _overtaken_change(
        self, context: AgentContext, orders: Sequence[Order]
    ) -> Order | None:
        for_staff = {each.id for each in orders if needs_staff(context, each)}
        if not (for_staff and context.background.may_have_basket):
            return None
        change = await self.customer_orders.void_change(context)
        return change if change and change.replaces in for_staff else None

    async def _named_goods(self, context: AgentContext, shown: TurnFacts) -> list[str]:
        if context.background.catalogue or context.agreed:
            return []
        named = await self.search.named_goods(context.tenant_id, context.customer_text)
        names = [set(words_of(f"{each.name} {each.variant}")) for each in shown.products]
        new = [each for each in named if not any(name >= set(each.split()) for name in names)]
        return new if len(new) <= _MAX_NAMED_GOODS else []

    async def _knowledge(self, context: AgentContext, basket: Order | None) -> ToolOutcome:
        """Give the facts of small knowledge, which the system text has, or the best passages."""
        passages = context.background.knowledge
        data = {}
        # code answers a plain yes without the model
        if self.knowledge and context.background.has_large_knowledge and not context.agreed:
            topic = _topic(context, basket)
            passages = await best_passages(
                self.knowledge,
                context.tenant_id,
                context.customer_text,
                topic,
                private_codes=context.background.private_codes,
            )
            data["knowledge_that_may_apply"] = [passage.shown for passage in passages]

        # Not under `knowledge`: a fallback reply may quote only passages that were searched for.
        known = TurnFacts(shop=tuple(passage.full_text for passage in passages))
        result = as_result(data) if any(data.values()) else ""
        return ToolOutcome(result=result, known=known, passages=passages)

    async def _returns(self, context: AgentContext, orders: Sequence[Order]) -> list[Return]:
        if not (orders and context.background.has_returns):
            return []
        async with self.uow(context.tenant_id) as uow:
            found = await uow.returns.of_customer(context.customer_id)
        return [each for each in found if each.order_id in {order.id for order in orders}]

    async def _products(self, context: AgentContext, basket: Order | None) -> ToolOutcome:
        pointed_at = context.pointed_at[-MAX_EARLIER_PRODUCTS:]
        listed = context.handles.product_ids[-_MAX_CANDIDATES:]
        shown = list(dict.fromkeys((*listed, *(each.product_id for each in pointed_at))))
        rows = for_sale(await self.products.get_many(context.tenant_id, shown)) if shown else []
        if not rows:
            return ToolOutcome(result="")
        interest = Interest.of(
            " ".join(
                (
                    context.customer_text,
                    *(p.name for each in context.customer_messages for p in each.shows),
                )
            ),
            *(each.name for each in pointed_at[-1:]),
            *(each.text for each in reversed(context.history[-_RECENT_MESSAGES:])),
            chosen={line.variant_id for line in basket.lines} if basket else (),
        )
        choices = {e for line in (basket.open_lines if basket else ()) for e in line.candidates}
        ranked = sorted(by_interest(rows, interest), key=lambda row: row.id not in choices)
        kept = {row.id for row in ranked[:MAX_EARLIER_PRODUCTS]}
        rows = [row for row in rows if row.id in kept]
        offered = await for_customer(context, self.price_lists, rows)
        return describe_products(context, offered, interest)


def _topic(context: AgentContext, basket: Order | None) -> str:
    """Say what the chat is about, which a message such as "ambil sendiri" does not."""
    earlier = [message.text for message in reversed(context.history) if message.by == "customer"]
    goods = [line.name for line in basket.lines] if basket else []
    return "\n".join((*earlier[:_TOPIC_MESSAGES], *goods))
