"""Agent tools for shipping: rates before an order, the choice of a courier, and tracking."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.application.agent_tools import shipping_results
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders, NoOrder
from commerce_agent.application.ports.couriers import (
    CourierKeyRefused,
    CouriersUnavailable,
    TrackingNotFound,
)
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.shipping.order_terms import Item, ShippingQuoteNeeded
from commerce_agent.application.services.shipping.shipping_service import ShippingService
from commerce_agent.domain.entities.order import NotForSale, Order
from commerce_agent.domain.services.shipping.offer import NoShippingRate, ServiceUnclear
from commerce_agent.domain.services.shipping.routes import OutsideDeliveryArea, PlaceUnclear
from commerce_agent.domain.services.shipping.rules import OutsideArea
from commerce_agent.domain.services.shipping.schedule import TimeNotAvailable
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.facts import STAFF_NOTIFIED
from commerce_agent.domain.value_objects.fulfilment_status import FulfilmentStatus
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.errors import DomainError

_PROBLEMS: Final = (
    PlaceUnclear,
    OutsideDeliveryArea,
    TimeNotAvailable,
    NoShippingRate,
    CouriersUnavailable,
)
"""Errors that code explains to the customer itself."""
_STAFF_QUESTION: Final = {
    "id": "Bisa kirim ke {address}, dan berapa ongkirnya?",
    "en": "Can you ship to {address}, and for what fee?",
}


@dataclass(frozen=True, slots=True)
class ShippingTools:
    shipping: ShippingService
    customer_orders: CustomerOrders
    products: ProductQueries
    questions: QuestionService | None = None

    async def quote_shipping(
        self, context: AgentContext, *, place: str, product: str | None = None, quantity: int = 1
    ) -> ToolOutcome | None:
        """Give the rates to a place for a product, or else the basket, or else one kilogram.

        Raises `UnknownHandle`, `NotForSale`, `LocationNeeded`.
        """
        items, subtotal = await self._goods(context, product, quantity)
        delivery = Delivery(method=DeliveryMethod.SHIPPING, address=place)
        try:
            offer = await self.shipping.offer(
                context.tenant_id, delivery, items, subtotal=subtotal, is_estimate=True
            )
        except _PROBLEMS as error:
            return await self._explain(context, error, place, None)
        return shipping_results.estimate(context, offer)

    async def check_out(
        self,
        context: AgentContext,
        order_id: OrderId,
        show: Callable[[], Awaitable[object]],
        *,
        courier: str | None = None,
    ) -> ToolOutcome | None:
        """Run ``show``, with a new quote if the basket needs one, or ask for what is missing."""
        try:
            if not (courier and context.delivery.account):
                with suppress(ShippingQuoteNeeded):
                    await show()
                    return None
            if question := await self._choose_service(context, order_id, courier):
                return question
            await show()
        except _PROBLEMS as error:
            order = await self.customer_orders.orders.get(context.tenant_id, order_id)
            address = order.delivery.address if order.delivery else ""
            return await self._explain(context, error, address, order)
        return None

    async def with_tracking(
        self, context: AgentContext, order: Order, outcome: ToolOutcome
    ) -> ToolOutcome:
        """Add what the courier reports to the result of an order lookup."""
        if order.fulfilment_status is not FulfilmentStatus.SHIPPED or not context.delivery.account:
            return outcome
        try:
            tracking = await self.shipping.track(order)
        except (TrackingNotFound, CouriersUnavailable, CourierKeyRefused):
            return shipping_results.tracked(context, outcome, None)
        return shipping_results.tracked(context, outcome, tracking) if tracking else outcome

    async def _choose_service(
        self, context: AgentContext, order_id: OrderId, requested: str | None
    ) -> ToolOutcome | None:
        """Save a quote for the wished or the earlier service. Without one, return the question."""
        order = await self.customer_orders.orders.get(context.tenant_id, order_id)
        delivery = order.delivery
        is_priced_by_staff = order.adjustments.shipping_fee is not None
        if delivery is None or delivery.method is DeliveryMethod.PICK_UP or is_priced_by_staff:
            return None
        offer = await self.shipping.offer_for(order)
        earlier = delivery.quote.code if delivery.quote else ""
        try:
            await self.shipping.choose(
                context.tenant_id, order.id, offer, requested or earlier, fence=context.effect()
            )
        except ServiceUnclear as error:
            return shipping_results.service_question(context, error, order, offer)
        return None

    async def _explain(
        self, context: AgentContext, error: DomainError, address: str, order: Order | None
    ) -> ToolOutcome | None:
        """Tell the customer about a problem, and pass it on if only staff can solve it."""
        is_for_staff = isinstance(error, NoShippingRate | CouriersUnavailable) or (
            isinstance(error, OutsideDeliveryArea)
            and context.delivery.outside is OutsideArea.ASK_STAFF
        )
        if not (is_for_staff and self.questions):
            return shipping_results.problem(context, error, order)
        outcome = shipping_results.staff_asked(context, error, order)
        question = _STAFF_QUESTION.get(context.language, _STAFF_QUESTION["id"])
        await self.questions.ask(
            context.tenant_id,
            context.conversation_id,
            question.format(address=address),
            effect=context.change(lambda _: replace(outcome, facts=(STAFF_NOTIFIED,))),
        )
        return None

    async def _goods(
        self, context: AgentContext, code: str | None, quantity: int
    ) -> tuple[list[Item], int]:
        """Return the items to weigh, and their price. Of several variants the heaviest counts."""
        if code is None:
            try:
                basket = await self.customer_orders.find(context, None, OrderStatus.DRAFT)
            except NoOrder:
                return [], 0
            return list(basket.lines), basket.subtotal.amount
        handle = context.handles.get(code)
        rows = await self.products.get_many(context.tenant_id, [handle.product_id])
        variants = [
            v for r in rows for v in r.variants if v.active and handle.variant_id in (None, v.id)
        ]
        if not variants:
            raise NotForSale
        variant = max(variants, key=lambda each: each.weight_grams)
        item = OrderItem(product_id=handle.product_id, variant_id=variant.id, quantity=quantity)
        return [item], min(each.price.amount for each in variants) * quantity
