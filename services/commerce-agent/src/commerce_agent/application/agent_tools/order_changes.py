"""The agent tool that changes a placed order: in place, or by a request to staff."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from commerce_agent.application.agent_tools.basket_sources import BasketSources
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.agent_tools.customer_orders import (
    NoOrder,
    OrderUnclear,
    customer_may,
)
from commerce_agent.application.agent_tools.order_requests import OrderRequestTools, needs_staff
from commerce_agent.application.agent_tools.orders import OrderTools
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.orders.stages import Action
from shared.kernel.errors import Conflict

_DETAILS: Final = {"note", "recipient", "recipient_phone"}


class SeparateBasket(Conflict):
    code = "separate_basket"
    message = (
        "Not changed: their open basket would become a part of this order. Place or drop it first."
        " If they want both as one order, call this with only `order`."
    )


class NotCorrectable(Conflict):
    code = "not_correctable"
    message = (
        "Nothing was requested: staff cannot approve these fields on a paid or prepared order."
        " Call hand_over_to_human, or call this again without them."
    )


@dataclass(frozen=True, slots=True)
class OrderChangeTool:
    """The executor of ``change_order``."""

    basket: OrderTools
    sources: BasketSources
    requests: OrderRequestTools

    async def __call__(
        self,
        context: AgentContext,
        *,
        order: str | None = None,
        withdraw: bool = False,
        **fields: Any,
    ) -> ToolOutcome | None:
        """Apply the fields of ``update_basket`` to an order. Without any, open its correction.

        Raises `OrderUnclear`, `SeparateBasket`, `NotCorrectable`, and as `start_correction`,
        `OrderTools.quote_total` and `OrderRequestTools.request_order_change` do.
        """
        if withdraw:
            return await self.requests.request_order_change(context, order=order, withdraw=True)
        if not fields:
            await self.sources.change_order(context, order=order)
            return None
        target = await self._target(context, order)
        if target.is_open:
            return await self.basket.quote_total(context, **fields)
        if needs_staff(context, target):
            wanted = _correctable(target, fields)
            return await self.requests.request_order_change(context, order=target.number, **wanted)
        basket = await self.basket.customer_orders.basket(context)
        if basket and basket.replaces != target.id and fields.keys() <= _DETAILS:  # it stays apart
            return await self.requests.request_order_change(context, order=target.number, **fields)
        if basket and not basket.replaces and (basket.delivery or basket.deal):
            raise SeparateBasket
        await self.basket.orders.changes.start_correction(target, fence=context.effect())
        return await self.basket.quote_total(context, **fields)

    async def _target(self, context: AgentContext, number: str | None) -> Order:
        """Return the named order, a begun change, the only order that can change, or the basket."""
        orders = self.basket.customer_orders
        placed = await orders.placed(context)
        for each in placed:
            context.handles.show_order(each.id, str(each.number))
        if number is not None:
            return await orders.find(context, number)
        basket = await orders.basket(context)
        if basket and basket.replaces:
            return basket
        changeable = [each for each in placed if _may_change(context, each)]
        if len(changeable) > 1 or (changeable and basket):
            raise OrderUnclear(
                "Give the order's number. For the basket, call update_basket.",
                orders=[each.number for each in changeable],
            )
        target = changeable[0] if changeable else basket
        if target is None:
            raise NoOrder("None of their latest orders can be changed. See get_order_status.")
        return target


def _correctable(order: Order, fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields that a correction takes. Raises `NotCorrectable` if another is new."""
    delivery = order.delivery
    fixed = {
        "payment": order.payment_method,
        "delivery": delivery and delivery.method,
        "sender": delivery and delivery.sender_name,
        "sender_phone": delivery and delivery.sender_phone,
        "voucher": None,
        "courier": None,
    }
    if new := [name for name, value in fixed.items() if fields.get(name) not in (None, "", value)]:
        raise NotCorrectable(fields=new)
    return {name: value for name, value in fields.items() if name not in fixed}


def _may_change(context: AgentContext, order: Order) -> bool:
    return needs_staff(context, order) or customer_may(context, order, Action.CHANGE)
