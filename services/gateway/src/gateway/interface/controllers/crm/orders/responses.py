"""Builds the REST response of an order, with the stage and the actions of the request's caller."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated

from fastapi import Depends

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.progress import OrderFacts, progress_of
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderOverviews
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.domain.entities.api_key import Caller
from gateway.interface.schemas.orders import OrderResponse
from shared.kernel.clock import utc_now
from shared.kernel.errors import Unavailable


@dataclass(frozen=True, slots=True)
class OrderResponses:
    """Orders as one caller may see them."""

    caller: Caller
    overviews: SqlOrderOverviews

    async def one(self, order: Order) -> OrderResponse:
        [response] = await self.many([order])
        return response

    async def many(self, orders: Sequence[Order]) -> list[OrderResponse]:
        """Build the responses of one shop's orders, with one transaction for all."""
        facts = {order.id: OrderFacts(now=utc_now()) for order in orders}
        if orders:
            # The route may have committed a change, which an error would make its caller repeat.
            with suppress(Unavailable):
                facts |= await self.overviews.facts(orders[0].tenant_id, orders)
        return [self._build(order, facts[order.id]) for order in orders]

    def _build(self, order: Order, facts: OrderFacts) -> OrderResponse:
        response = OrderResponse.model_validate(order)
        progress = progress_of(order, self.caller.order_rights, facts)
        response.stage = progress.stage
        response.next_step = progress.next_step
        response.actions = list(progress.actions)
        if response.waiting_request and not self.caller.may_read_requests:
            response.waiting_request.words = ""
        return response


async def _responses(
    caller: CurrentCaller, overviews: Service[SqlOrderOverviews]
) -> OrderResponses:
    return OrderResponses(caller, overviews)


Responses = Annotated[OrderResponses, Depends(_responses)]
