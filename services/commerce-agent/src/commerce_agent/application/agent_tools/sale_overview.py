"""The state of a sale that the model sees without a tool call: basket and earlier products."""

from dataclasses import dataclass
from typing import Any, Final

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.catalogue import at_their_prices, describe_products
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders, NoOrder
from commerce_agent.application.queries.product_queries import ProductQueries, for_sale
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.order_status import OrderStatus

SALE_OVERVIEW: Final = "sale_overview"
"""The name of the executor. The runner calls it; it is not a tool."""

MAX_EARLIER_PRODUCTS: Final = 10


@dataclass(frozen=True, slots=True)
class SaleOverview:
    """Reads the basket and the products shown most recently, with current prices and stock."""

    customer_orders: CustomerOrders
    products: ProductQueries
    price_lists: PriceListService | None = None

    async def __call__(self, context: AgentContext) -> ToolOutcome:
        products = await self._products(context)
        if context.state is ConversationState.GREETING:
            return products
        try:
            order = await self.customer_orders.find(context, None, OrderStatus.DRAFT)
        except NoOrder:
            return products
        basket = order_results.basket(context, order)
        data: dict[str, Any] = {"basket": order_results.order_data(context, order)}
        return ToolOutcome(
            result=f"{products.result}\n{as_result(data)}".strip(),
            facts=(*products.facts, *basket.facts),
            known=products.known | basket.known,
            handles=(*products.handles, *basket.handles),
        )

    async def _products(self, context: AgentContext) -> ToolOutcome:
        shown = context.handles.product_ids[-MAX_EARLIER_PRODUCTS:]
        rows = await self.products.get_many(context.tenant_id, shown) if shown else ()
        offered = await at_their_prices(context, self.price_lists, for_sale(rows))
        return describe_products(context, offered) if offered else ToolOutcome(result="")
