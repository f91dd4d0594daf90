"""The agent's one tool for the basket. Its quantities are totals, so a repeat changes nothing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Any, Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.basket_lines import WantedChange
from commerce_agent.application.agent_tools.basket_sources import BasketSources
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    ErrorResult,
    ToolOutcome,
    as_result,
    refusal,
    with_leading_blocks,
)
from commerce_agent.application.agent_tools.customer_orders import customer_may
from commerce_agent.application.agent_tools.open_lines import OpenLines, OpenLinesCall
from commerce_agent.application.agent_tools.order_requests import needs_staff
from commerce_agent.application.agent_tools.orders import OrderTools
from commerce_agent.application.services.orders.correction_pricing import unpriced_order
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.orders.changes import has_same_content, has_same_goods
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.stages import Action
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.json_codec import decode_json

_LATELY: Final = timedelta(hours=12)


class EmptyBasket(Conflict):
    code = "wrong_state"
    message = "The basket is empty. Give items too. For a placed order, call change_order."


class AlreadyOrdered(Conflict):
    code = "already_ordered"
    message = (
        "Nothing was changed: their unpaid order already has these goods. For more, give the new"
        " total. For another change, call change_order. Set new_order only if they want two."
    )


class OtherDestination(Conflict):
    code = "which_order"
    message = (
        "Nothing was changed: their unpaid order has another delivery. For a second order, set"
        " new_order. To change the first, call change_order."
    )


class ChangeUnderWay(Conflict):
    code = "change_under_way"
    message = (
        "Nothing was changed: the basket is a change to their order. For a second order, drop it"
        " with cancel_order, without `order`, and call this again. Otherwise give only the change."
    )


@dataclass(frozen=True, slots=True)
class BasketTool:
    """The executor of ``update_basket``."""

    orders: OrderTools
    sources: BasketSources
    open_lines: OpenLines

    async def __call__(
        self,
        context: AgentContext,
        *,
        items: Sequence[WantedChange] = (),
        repeat: str | None = None,
        new_order: bool = False,
        open: Sequence[str] | None = None,
        **details: Any,
    ) -> ToolOutcome | None:
        """Set goods and ``details`` of the basket, and open one if there is none.

        Raises `EmptyBasket`, `AlreadyOrdered`, `OtherDestination`, `ChangeUnderWay`, and as
        `start_correction`, `BasketSources.copy` and `OrderTools.quote_total` do.
        """
        context = await self.orders.customer_orders.with_last_delivery(context)
        placed = await self._placed(context)
        context = replace(context, placed_lately=_recent_orders(context, placed))
        basket = await self.orders.customer_orders.basket(context)
        if (new_order or repeat not in (None, "cart")) and basket and basket.replaces:
            raise ChangeUnderWay(order=basket.replaces_number)

        call = OpenLinesCall(open, has_items=bool(items), address=details.get("address", ""))
        is_separate = new_order or context.background.more_follows
        unpaid = None if basket or is_separate else _unpaid_order(context, placed)
        if repeat == "cart":
            filled = await self.sources.repeat(context, repeat)
            if not (items or details):
                return filled
            return await self._go_on(context, filled, items=items, **details)
        if repeat:
            earlier = await self.sources.earlier(context, repeat)
            changes = await self.orders.checked_changes(context, earlier, items)
            if unpaid and _copies_recent_order(context, earlier, unpaid, details):
                raise AlreadyOrdered(order=unpaid.number)
            filled = await self.sources.copy(context, earlier, changes, details)
            basket = await self.orders.customer_orders.basket(context)
            if basket is None:  # none of its goods can be had
                return filled
            return await self.open_lines.settle(
                context,
                basket,
                call,
                lambda own, _: self._go_on(own, filled, is_changed=True, **details),
            )

        if basket is None and not any(item.quantity != 0 for item in items):
            raise EmptyBasket
        if unpaid:
            await self._reopen(context, unpaid, items, details)
            basket = await self.orders.customer_orders.basket(context)
        if items:
            basket = await self.orders.change_lines(context, basket, items)
        assert basket is not None
        finish = partial(self._finish, details, has_items=bool(items) or open is not None)
        return await self.open_lines.settle(context, basket, call, finish)

    async def _finish(
        self, details: Mapping[str, Any], context: AgentContext, basket: Order, *, has_items: bool
    ) -> ToolOutcome | None:
        """Apply the details, and show the basket or its recap."""
        if not has_items:
            return await self.orders.quote_total(context, basket=basket, **details)
        saved = order_results.basket(context, basket)
        if not (basket.lines and (details or basket.delivery)):
            return saved
        return await self._go_on(context, saved, basket=basket, is_changed=True, **details)

    async def _go_on(
        self, context: AgentContext, opened: ToolOutcome, **fields: Any
    ) -> ToolOutcome | None:
        """Apply further fields to a basket that is already saved. A refusal shows that too."""
        # She must hear what is missing before she is asked for a yes.
        is_whole = all(block.name != order_results.LEFT_OUT for block in opened.blocks)
        if not (is_whole or fields):
            return opened
        warnings = [each for each in opened.blocks if each.name != order_results.BASKET_BLOCK]
        context.handles.restore_new(opened.handles)
        try:
            outcome = await self.orders.quote_total(
                with_leading_blocks(context, *warnings), shows_recap=is_whole, **fields
            )
        except (Conflict, Invalid, NotFound) as error:
            outcome = refusal(error)
        if outcome is None:
            return None
        if not (is_whole or isinstance(outcome.result, ErrorResult)):
            data = decode_json(opened.result) | decode_json(outcome.result)
            outcome = replace(outcome, result=as_result(data))
        return replace(
            outcome,
            state=outcome.state or opened.state,
            blocks=(*opened.blocks, *outcome.blocks),
            known=opened.known | outcome.known,
            handles=(*outcome.handles, *context.handles.take_new()),
        )

    async def _placed(self, context: AgentContext) -> list[Order]:
        """List the customer's latest orders. Most baskets need no query for that."""
        if not (context.background.order_ids or context.has_confirmed):
            return []
        return await self.orders.customer_orders.placed(context)

    async def _reopen(
        self,
        context: AgentContext,
        order: Order,
        items: Sequence[WantedChange],
        details: Mapping[str, Any],
    ) -> None:
        """Open the correction of a placed order, unless the call may mean a second order."""
        context.handles.show_order(order.id, str(order.number))
        if _has_other_destination(order, details):
            raise OtherDestination(order=order.number)
        service = self.orders.orders
        changes = await self.orders.checked_changes(context, order, items)
        async with service.uow(context.tenant_id) as uow:
            changed = await unpriced_order(uow, order, CorrectionRequest(items=tuple(changes)))
        if has_same_content(changed, order):
            raise AlreadyOrdered(order=order.number)
        await service.changes.start_correction(order, fence=context.effect())


def _copies_recent_order(
    context: AgentContext, earlier: Order, order: Order, details: Mapping[str, Any]
) -> bool:
    """Check whether repeating ``earlier`` would only copy an order that was placed lately."""
    is_elsewhere = _has_other_destination(order, details) or details.get("time")
    return not is_elsewhere and order in context.placed_lately and has_same_goods(earlier, order)


def _recent_orders(context: AgentContext, placed: Sequence[Order]) -> tuple[Order, ...]:
    since = context.now - _LATELY
    ended = (OrderStatus.CANCELLED, OrderStatus.EXPIRED)
    standing = (each for each in placed if each.status not in ended)
    return tuple(each for each in standing if each.confirmed_at and each.confirmed_at > since)


def _unpaid_order(context: AgentContext, placed: Sequence[Order]) -> Order | None:
    """Return the customer's latest order if more goods can join it."""
    order = next((each for each in placed if customer_may(context, each, Action.CHANGE)), None)
    if order is None or needs_staff(context, order) or _may_have_left(context, order):
        return None
    return order


def _may_have_left(context: AgentContext, order: Order) -> bool:
    """Check for an earlier day's order that needs no prepayment. Many shops never mark those."""
    wanted_at = order.delivery and order.delivery.scheduled_for
    due_at = wanted_at or order.confirmed_at or context.now
    zone = ZoneInfo(context.timezone)
    return (
        order.runs_unpaid and due_at.astimezone(zone).date() < context.now.astimezone(zone).date()
    )


def _has_other_destination(order: Order, details: Mapping[str, Any]) -> bool:
    if order.delivery is None:
        return False
    method = details.get("delivery")
    if method and (method == "pick_up") != order.is_pick_up:
        return True
    saved = {"address": order.delivery.full_address, "recipient": order.delivery.recipient_name}
    return any(
        details.get(name) and not is_quote(details[name], value or "")
        for name, value in saved.items()
    )
