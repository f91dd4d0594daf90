"""The facts about orders that a reply may state."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    AmountFact,
    AmountRole,
    LineFact,
    OrderFact,
    TurnFacts,
)

CURRENT_ORDERS: Final = "current_orders"
"""The name of the executor. The reply check calls it; it is not a tool."""

_MAX_ORDERS: Final = 5
_CURRENT_FOR: Final = timedelta(days=2)
_ROLES: Final = {role.value: role for role in AmountRole} | {
    "shipping_discount": AmountRole.DISCOUNT
}


def order_fact(order: Order) -> OrderFact:
    """Describe an order for the reply check. A reversed payment counts as a cancellation."""
    return OrderFact(
        id=str(order.id),
        status=OrderStatus.CANCELLED if order.is_reversed else order.status,
        number=order.number or "",
        lines=tuple(
            LineFact(each.name, each.quantity, each.unit_price.amount) for each in order.lines
        ),
        amounts=tuple(_amounts(order)),
        tracking=order.tracking,
        unpaid_progress=order.unpaid_progress,
    )


def _amounts(order: Order) -> Iterator[AmountFact]:
    """Yield an order's computed amounts. A charge has the role of the same name as its kind."""
    yield AmountFact(AmountRole.SUBTOTAL, order.subtotal.amount)
    yield AmountFact(AmountRole.TOTAL, order.total.amount)
    surcharges = {each.surcharge.amount for line in order.lines for each in line.options}
    yield from (AmountFact(AmountRole.OTHER, each) for each in sorted(surcharges) if each)
    for charge in (*order.charges, *order.included_charges):
        yield AmountFact(_ROLES.get(charge.kind, AmountRole.OTHER), abs(charge.amount.amount))
    if sum_of(order.charges, ChargeKind.SHIPPING_DISCOUNT):
        to_pay = sum_of(order.charges, ChargeKind.SHIPPING, ChargeKind.SHIPPING_DISCOUNT)
        yield AmountFact(AmountRole.SHIPPING, to_pay)


@dataclass(frozen=True, slots=True)
class CurrentOrders:
    """Reads the orders that a reply can mean without a lookup: unpaid ones and a recent last one.

    Older orders are left out, so that last month's payment does not confirm today's transfer.
    """

    orders: OrderQueries

    async def __call__(self, context: AgentContext) -> ToolOutcome:
        page = await self.orders.list(
            context.tenant_id, customer_id=context.customer_id, limit=_MAX_ORDERS
        )
        orders = [each for each in page.data if each.lines]
        current = (
            each
            for each in orders
            if each.status is OrderStatus.CONFIRMED
            or (
                each is orders[0]
                and context.now - (each.confirmed_at or context.now) < _CURRENT_FOR
            )
        )
        return ToolOutcome(result="", known=TurnFacts(orders=tuple(map(order_fact, current))))
