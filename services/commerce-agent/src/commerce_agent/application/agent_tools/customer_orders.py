"""Which order a tool means: one of the customer who writes, and of nobody else."""

from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.handles import UnknownOrder
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.errors import NotFound

_MOST = 5


class NoOrder(NotFound):
    """There is no such order to act on."""

    code = "no_order"
    message = "There is no such order to act on."


@dataclass(frozen=True, slots=True)
class CustomerOrders:
    """Finds orders by what was shown in this conversation, or by what fits."""

    orders: OrderQueries

    async def find(
        self, context: AgentContext, number: str | None, *statuses: OrderStatus | None
    ) -> Order:
        """The order of that number. Without one the latest in the first of ``statuses`` that has
        any, where ``None`` is any of them; empty baskets are none.

        Raises:
            UnknownOrder: no order of theirs was shown under this number.
            NoOrder: nothing fits.
        """
        if number is not None:
            order = await self.orders.get(context.tenant_id, context.handles.order(number))
            if order.customer_id != context.customer_id:
                raise UnknownOrder
            return order
        for status in statuses:
            page = await self.orders.list(
                context.tenant_id, customer_id=context.customer_id, status=status, limit=2
            )
            for order in page.data:
                if order.lines:
                    return order
        raise NoOrder

    async def placed(self, context: AgentContext) -> list[Order]:
        """The latest ones that have a number."""
        page = await self.orders.list(
            context.tenant_id, customer_id=context.customer_id, limit=2 * _MOST
        )
        return [order for order in page.data if order.number][:_MOST]
