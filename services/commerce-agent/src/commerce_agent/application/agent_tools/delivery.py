"""Agent tools for delivery: rates before an order, the choice of a courier, and tracking.

Each result has a block, so that no model has to word a fee.
"""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Final

from commerce_agent.application.agent_tools.addresses.regions import (
    Destination,
    region_question,
    with_region,
)
from commerce_agent.application.agent_tools.basket_lines import variant_required
from commerce_agent.application.agent_tools.catalogue import for_customer
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    ToolOutcome,
    as_result,
    error_result,
)
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders, NoOrder
from commerce_agent.application.agent_tools.destination import DeliveryResolver
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.agent_tools.order_results import (
    BASKET_BLOCK,
    NO_ESTIMATE,
    SHIPPING_BLOCK,
    order_fact,
)
from commerce_agent.application.agent_tools.products.quantities import to_steps
from commerce_agent.application.ports.delivery import (
    CourierKeyRefused,
    CouriersUnavailable,
    TrackingNotFound,
)
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.product_queries import (
    ProductQueries,
    ProductRow,
    VariantRow,
    for_sale,
)
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.delivery.terms import ShippingQuoteNeeded
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.pricing.order_terms import Item
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import NotForSale
from commerce_agent.domain.services.catalogue.option_choice import cheapest_options
from commerce_agent.domain.services.customer_texts import delivery as texts
from commerce_agent.domain.services.customer_texts.orders import basket_text
from commerce_agent.domain.services.delivery.couriers import (
    NoShippingRate,
    ServiceUnclear,
    ShippingOffer,
    Tracking,
)
from commerce_agent.domain.services.delivery.places import Place, find_places
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.routes import OutsideDeliveryArea, PlaceUnclear
from commerce_agent.domain.services.delivery.rules import OutsideArea
from commerce_agent.domain.services.delivery.schedule import TimeNotAvailable
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.options import line_amount, with_surcharges
from commerce_agent.domain.value_objects.catalogue.units import Units
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingFeeNeeded
from commerce_agent.domain.value_objects.questions import Question, RegionQuestion
from commerce_agent.domain.value_objects.replies import (
    STAFF_NOTIFIED,
    AmountFact,
    AmountRole,
    Block,
    TurnFacts,
)
from shared.kernel.errors import DomainError
from shared.kernel.exact import Exact
from shared.kernel.json_codec import decode_json

_MAX_NAMED_PLACES: Final = 10
_ADVICE: Final = {
    "service_unclear": "The block asks which courier. Pass it to update_basket as courier.",
    "place_unclear": "The block asks where it is. Call again with their answer as region.",
    "phone_needed": "The block asks for a number. Pass it to update_basket as recipient_phone."
    " If they will give none, call hand_over_to_human.",
    "time_not_available": "The block asks for another time. Pass it to update_basket as time.",
    "time_unclear": "The block asks for an exact time. Pass it to update_basket as time.",
    "outside_delivery_area": "The block says that the shop does not deliver there.",
}
_STAFF_ASKED: Final = "The block says that staff were asked for the fee. Name no fee yourself."


def estimate(context: AgentContext, offer: ShippingOffer, region_code: str = "") -> ToolOutcome:
    """Build the result of rates that were asked for before the checkout."""
    data: dict[str, Any] = {"rates": _rates(context, offer)}
    details = data | {"region_code": region_code}
    if offer.is_minimum:
        data["for_grams"] = offer.grams
    if any(isinstance(each.question, Question) for each in context.blocks):
        data["note"] = "No block, as the recap has the order's own fee."
        return ToolOutcome(result=as_result(data), known=_fees(offer), details=details)

    block = Block(name=SHIPPING_BLOCK, text=texts.offer_text(offer, context.language, asks=False))
    data["block"] = block.mark
    return ToolOutcome(result=as_result(data), blocks=(block,), known=_fees(offer), details=details)


def service_question(
    context: AgentContext,
    error: DomainError,
    order: Order,
    offer: ShippingOffer,
    requested: str | None = None,
) -> ToolOutcome:
    """Build the result that asks for a courier. It is an error only if ``requested`` fits none."""
    text = texts.offer_text(offer, context.language, asks=True)
    rates = _rates(context, offer)
    outcome = _failure(context, error.code, text, order, is_question=not requested, rates=rates)
    return replace(
        outcome, blocks=(*outcome.blocks, NO_ESTIMATE), known=outcome.known | _fees(offer)
    )


def ask_for_region(context: AgentContext, question: Block, order: Order | None) -> ToolOutcome:
    """Build the result that asks for the region."""
    outcome = _failure(context, PlaceUnclear.code, question.text, order, is_question=True)
    [block] = outcome.blocks
    asking = replace(block, question=question.question, choices=question.choices)
    return replace(outcome, blocks=(asking,))


def problem(context: AgentContext, error: DomainError, order: Order | None) -> ToolOutcome:
    """Build the result that asks for another time, or declines an address."""
    language = context.language
    if isinstance(error, TimeNotAvailable):
        earliest = datetime.fromisoformat(error.data["earliest"])
        text = texts.time_question(error.data["reason"], earliest, language)
    elif isinstance(error, OutsideDeliveryArea) and not context.shipping.delivers:
        text = texts.only_pick_up_text(language)
    elif isinstance(error, OutsideDeliveryArea):
        served = context.delivery.served_places
        named = served if len(served) <= _MAX_NAMED_PLACES else ()
        text = texts.outside_text(named, language, has_pick_up=context.shipping.pick_up)
    else:
        return ToolOutcome(result=error_result(error.code, error.message))
    return _failure(context, error.code, text, order)


def time_unclear(context: AgentContext, order: Order) -> ToolOutcome:
    text = texts.time_question("time_unclear", None, context.language)
    return _failure(context, "time_unclear", text, order)


def staff_asked(context: AgentContext, error: DomainError, order: Order | None) -> ToolOutcome:
    offers_pick_up = isinstance(error, ShippingFeeNeeded) and context.shipping.pick_up
    text = texts.staff_asked_text(context.language, offers_pick_up=offers_pick_up)
    return _failure(context, error.code, text, order, advice=_STAFF_ASKED)


def tracked(context: AgentContext, lookup: ToolOutcome, tracking: Tracking | None) -> ToolOutcome:
    """Add the courier's report to an order's result and block; ``None`` if there is none now."""
    first, *others = lookup.blocks
    report = texts.tracking_text(tracking, context.language, context.timezone)
    block = replace(first, text=f"{first.text}\n\n{report}", is_owed=True)
    parcel = {"parcel": tracking.status.value if tracking else "cannot be tracked now"}
    return replace(
        lookup, result=as_result(decode_json(lookup.result) | parcel), blocks=(block, *others)
    )


def not_sent(context: AgentContext, order: Order, lookup: ToolOutcome) -> ToolOutcome:
    """Replace the answer about a shipped order whose parcel no courier has taken."""
    text = texts.not_sent_text(order.number or "", context.language)
    result = {"number": order.number, "parcel": "still in the shop; staff arrange a new courier"}
    block = replace(lookup.blocks[0], text=text, is_owed=True)
    return replace(lookup, result=as_result(result), blocks=(block,))


def _failure(
    context: AgentContext,
    code: str,
    text: str,
    order: Order | None,
    *,
    advice: str = "",
    is_question: bool = False,
    **data: Any,
) -> ToolOutcome:
    """Build the result of a call that gave no fee, with a block that tells the customer why.

    A question for a missing detail is no error, so the reply that came with the call is kept. At
    the checkout the text follows the basket, so that a later recap replaces both.
    """
    block = Block(name=SHIPPING_BLOCK, text=text)
    if order is not None:
        block = Block(name=BASKET_BLOCK, text=f"{basket_text(order, context.language)}\n\n{text}")
    advice = advice or _ADVICE[code]
    data = {"block": block.mark, **data}
    question = {"needs": code, "note": advice, **data}
    return ToolOutcome(
        result=as_result(question) if is_question else error_result(code, advice, **data),
        kind=CallOutcome.ASKED_CUSTOMER,
        details=data,
        blocks=(block,),
        known=TurnFacts(orders=(order_fact(order),) if order else ()),
    )


def _rates(context: AgentContext, offer: ShippingOffer) -> list[dict[str, str]]:
    return [
        ({"name": each.name} if each.courier else {})
        | {"fee": format_money(offer.fee(each), context.language)}
        for each in offer.rates
    ]


def _fees(offer: ShippingOffer) -> TurnFacts:
    fees = (AmountFact(AmountRole.SHIPPING, offer.fee(each).amount) for each in offer.rates)
    return TurnFacts(amounts=tuple(fees))


def _lacks_phone(order: Order) -> bool:
    if order.delivery is None or order.is_pick_up or not order.lines:
        return False
    return not order.delivery.recipient_phone


def _require_served_address(context: AgentContext, order: Order) -> None:
    """Raise as `route_to` does, so that no number is asked for an address that is declined."""
    if order.delivery is not None and order.adjustments.shipping_fee is None:
        regions = RegionChooser(context.delivery, context.shipping)
        regions.route(regions.assume(order.delivery))


_PROBLEMS: Final = (
    OutsideDeliveryArea,
    TimeNotAvailable,
    ShippingFeeNeeded,
    NoShippingRate,
    CouriersUnavailable,
)
"""Errors that code explains to the customer itself."""
_STAFF_QUESTION: Final = {
    "id": "Bisa kirim ke {address}, dan berapa ongkirnya?",
    "en": "Can you ship to {address}, and for what fee?",
}


@dataclass(frozen=True, slots=True)
class DeliveryTools:
    shipping: DeliveryService
    customer_orders: CustomerOrders
    products: ProductQueries
    questions: QuestionService | None
    price_lists: PriceListService
    destinations: DeliveryResolver

    async def quote_shipping(
        self,
        context: AgentContext,
        *,
        place: str = "",
        product: str | None = None,
        quantity: Units = 1,
        region: str | None = None,
    ) -> ToolOutcome | None:
        """Give the rates to a place or pin for a product, or else the basket, or else one kilogram.

        Raises `UnknownHandle`, `NotForSale`, `LocationNeeded`, `TooFar`.
        """
        items, subtotal = await self._goods(context, product, quantity)
        destination = Destination(
            await self.destinations.for_estimate(context, place.strip() or region or "")
        )
        place = destination.delivery.address
        # A name that is no district may be a village of the home city, which the estimate names.
        if context.delivery.needs_place and (region or find_places(place)):
            destination = with_region(context, None, destination.delivery, region, is_estimate=True)
        try:
            offer = await self.shipping.offer(
                context.tenant_id,
                destination.delivery,
                items,
                subtotal=subtotal,
                customer_id=context.customer_id if context.has_price_list else None,
                is_estimate=True,
            )
        except PlaceUnclear:
            about = RegionQuestion(is_estimate=True, product=product, quantity=quantity)
            return ask_for_region(context, region_question(context, destination, about), None)
        except _PROBLEMS as error:
            return await self._explain(context, error, destination.delivery.full_address, None)
        if not offer.place and is_harmless(place, context.written, currency=context.currency):
            offer = replace(offer, place=" ".join(place.split()))
        quoted = RegionChooser(context.delivery, context.shipping, is_estimate=True).assume(
            destination.delivery
        )
        return estimate(context, offer, quoted.region_code)

    async def check_out(
        self,
        context: AgentContext,
        order_id: OrderId,
        show: Callable[[], Awaitable[object]],
        *,
        courier: str | None = None,
        proposed: Sequence[Place] = (),
    ) -> ToolOutcome | None:
        """Run ``show``, with a new quote if the basket needs one, or ask for what is missing."""
        try:
            if not (courier and context.delivery.account):
                with suppress(ShippingQuoteNeeded):
                    return await self._show_or_ask_for_phone(context, order_id, show)
            if question := await self._choose_service(context, order_id, courier):
                return question
            return await self._show_or_ask_for_phone(context, order_id, show)
        except PlaceUnclear:
            order = await self.customer_orders.orders.get(context.tenant_id, order_id)
            assert order.delivery is not None
            destination = Destination(order.delivery, tuple(proposed))
            asking = region_question(context, destination, RegionQuestion())
            return ask_for_region(context, asking, order)
        except _PROBLEMS as error:
            order = await self.customer_orders.orders.get(context.tenant_id, order_id)
            address = order.delivery.full_address if order.delivery else ""
            return await self._explain(context, error, address, order)

    async def with_tracking(
        self, context: AgentContext, order: Order, outcome: ToolOutcome
    ) -> ToolOutcome:
        """Add what the courier reports to the result of an order lookup."""
        if order.fulfilment_status is not FulfilmentStatus.SHIPPED or not context.delivery.account:
            return outcome
        if not order.tracking and await self.shipping.lacks_courier(order):
            return not_sent(context, order, outcome)
        try:
            tracking = await self.shipping.track(order)
        except TrackingNotFound, CouriersUnavailable, CourierKeyRefused:
            return tracked(context, outcome, None)
        return tracked(context, outcome, tracking) if tracking else outcome

    async def _show_or_ask_for_phone(
        self, context: AgentContext, order_id: OrderId, show: Callable[[], Awaitable[object]]
    ) -> ToolOutcome | None:
        """Run ``show``, or ask for a missing phone number. Raises as `route_to` does."""
        if not context.has_phone:
            order = await self.customer_orders.orders.get(context.tenant_id, order_id)
            if _lacks_phone(order) and not await self.shipping.is_simulated(order):
                _require_served_address(context, order)
                question = texts.phone_question(context.language)
                return _failure(context, "phone_needed", question, order, is_question=True)
        await show()
        return None

    async def _choose_service(
        self, context: AgentContext, order_id: OrderId, requested: str | None
    ) -> ToolOutcome | None:
        """Save a quote for the wished or the earlier service. Without one, return the question."""
        order = await self.customer_orders.orders.get(context.tenant_id, order_id)
        delivery = order.delivery
        is_priced_by_staff = order.adjustments.shipping_fee is not None
        if delivery is None or delivery.method is DeliveryMethod.PICK_UP or is_priced_by_staff:
            return None
        offer = await self.shipping.offer_for(order, may_have_price_list=context.has_price_list)
        earlier = delivery.quote.code if delivery.quote else ""
        try:
            await self.shipping.choose(
                context.tenant_id, order.id, offer, requested or earlier, fence=context.effect()
            )
        except ServiceUnclear as error:
            return service_question(context, error, order, offer, requested)
        return None

    async def _explain(
        self, context: AgentContext, error: DomainError, address: str, order: Order | None
    ) -> ToolOutcome | None:
        """Tell the customer about a problem, and pass it on if only staff can solve it."""
        lacks_fee = isinstance(error, ShippingFeeNeeded | NoShippingRate | CouriersUnavailable)
        is_for_staff = lacks_fee or (
            isinstance(error, OutsideDeliveryArea)
            and context.delivery.outside is OutsideArea.ASK_STAFF
        )
        if not (is_for_staff and self.questions):
            return problem(context, error, order)
        outcome = staff_asked(context, error, order)
        question = _STAFF_QUESTION.get(context.language, _STAFF_QUESTION["id"])
        await self.questions.ask(
            context.tenant_id,
            context.conversation_id,
            question.format(address=address),
            effect=context.change(lambda _: replace(outcome, facts=(STAFF_NOTIFIED,))),
        )
        return None

    async def _goods(
        self, context: AgentContext, code: str | None, quantity: Units
    ) -> tuple[list[Item], int | None]:
        """Return the items to weigh, and their price unless they are the basket's.

        Of several variants the heaviest and the cheapest count, so that the fee cannot rise.
        """
        if code is None:
            try:
                basket = await self.customer_orders.find(context, None, OrderStatus.DRAFT)
            except NoOrder:
                return [], 0
            return list(basket.lines), None
        handle = context.handles.get(code)
        found = await self.products.get_many(context.tenant_id, [handle.product_id])
        rows = await for_customer(context, self.price_lists, found)
        variants = [
            v for r in for_sale(rows) for v in r.variants if handle.variant_id in (None, v.id)
        ]
        if not variants:
            raise NotForSale
        if len({variant.unit.key for variant in variants}) > 1:
            raise variant_required(context, handle.product_id, variants)

        row = rows[0]
        steps = {variant.id: to_steps(quantity, variant.unit, row.name) for variant in variants}
        heaviest = max(variants, key=lambda variant: variant.weight_grams * steps[variant.id])
        item = OrderItem(product_id=row.id, variant_id=heaviest.id, quantity=steps[heaviest.id])
        return [item], min(_least_amount(row, variant, steps[variant.id]) for variant in variants)


def _least_amount(row: ProductRow, variant: VariantRow, steps: Exact) -> int:
    options = cheapest_options(row.option_groups, unit=variant.unit)
    return line_amount(with_surcharges(variant.offer(steps).price, options), steps, options).amount
