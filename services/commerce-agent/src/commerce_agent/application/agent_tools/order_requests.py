"""Agent tools that pass a request to change or cancel a placed order to staff.

Only a change that risks nothing is made at once.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from commerce_agent.application.agent_tools.acknowledgements import acknowledged, withdrawn
from commerce_agent.application.agent_tools.addresses.regions import region_question
from commerce_agent.application.agent_tools.basket_lines import (
    WantedChange,
    item_change,
)
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.agent_tools.customer_orders import (
    CustomerOrders,
    customer_may,
)
from commerce_agent.application.agent_tools.destination import (
    DeliveryResolver,
    with_time,
    written_phone,
)
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.agent_tools.order_results import (
    cancelled,
    corrected,
    one_order,
)
from commerce_agent.application.agent_tools.prices import change_prices
from commerce_agent.application.agent_tools.products.quantities import (
    full_name,
)
from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.orders.basket_corrections import (
    correct_details,
    request_from,
)
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.correction_pricing import unpriced_order
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts import order_requests as texts
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.orders.changes import has_same_content
from commerce_agent.domain.services.orders.corrections import corrected_delivery
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.stages import Action
from commerce_agent.domain.value_objects.questions import RegionQuestion
from commerce_agent.domain.value_objects.replies import Block
from shared.kernel import limits
from shared.kernel.errors import DomainError, Invalid


class TimeUnclear(Invalid):
    code = "time_unclear"
    message = "Nothing was requested. Ask for the day and the hour, then call again."


@dataclass(frozen=True, slots=True)
class OrderRequestTools:
    """Executors of the requests to change an order."""

    uow: UnitOfWorkFactory
    customer_orders: CustomerOrders
    products: ProductQueries
    destinations: DeliveryResolver

    async def request_order_change(
        self,
        context: AgentContext,
        *,
        order: str | None = None,
        address: str | None = None,
        region: str | None = None,
        recipient: str | None = None,
        recipient_phone: str | None = None,
        time: str | None = None,
        items: Sequence[WantedChange] = (),
        withdraw: bool = False,
        note: str | None = None,
    ) -> ToolOutcome | None:
        """Store the wanted values and the customer's words, for staff to approve.

        Raises `NoOrder`, `UnknownOrder`, `OrderUnclear`, `TimeUnclear`, `UnsafeFreeText`, and as
        `CorrectionRequests.request_correction`.
        """
        if withdraw:
            if not await self._drop_void_change(context, order):
                await self._withdraw_change(context, order)
            return None
        target = await self.customer_orders.find_fitting(
            context, order, partial(needs_staff, context)
        )
        note = None if note is None else validate_free_text(context, note)
        changes = [await item_change(context, self.products, target, each) for each in items]
        timed = with_time(context, target.delivery, note, time, target.note, target.ready)
        if timed.is_time_unclear:
            raise TimeUnclear
        request = CorrectionRequest(
            recipient_name=validate_free_text(context, recipient) if recipient else None,
            recipient_phone=written_phone(context, recipient_phone) if recipient_phone else None,
            scheduled_for=timed.delivery.scheduled_for if time and timed.delivery else None,
            note=timed.note,
            items=tuple(changes),
            words=_words(context),
        )
        question = None
        if address or (region and not target.is_pick_up):
            request, question = await self._with_address(context, target, request, address, region)
        return await self._request(context, target, request, question)

    async def request_as_in_basket(self, context: AgentContext, basket: Order) -> bool:
        """Request a correction whose order was paid or packed before her yes, if staff can make it.

        Returns whether it did. Raises as `CorrectionRequests.request_correction`.
        """
        assert basket.replaces is not None
        order = await self.customer_orders.orders.get(context.tenant_id, basket.replaces)
        words = "" if context.agreed else _words(context)  # a plain yes tells staff nothing
        request = request_from(basket, order, words=words)
        if request is None or not needs_staff(context, order):
            return False
        return await self._request(context, order, request, None) is None

    async def _request(
        self,
        context: AgentContext,
        target: Order,
        request: CorrectionRequest,
        question: Block | None,
    ) -> ToolOutcome | None:
        """File a request, unless it changes nothing, or nothing that staff have to decide."""
        names = await self._variant_names(context, target.waiting_request, request)
        async with self.uow(context.tenant_id) as uow:
            prices = await change_prices(context, uow, target, request)
            is_needless = await _changes_nothing(uow, target, request)
        if not is_needless and await self._correct_details(context, target, request):
            return None
        if is_needless and target.waiting_request:
            await self._withdraw_change(context, target.number)
            return None
        if is_needless:
            return one_order(context, target)

        def acknowledge(saved: Order) -> ToolOutcome:
            text = texts.change_requested_text(saved, names, context.language)
            name = f"change {saved.number}"
            outcome = acknowledged(context, saved, name, text, if_approved=prices)
            return _with_question(outcome, question) if question else outcome

        await CorrectionRequests(self.uow).request_correction(
            context.tenant_id,
            target.id,
            request,
            effect=context.change(acknowledge),
            customer_id=context.customer_id,
        )
        return None

    async def _correct_details(
        self, context: AgentContext, target: Order, request: CorrectionRequest
    ) -> bool:
        """Make a change that puts neither money nor a parcel at stake. Returns whether it did."""
        effect: Effect[tuple[Order, Order]] = context.change(lambda pair: corrected(context, *pair))
        async with self.uow(context.tenant_id, effect) as uow:
            order = await uow.orders.get(target.id)
            made = await correct_details(uow, order, request)
            if made is not None:
                await uow.commit(journal_step_for(effect, (made.before, order)))
        return made is not None

    async def _drop_void_change(self, context: AgentContext, number: str | None) -> bool:
        """End a change that a payment has overtaken before her yes. Returns whether it did."""
        change = await self.customer_orders.void_change(context)
        if change is None or number not in (None, change.replaces_number):
            return False
        effect: Effect[Order] = context.change(partial(cancelled, context))
        async with self.uow(context.tenant_id, effect) as uow:
            change = await uow.orders.get(change.id)
            change.cancel(actor=CUSTOMER, reason="", at=await uow.now())
            await uow.commit(journal_step_for(effect, change))
        return True

    async def _withdraw_change(self, context: AgentContext, number: str | None) -> None:
        order = await self.customer_orders.find_fitting(
            context, number, lambda each: each.waiting_request is not None
        )
        names = await self._variant_names(context, order.waiting_request)
        text = texts.change_requested_text(order, names, context.language, is_withdrawn=True)
        outcome = withdrawn(f"change {order.number}", text)
        requests = CorrectionRequests(self.uow)
        await requests.withdraw(context.tenant_id, order.id, context.change(lambda _: outcome))

    async def _with_address(
        self,
        context: AgentContext,
        order: Order,
        request: CorrectionRequest,
        address: str | None,
        region: str | None,
    ) -> tuple[CorrectionRequest, Block | None]:
        """Set the address, its pin and its region, or return the question for the region too.

        It may correct the address of a waiting request.
        """
        before = corrected_delivery(order, order.waiting_request or CorrectionRequest())
        found = await self.destinations.resolve(
            context, before, method=None, address=address, region=region
        )
        assert found is not None
        wanted = found.delivery
        request = replace(
            request,
            address=wanted.address,
            location=wanted.location,
            region_code=wanted.region_code,
            postal_code=wanted.postal_code,
            needs_region=wanted.needs_region,
        )
        chooser = RegionChooser(context.delivery, context.shipping)
        if not context.delivery.needs_place or chooser.settles(places_of(wanted)):
            return request, None
        return request, region_question(context, found, RegionQuestion(order=order.number))

    async def _variant_names(
        self, context: AgentContext, *requests: CorrectionRequest | None
    ) -> texts.VariantNames:
        ids = {item.product_id for each in requests if each for item in each.items}
        rows = await self.products.get_many(context.tenant_id, list(filter(None, ids)))
        return {v.id: (full_name(e, v), v.in_stock, v.unit) for e in rows for v in e.variants}


async def request_cancellation(uow: UnitOfWorkFactory, context: AgentContext, order: Order) -> None:
    """Ask staff to cancel the order. The result says that nothing is cancelled."""

    def acknowledge(saved: Order) -> ToolOutcome:
        text = texts.cancellation_requested_text(saved, context.language)
        return acknowledged(context, saved, f"change {saved.number}", text, cancelled=False)

    request = CorrectionRequest(cancels=True, words=_words(context))
    await CorrectionRequests(uow).request_correction(
        context.tenant_id, order.id, request, effect=context.change(acknowledge)
    )


def _with_question(outcome: ToolOutcome, question: Block) -> ToolOutcome:
    """End the acknowledgement with a question, so that the next one replaces both."""
    [block] = outcome.blocks
    asking = replace(question, name=block.name, text=f"{block.text}\n\n{question.text}")
    return replace(outcome, blocks=(asking,))


def _words(context: AgentContext) -> str:
    return neutralize(context.customer_text)[-limits.CUSTOMER_REQUEST :]


async def _changes_nothing(uow: UnitOfWork, order: Order, request: CorrectionRequest) -> bool:
    """Check whether the order already has all values of a request and of the waiting one."""
    waiting = order.waiting_request
    if not request.names_a_change or (waiting and not waiting.names_a_change):
        return False
    merged = waiting.merged_with(request) if waiting else request
    with suppress(DomainError):  # filing the request reports it
        return has_same_content(await unpriced_order(uow, order, merged), order)
    return False


def needs_staff(context: AgentContext, order: Order) -> bool:
    """Check for an order that can be corrected, and that the customer cannot correct herself."""
    may = partial(customer_may, context, order)
    return may(Action.REQUEST_CHANGE) and (order.paid > 0 or not may(Action.CHANGE))
