"""Agent tools that pass a request about a placed order to staff.

Only a change that risks nothing is made at once. A block acknowledges a request, so that no model
has to word it.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Final

from commerce_agent.application.agent_tools.addresses.regions import region_question
from commerce_agent.application.agent_tools.basket_lines import (
    WantedChange,
    WantedReturn,
    find_line,
    find_variant,
    item_change,
    lines_of,
)
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import (
    CustomerOrders,
    NoOrder,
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
    order_fact,
)
from commerce_agent.application.agent_tools.prices import change_prices, difference
from commerce_agent.application.agent_tools.products.quantities import (
    full_name,
    in_own_unit,
    unit_data,
)
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.orders.correction_pricing import unpriced_order
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.customer_corrections import (
    correct_details,
    request_from,
)
from commerce_agent.application.services.orders.order_service import CUSTOMER
from commerce_agent.application.services.pricing.returns import price_lines
from commerce_agent.application.services.returns.lines import request_lines
from commerce_agent.application.services.returns.return_service import ReturnItem, ReturnService
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import MAX_PHOTOS, NotReturnable, Return
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.services.customer_texts import order_requests as texts
from commerce_agent.domain.services.customer_texts.returns import return_text
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.orders.changes import has_same_content
from commerce_agent.domain.services.orders.corrections import corrected_delivery
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.stages import Action
from commerce_agent.domain.value_objects.questions import RegionQuestion
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, Block, TurnFacts
from shared.kernel import limits
from shared.kernel.errors import DomainError, Invalid

_PHOTO_WINDOW: Final = timedelta(days=1)
_WAITING_NOTE: Final = (
    "Only requested: staff have yet to decide, and the block says so. Promise no approval, change,"
    " cancellation, stock or refund."
)
_RETURN_NOTE: Final = (
    "Say what the shop's policy has them do. If it says nothing: keep the goods until staff decide,"
    " and send a photo of a visible fault if there is none."
)


class OrderUnclear(Invalid):
    code = "which_order"
    message = "Several orders fit. Ask which one, unless they said it, and give its number."


class TimeUnclear(Invalid):
    code = "time_unclear"
    message = "Nothing was requested. Ask for the day and the hour, then call again."


class NothingToReturn(Invalid):
    code = "nothing_to_return"
    message = "Give items for a new request. Without items, it takes an open return and a photo."


@dataclass(frozen=True, slots=True)
class OrderRequestTools:
    """Executors of the requests to change an order or to return its items."""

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
        target = await self._order(context, order, partial(needs_staff, context))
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
            outcome = _acknowledged(context, saved, name, text, if_approved=prices)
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

    async def request_return(
        self,
        context: AgentContext,
        *,
        order: str | None = None,
        items: Sequence[WantedReturn] = (),
        withdraw: bool = False,
    ) -> None:
        """Request a return with the chat's recent photos. Without items, add them to an open one.

        Raises `NoOrder`, `UnknownOrder`, `OrderUnclear`, `NothingToReturn`, and as
        `ReturnService.request`.
        """
        async with self.uow(context.tenant_id) as uow:
            returns = await uow.returns.of_customer(context.customer_id)
            recent = await uow.messages.recent_from_customer(context.conversation_id, _PHOTO_WINDOW)
            proofs = await uow.payment_proofs.of_messages([each.id for each in recent])
        if withdraw:
            await self._withdraw_return(context, order, items, returns)
            return
        used = {photo for each in returns for photo in each.photo_ids}
        # while money is due, a photo of goods is filed as a proof too if no model could look at it
        used |= {
            each.id for each in proofs if each.read_amount or each.status is ProofStatus.APPROVED
        }
        used |= {each.id for each in context.background.unmatched_proofs if each.read_amount}
        photos = [
            each.id
            for each in recent
            if each.content_type == "image"
            and "problem" not in each.content.get("file", {})
            and each.id not in used
        ][-MAX_PHOTOS:]
        if not items:
            await self._add_photos(context, order, returns, photos)
            return
        target = await self._order(context, order, partial(_has_sent, context, items))
        wanted = [await self._returned(context, target, each) for each in items]
        async with self.uow(context.tenant_id) as uow:
            with _left_in_units(target):
                lines = await request_lines(uow, target, wanted, ())
            amounts, _ = await price_lines(uow, target, lines, 0, CUSTOMER)
        prices = difference(context, amounts.price - amounts.credit)

        def acknowledge(saved: Return) -> ToolOutcome:
            is_revised = any(each.id == saved.id for each in returns)
            text = texts.return_requested_text(
                saved, target, context.language, is_revised=is_revised
            )
            name = f"return {saved.id.hex[-4:]}"
            data = {"if_approved": prices, "photos": len(saved.photo_ids), "next": _RETURN_NOTE}
            return _acknowledged(context, target, name, text, **data)

        with _left_in_units(target):
            await ReturnService(self.uow).request(
                context.tenant_id,
                target.id,
                wanted,
                actor=CUSTOMER,
                photo_ids=photos,
                customer_id=context.customer_id,
                effect=context.change(acknowledge),
            )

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
        order = await self._order(context, number, lambda each: each.waiting_request is not None)
        names = await self._variant_names(context, order.waiting_request)
        text = texts.change_requested_text(order, names, context.language, is_withdrawn=True)
        outcome = _withdrawn(f"change {order.number}", text)
        requests = CorrectionRequests(self.uow)
        await requests.withdraw(context.tenant_id, order.id, context.change(lambda _: outcome))

    async def _withdraw_return(
        self,
        context: AgentContext,
        number: str | None,
        items: Sequence[WantedReturn],
        returns: Sequence[Return],
    ) -> None:
        """Withdraw the order's only open return, or the one for exactly these items."""
        own = [each for each in returns if each.status.is_open]
        order = await self._order(context, number, lambda o: o.id in {e.order_id for e in own})
        lines = {find_line(context, order, each.product, each.line).id for each in items}
        found = [e for e in own if e.order_id == order.id and lines in (set(), set(e.units))]
        if len(found) != 1:
            raise NothingToReturn("Nothing was withdrawn. Give all items of one open return.")

        def confirm(saved: Return) -> ToolOutcome:
            text = return_text(saved, order, context.language)
            return _withdrawn(f"return {saved.id.hex[-4:]}", text)

        await ReturnService(self.uow).cancel(
            context.tenant_id, found[0].id, actor=CUSTOMER, effect=context.change(confirm)
        )

    async def _add_photos(
        self,
        context: AgentContext,
        number: str | None,
        returns: Sequence[Return],
        photos: Sequence[MessageId],
    ) -> None:
        with_space = (e for e in returns if e.status.is_open and len(e.photo_ids) < MAX_PHOTOS)
        latest = {e.order_id: e.id for e in sorted(with_space, key=lambda e: e.created_at)}
        if not (latest and photos):
            raise NothingToReturn
        target = await self._order(context, number, lambda each: each.id in latest)
        if target.id not in latest:
            raise NothingToReturn
        block = Block(name="photo", text=texts.photo_added_text(target, context.language))
        outcome = ToolOutcome(
            result=as_result({"block": block.mark}), facts=(STAFF_NOTIFIED,), blocks=(block,)
        )
        await ReturnService(self.uow).add_photos(
            context.tenant_id, latest[target.id], photos, effect=context.change(lambda _: outcome)
        )

    async def _order(
        self, context: AgentContext, number: str | None, fits: Callable[[Order], bool]
    ) -> Order:
        """Return the named order, or else the only one of the latest that fits."""
        placed = await self.customer_orders.placed(context)
        for each in placed:
            context.handles.show_order(each.id, str(each.number))
        if number is not None:
            return await self.customer_orders.find(context, number)
        matching = [each for each in placed if fits(each)]
        if len(matching) > 1:
            raise OrderUnclear(orders=[each.number for each in matching])
        if not matching:
            raise NoOrder("None of their latest orders fits. See get_order_status, or hand over.")
        return matching[0]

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

    async def _returned(
        self, context: AgentContext, order: Order, item: WantedReturn
    ) -> ReturnItem:
        code = item.replace_with
        wanted = await find_variant(context, self.products, code) if code else (None, None)
        line = find_line(context, order, item.product, item.line)
        quantity = in_own_unit(item.quantity, item.unit, line.unit, line.name)
        return ReturnItem(
            line_id=line.id,
            quantity=line.unit.to_steps(quantity),
            reason=item.reason,
            note=item.note,
            wanted_product_id=wanted[0],
            wanted_variant_id=wanted[1],
        )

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
        return _acknowledged(context, saved, f"change {saved.number}", text, cancelled=False)

    request = CorrectionRequest(cancels=True, words=_words(context))
    await CorrectionRequests(uow).request_correction(
        context.tenant_id, order.id, request, effect=context.change(acknowledge)
    )


@contextmanager
def _left_in_units(order: Order) -> Iterator[None]:
    """Give the quantity that can still be returned in whole units."""
    try:
        yield
    except NotReturnable as error:
        units = (line.unit for line in order.lines if line.sku == error.data.get("sku"))
        if unit := next(units, None):
            error.data |= {"left": unit.to_number(error.data["left"]), **unit_data(unit)}
        raise


def _with_question(outcome: ToolOutcome, question: Block) -> ToolOutcome:
    """End the acknowledgement with a question, so that the next one replaces both."""
    [block] = outcome.blocks
    asking = replace(question, name=block.name, text=f"{block.text}\n\n{question.text}")
    return replace(outcome, blocks=(asking,))


def _withdrawn(name: str, text: str) -> ToolOutcome:
    block = Block(name=name, text=text)
    return ToolOutcome(result=as_result({"withdrawn": True, "block": block.mark}), blocks=(block,))


def _words(context: AgentContext) -> str:
    return neutralize(context.said)[-limits.CUSTOMER_REQUEST :]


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


def _has_sent(context: AgentContext, items: Sequence[WantedReturn], order: Order) -> bool:
    may_return = customer_may(context, order, Action.REQUEST_RETURN)
    return may_return and all(lines_of(context, order, e.product) for e in items)


def _acknowledged(
    context: AgentContext, order: Order, name: str, text: str, **data: object
) -> ToolOutcome:
    block = Block(name=name, text=text)
    result = {**data, "order": order.number, "note": _WAITING_NOTE, "block": block.mark}
    return ToolOutcome(
        result=as_result(result),
        kind=CallOutcome.ASKED_STAFF,
        details={"order": order.number, **data},
        facts=(STAFF_NOTIFIED,),
        known=TurnFacts(orders=(order_fact(order),)),
        handles=context.handles.take_new(),
        blocks=(block,),
    )
