"""Agent tools that start a basket from a catalogue cart, an earlier order or a placed order."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import (
    CustomerOrders,
    NoOrder,
)
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.agent_tools.order_requests import needs_staff
from commerce_agent.application.services.orders.items import FilledBasket, LeftOut
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotChangeable
from commerce_agent.domain.services.customer_texts.orders import left_out_text, not_offered_text
from commerce_agent.domain.services.delivery.schedule import is_only_time
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.replies import Block
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel.cart import Cart
from shared.kernel.errors import NotFound
from shared.kernel.json_codec import decode_json

_MAX_NAME_LENGTH = 60
_WORD_OR_CLOCK = re.compile(r"[A-Za-z]|\b\d\d?[.:]\d\d\b")


class NoCart(NotFound):
    code = "no_cart"
    message = "The customer's messages hold no cart with listed items. Ask what they want."


@dataclass(frozen=True, slots=True)
class BasketSources:
    """Executors of ``update_basket`` with ``repeat``, and of ``change_order``."""

    orders: OrderService
    customer_orders: CustomerOrders

    async def repeat(self, context: AgentContext, source: str) -> ToolOutcome:
        """Fill the basket from the ``cart`` just sent, the ``last`` order or a numbered one.

        Raises `NoCart`, `NoOrder`, `UnknownOrder`.
        """
        goods = _cart(context) if source == "cart" else await self.earlier(context, source)
        filled = await self.orders.fill_basket(
            context.tenant_id, context.customer_id, goods, fence=context.effect()
        )
        return _filled(context, filled)

    async def copy(
        self,
        context: AgentContext,
        earlier: Order,
        changes: Sequence[ItemChange],
        given: Mapping[str, Any],
    ) -> ToolOutcome:
        """Fill the basket with an earlier order's changed goods, its delivery and its way to pay.

        What the basket has stays. A block names what the shop no longer offers, unless the
        ``given`` fields choose something else. Raises as `changed_for_repeat` does.
        """
        tenant_id = context.tenant_id
        fence = context.effect()
        filled = await self.orders.fill_basket(
            tenant_id, context.customer_id, earlier, changes=changes, fence=fence
        )
        basket = filled.order
        if not basket.lines:
            return _filled(context, filled)

        lacks_pick_up = False
        if basket.delivery is None and earlier.delivery is not None:
            lacks_pick_up = earlier.is_pick_up and not context.shipping.pick_up
            delivery = None if lacks_pick_up else replace(earlier.delivery, scheduled_for=None)
            note = None if basket.note else _without_times(earlier.note)
            basket = await self.orders.set_delivery(
                tenant_id, basket.id, delivery, note=note, fence=fence
            )
        method = None if basket.payment_method or given.get("payment") else earlier.payment_method
        if method is not None and method in context.payment_settings.methods:
            basket = await self.orders.set_payment_method(tenant_id, basket.id, method, fence=fence)
            method = None

        outcome = _filled(context, replace(filled, order=basket))
        lacks_pick_up &= not (given.get("delivery") or given.get("address"))
        text = not_offered_text(method, context.language, is_pick_up=lacks_pick_up)
        blocks = (Block(name="not_offered", text=text),) if text else ()
        return replace(outcome, blocks=(*blocks, *outcome.blocks))

    async def change_order(self, context: AgentContext, *, order: str | None = None) -> None:
        """Raises `NoOrder`, `UnknownOrder`, and as `OrderChanges.start_correction`."""
        if order is None:
            placed = await self.customer_orders.placed(context)
            target = _first(placed, prefer={OrderStatus.CONFIRMED})
        else:
            target = await self.customer_orders.find(context, order)
        if needs_staff(context, target):
            raise OrderNotChangeable("Only staff can change it now. Call this with the new values.")
        effect = context.change(partial(order_results.basket, context))
        await self.orders.changes.start_correction(target, effect=effect)

    async def earlier(self, context: AgentContext, source: str) -> Order:
        """Return the ``last`` order or a numbered one. Raises `NoOrder`, `UnknownOrder`."""
        if source != "last":
            return await self.customer_orders.find(context, source)
        placed = await self.customer_orders.placed(context)
        return _first(placed, prefer=set(OrderStatus) - {OrderStatus.CANCELLED})


def _first(orders: Sequence[Order], *, prefer: set[OrderStatus]) -> Order:
    if not orders:
        raise NoOrder
    return next((each for each in orders if each.status in prefer), orders[0])


def _without_times(note: str) -> str:
    """Remove the remarks that say only when. A bare number, as in "meja 2, 3", is not one."""
    remarks = re.split(r"(?=;|,(?!\d))", note)
    kept = (each for each in remarks if not (is_only_time(each) and _WORD_OR_CLOCK.search(each)))
    return "".join(kept).lstrip(";, ")


def _cart(context: AgentContext) -> Cart:
    carts = [each.cart for each in context.customer_messages if each.cart is not None]
    if not carts:
        raise NoCart
    return carts[-1]


def _filled(context: AgentContext, filled: FilledBasket) -> ToolOutcome:
    """Build the basket's result, with a block that names what is missing from it."""
    if not filled.left_out:
        return order_results.basket(context, filled.order)
    left_out = [_safely_named(context, each) for each in filled.left_out]
    listed = [_left_out_data(context, each) for each in left_out]
    text = left_out_text([(each.name, each.reason) for each in left_out], context.language)
    block = Block(name=order_results.LEFT_OUT, text=text)
    outcome = order_results.basket(context, filled.order)
    data = decode_json(outcome.result) | {"left_out": {"items": listed, "block": block.mark}}
    return replace(outcome, result=as_result(data), blocks=(block, *outcome.blocks))


def _safely_named(context: AgentContext, item: LeftOut) -> LeftOut:
    """Hide an unknown item's name if it has a link, an amount or a claim: the sender chose it."""
    if item.product_id is not None:
        return item
    name = tidy_line(item.name, max_length=_MAX_NAME_LENGTH)
    is_safe = is_harmless(name, context.written, currency=context.currency)
    return replace(item, name=name if name and is_safe else item.listed_name or "…")


def _left_out_data(context: AgentContext, item: LeftOut) -> dict[str, Any]:
    data = {"name": item.name, "reason": item.reason.value}
    if item.product_id is None:
        return data
    code, _ = context.handles.show(item.product_id, [])
    return data | {"product": code}
