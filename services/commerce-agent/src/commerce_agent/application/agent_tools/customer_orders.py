"""Resolves the order that a tool call refers to, among the current customer's only."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.handles import UnknownOrder
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.changes import is_void
from commerce_agent.domain.services.orders.progress import OrderFacts, progress_of
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.stages import Action, Rights
from shared.kernel.errors import Invalid, NotFound

MAX_PLACED = 5


class NoOrder(NotFound):
    code = "no_order"
    message = "There is no such order to act on."


class OrderUnclear(Invalid):
    code = "which_order"
    message = "Several orders fit. Ask which one, unless they said it, and give its number."


def customer_may(context: AgentContext, order: Order, action: Action) -> bool:
    """Check that the order's own state allows it. The service also checks payments and returns."""
    return action in progress_of(order, Rights.CUSTOMER, OrderFacts(now=context.now)).actions


@dataclass(frozen=True, slots=True)
class CustomerOrders:
    """Finds the customer's orders by a number shown in this conversation, or by status."""

    orders: OrderQueries

    async def find(
        self, context: AgentContext, number: str | None, *statuses: OrderStatus | None
    ) -> Order:
        """Return the order with this number or, without one, the latest that matches a status.

        ``statuses`` are tried in turn, and ``None`` matches any. Empty baskets and void changes
        are skipped.

        Raises:
            UnknownOrder: no order of this customer was shown under this number, or has just been
                named by them.
            NoOrder: no order matches.
        """
        if number is not None:
            if (typed := number.strip().upper()) in context.customer_text.upper():
                for own in await self.placed(context):
                    if own.number == typed:
                        context.handles.show_order(own.id, typed)
            order = await self.orders.get(context.tenant_id, context.handles.order(number))
            if order.customer_id != context.customer_id:
                raise UnknownOrder
            return order
        for status in statuses:
            page = await self.orders.list(
                context.tenant_id, customer_id=context.customer_id, status=status, limit=2
            )
            for order in page.data:
                if order.lines and not await self._is_void(order):
                    return order
        raise NoOrder

    async def find_fitting(
        self, context: AgentContext, number: str | None, fits: Callable[[Order], bool]
    ) -> Order:
        """Return the named order, or else the only one of the latest that fits."""
        placed = await self.placed(context)
        for order in placed:
            context.handles.show_order(order.id, str(order.number))
        if number is not None:
            return await self.find(context, number)
        matching = [order for order in placed if fits(order)]
        if len(matching) > 1:
            raise OrderUnclear(orders=[order.number for order in matching])
        if not matching:
            raise NoOrder("None of their latest orders fits. See get_order_status, or hand over.")
        return matching[0]

    async def basket(self, context: AgentContext) -> Order | None:
        with suppress(NoOrder):
            return await self.find(context, None, OrderStatus.DRAFT)
        return None

    async def void_change(self, context: AgentContext) -> Order | None:
        """Return the customer's correction that can no longer be made, and has not ended yet."""
        page = await self.orders.list(
            context.tenant_id, customer_id=context.customer_id, status=OrderStatus.DRAFT, limit=1
        )
        draft = next(iter(page.data), None)
        return draft if draft and draft.is_correction and await self._is_void(draft) else None

    async def placed(self, context: AgentContext) -> list[Order]:
        """List the customer's latest placed orders."""
        page = await self.orders.list(
            context.tenant_id, customer_id=context.customer_id, limit=2 * MAX_PLACED
        )
        return [order for order in page.data if order.number][:MAX_PLACED]

    async def with_last_delivery(self, context: AgentContext) -> AgentContext:
        """Renew ``last_delivery`` if this turn has placed an order."""
        orders = await self.placed(context) if context.has_confirmed else []
        last = next((e.delivery for e in orders if e.delivery and not e.is_pick_up), None)
        if last is None:
            return context
        place = Delivery(method=last.method, address=last.address, location=last.location)
        return replace(context, last_delivery=place.with_region_of(last))

    async def _is_void(self, order: Order) -> bool:
        if order.replaces is None or not order.is_open:
            return False
        return is_void(order, await self.orders.get(order.tenant_id, order.replaces))
