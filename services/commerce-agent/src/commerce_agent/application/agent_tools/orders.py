"""Agent tools for the customer's basket and orders."""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial

from commerce_agent.application.agent_tools import delivery as shipping_results
from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.basket_lines import (
    CustomItem,
    WantedChange,
    item_changes,
)
from commerce_agent.application.agent_tools.cancellation import (
    CancellationNotRequested,
    ask_whether_to_cancel,
    cancellation_consent,
)
from commerce_agent.application.agent_tools.confirmation import (
    AnswersSomethingElse,
    NotAgreed,
    ProposedConsent,
    plain_yes_line,
    unsent_recap,
)
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    Consent,
    ToolOutcome,
    error_result,
)
from commerce_agent.application.agent_tools.customer_orders import (
    CustomerOrders,
    NoOrder,
    customer_may,
)
from commerce_agent.application.agent_tools.deals.proposals import waiting_for_staff
from commerce_agent.application.agent_tools.delivery import DeliveryTools
from commerce_agent.application.agent_tools.destination import (
    DeliveryResolver,
    fits_recap,
    time_in,
    with_recipient,
    with_sender,
    with_time,
)
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.agent_tools.order_requests import (
    OrderRequestTools,
    request_cancellation,
)
from commerce_agent.application.agent_tools.products.quantities import (
    in_units,
    shortages,
    sold_out_today,
)
from commerce_agent.application.agent_tools.vouchers import VoucherTools
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.turns.shop_agent import PendingRecap
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.order_service import OrderPreview, OrderService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import (
    BelowMinimum,
    OrderNotChangeable,
    OrderNotOpen,
    RecapOutdated,
)
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.delivery.places import Place
from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.intents.order_confirmation import unknown_words
from commerce_agent.domain.services.intents.payment_words import resolve_method
from commerce_agent.domain.services.orders.changes import is_void, require_not_void
from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.orders.open_line import LineOpen
from commerce_agent.domain.value_objects.orders.stages import Action
from commerce_agent.domain.value_objects.questions import CancelQuestion
from shared.kernel.errors import Conflict

_OUTDATED = (RecapOutdated, VoucherRefused, BelowMinimum)


class TooFewInStock(Conflict):
    code = OutOfStock.code
    message = "Nothing was added: fewer are in stock."


class OnlyStaffCancel(Conflict):
    code = "only_staff_cancel"
    message = (
        "Not cancelled: this order has left the shop, or staff are already ending it. Call"
        " request_return or hand_over_to_human."
    )


@dataclass(frozen=True, slots=True)
class OrderTools:
    """Executors of the order tools.

    They reach only the conversation's own customer, and use the same service as the REST API.
    """

    orders: OrderService
    customer_orders: CustomerOrders
    products: ProductQueries
    destinations: DeliveryResolver
    consent: ProposedConsent = field(default_factory=ProposedConsent)
    shipping: DeliveryTools | None = None

    async def quote_total(
        self,
        context: AgentContext,
        *,
        basket: Order | None = None,
        items: Sequence[WantedChange] = (),
        is_changed: bool = False,
        delivery: str | None = None,
        address: str | None = None,
        region: str | None = None,
        note: str | None = None,
        voucher: str | None = None,
        payment: str | None = None,
        courier: str | None = None,
        recipient: str | None = None,
        recipient_phone: str | None = None,
        time: str | None = None,
        sender: str | None = None,
        sender_phone: str | None = None,
        shows_recap: bool = True,
    ) -> ToolOutcome | None:
        """Change the basket, then show its recap or ask what its delivery lacks.

        A correction that needs no yes is made at once, unless a further call belongs to it.

        Raises `NoOrder`, `UnsafeFreeText`, and as `change_lines` and `OrderService.show` do. The
        lines and the delivery details are saved even if `OrderService.show` fails.
        """
        context = await self.customer_orders.with_last_delivery(context)
        draft = basket or await self._draft(context)
        if items:
            draft = await self.change_lines(context, draft, items)
            if not draft.lines:
                return order_results.basket(context, draft)
        method = resolve_method(payment, context.payment_settings) if payment else None
        if method is not None:
            await self.orders.set_payment_method(
                context.tenant_id, draft.id, method, fence=context.effect()
            )
        found = await self.destinations.resolve(
            context, draft.delivery, method=delivery, address=address, region=region
        )
        note = None if note is None else validate_free_text(context, note)
        destination = found.delivery if found else None
        destination = with_recipient(context, destination, recipient, recipient_phone)
        destination = with_sender(context, destination, sender, sender_phone)
        details = with_time(context, destination, note, time, draft.note, draft.ready)
        destination = details.delivery
        note = details.note
        if destination != draft.delivery or note is not None:
            await self.orders.set_delivery(
                context.tenant_id, draft.id, destination, note=note, fence=context.effect()
            )
        if voucher and (error := await self._vouchers.set_code(context, draft, voucher)):
            return error
        if (voucher or items or is_changed) and destination is None:  # the recap needs the delivery
            return order_results.basket(context, await self._draft(context))
        if details.is_time_unclear:
            return shipping_results.time_unclear(context, draft)
        if not shows_recap:
            return order_results.basket(context, await self._draft(context))
        proposed = found.proposed if found else ()
        recap = partial(order_results.recap, context, has_chosen_method=bool(payment))
        is_part = context.next_change in ("", draft.replaces_number)
        finish = (
            self.orders.show if is_part else partial(self.orders.show_or_correct, chosen=method)
        )
        show = partial(finish, context.tenant_id, draft.id, effect=context.change(recap))
        return await self._check_out(context, draft.id, show, courier=courier, proposed=proposed)

    async def confirm_order(
        self, context: AgentContext, *, consent: str | None = None, note: str | None = None
    ) -> ToolOutcome | None:
        """Place the order that the customer agreed to, or ask again if their yes does not hold.

        ``consent`` quotes the customer's words where they are more than a plain yes, and ``note``
        is a wish that came with them.

        Raises:
            NotAgreed: the customer has not agreed to the current recap.
            UnsafeFreeText: the note is not the customer's.
            NotForSale, TooManyUnpaidOrders: it cannot be placed now.
        """
        asked = context.asked
        if asked is None:
            raise NotAgreed
        order = await self.orders.get(context.tenant_id, asked.question.order_id)
        if not order.is_open:
            raise OrderNotOpen(status=order.status.value)
        try:
            customer_note = details = ""
            if context.agreed is None:
                customer_note = _customer_note(context, note or "")
                details = await self.consent.verify(context, asked, order, consent)
            time = time_in(context, order, details) or time_in(context, order, customer_note)
            if time and not fits_recap(context, order, time):
                return await self.quote_total(context, time=time.isoformat())
            return await self._place(context, asked, order, customer_note or details, time)
        except OutOfStock as error:
            ids = list({line.product_id for line in order.catalogue_lines})
            shortage = in_units(error, await self.products.get_many(context.tenant_id, ids))
            return order_results.insufficient_stock(order, shortage)
        except NotAgreed as error:
            return await self._ask_again(context, asked, order, error)
        except _OUTDATED:
            return await self.show_recap(context, order.id)
        except OrderNotChangeable:
            if not (order.is_correction and await self._ask_staff_instead(context, order)):
                raise
            return None

    async def cancel_order(
        self, context: AgentContext, *, order: str | None = None
    ) -> ToolOutcome | None:
        """Cancel the basket or an order if the customer clearly wants that, or else ask them.

        An order that only staff can cancel gets a request, which blocks its dispatch.

        Raises:
            NoOrder, UnknownOrder, IllegalOrderTransition: there is nothing to cancel.
            CancellationNotRequested: the checking model says that the customer does not want it.
            OnlyStaffCancel, OrderNotCorrectable: the order has left the shop.
        """
        stoppable = await self._stoppable(context)
        for target in await self._to_cancel(context, order, stoppable):
            is_only = all(each.id == target.id for each in stoppable)
            consent = await cancellation_consent(context, target, is_only=is_only)
            if consent is not Consent.NO:
                break
        else:
            raise CancellationNotRequested
        if consent is Consent.UNSURE:
            if _is_stoppable(context, target):
                return ask_whether_to_cancel(context, target)
            _require_customer_may_cancel(context, target)
            raise NoOrder
        try:
            await self.orders.cancel(
                context.tenant_id,
                target.id,
                actor=CUSTOMER,
                check=partial(_require_customer_may_cancel, context),
                effect=context.change(partial(order_results.cancelled, context)),
            )
        except OnlyStaffCancel:
            target = await self.orders.get(context.tenant_id, target.id)
            if not customer_may(context, target, Action.REQUEST_CANCELLATION):
                raise
            await request_cancellation(self.orders.uow, context, target)
        return None

    async def get_order_status(
        self, context: AgentContext, *, order: str | None = None
    ) -> ToolOutcome:
        """Raises `NoOrder`, `UnknownOrder`."""
        found = await self.customer_orders.find(context, order, None)
        outcome = order_results.one_order(context, found)
        if self.shipping is None:
            return outcome
        return await self.shipping.with_tracking(context, found, outcome)

    async def get_customer_orders(self, context: AgentContext) -> ToolOutcome:
        return order_results.several_orders(context, await self.customer_orders.placed(context))

    @property
    def _vouchers(self) -> VoucherTools:
        return VoucherTools(OrderAdjustmentService(self.orders.uow))

    async def show_recap(
        self,
        context: AgentContext,
        order_id: OrderId,
        *,
        to_outcome: Callable[[OrderPreview], ToolOutcome] | None = None,
    ) -> ToolOutcome | None:
        """Price the basket and show its recap, or ask what it lacks. It is not a tool."""
        effect = context.change(to_outcome or partial(order_results.recap, context))
        show = partial(self.orders.show, context.tenant_id, order_id, effect=effect)
        return await self._check_out(context, order_id, show)

    async def _place(
        self,
        context: AgentContext,
        asked: PendingRecap,
        order: Order,
        note: str,
        time: datetime | None,
    ) -> ToolOutcome | None:
        """Place the order of a verified yes. An outdated recap is priced again first."""
        before = None
        if order.is_correction and order.replaces:
            before = await self.orders.get(context.tenant_id, order.replaces)

        def describe(saved: Order) -> ToolOutcome:
            if before is not None and saved.id == before.id:
                return order_results.corrected(context, before, saved)
            return order_results.placed(context, saved)

        confirm = partial(
            self.orders.confirm,
            context.tenant_id,
            order.id,
            in_chat=True,
            note=note,
            effect=context.change(describe),
            scheduled_for=time,
        )
        with suppress(*_OUTDATED):
            await confirm(asked.question.recap)
            return None

        is_unchanged = order.shown == asked.question.recap
        agreed = recap_content(order) if is_unchanged else asked.question.content
        if agreed is None:
            raise RecapOutdated

        async def confirm_or_ask() -> None:
            ask = context.change(partial(order_results.recap, context))
            recap = await self.orders.renew_recap(context.tenant_id, order.id, agreed, effect=ask)
            if recap is not None:
                await confirm(recap, asked_in=asked.reply_id)

        return await self._check_out(context, order.id, confirm_or_ask)

    async def _ask_again(
        self, context: AgentContext, asked: PendingRecap, order: Order, error: NotAgreed
    ) -> ToolOutcome | None:
        """Ask for a yes, or raise ``error`` if the customer's words are surely none."""
        question = unsent_recap(context.blocks)
        if question is None and not isinstance(error, AnswersSomethingElse):
            raise error
        if order.is_correction and order.replaces:  # no yes could make a void change
            original = await self.orders.get(context.tenant_id, order.replaces)
            # Staff decide a request, so what may be a yes is enough for one.
            is_request = isinstance(error, AnswersSomethingElse) and is_void(order, original)
            if is_request and await self._ask_staff_instead(context, order):
                return None
            require_not_void(order, original)
        if block := question or plain_yes_line(context, asked, order):
            result = error_result(error.code, error.detail, block=block.mark)
            return ToolOutcome(result=result, blocks=(block,))
        to_outcome = partial(order_results.recap_after_error, context, error)
        return await self.show_recap(context, order.id, to_outcome=to_outcome)

    async def _check_out(
        self,
        context: AgentContext,
        order_id: OrderId,
        show: Callable[[], Awaitable[object]],
        *,
        courier: str | None = None,
        proposed: Sequence[Place] = (),
    ) -> ToolOutcome | None:
        """Run ``show``, which prices the basket, or ask what the basket lacks."""
        try:
            if self.shipping is not None:
                return await self.shipping.check_out(
                    context, order_id, show, courier=courier, proposed=proposed
                )
            await show()
        except BelowMinimum as error:
            return order_results.below_minimum(context, await self._draft(context), error)
        except LineOpen:
            return order_results.basket(context, await self._draft(context))
        except DealWaiting:
            return waiting_for_staff(context, await self._draft(context))
        return None

    async def change_lines(
        self, context: AgentContext, basket: Order | None, items: Sequence[WantedChange]
    ) -> Order:
        """Set lines of the basket, all or none. Raises as `checked_changes` does."""
        changes = await self.checked_changes(context, basket, items)
        return await self.orders.change_basket(
            context.tenant_id, context.customer_id, changes, fence=context.effect()
        )

    async def checked_changes(
        self, context: AgentContext, basket: Order | None, items: Sequence[WantedChange]
    ) -> list[ItemChange]:
        """Resolve wanted changes. Raises `CustomItem`, `TooFewInStock`, and as `item_changes`."""
        lines = basket.lines if basket else ()
        ids = {
            context.handles.get(code).product_id
            for item in items
            for code in filter(None, (item.product, item.replace_with))
        }
        rows = await self.products.get_many(context.tenant_id, list(ids))
        changes = await item_changes(context, self.products, basket, items, rows)
        custom = {line.id for line in lines if line.is_custom}
        # a custom line's price may hold only for the quantity that staff set
        if any(each.line_id in custom and each.quantity != 0 for each in changes):
            raise CustomItem

        held = {line.variant_id for line in lines}
        new = [each for each in changes if each.variant_id not in held]
        added = [OrderItem(quantity=1).changed(each) for each in new if each.line_id is None]
        short = [shortage for row in rows for shortage in shortages(row, added)]
        if short := short or sold_out_today(rows, {each.variant_id for each in new}):
            raise TooFewInStock(**short[0], also_short=short[1:])
        return changes

    async def _ask_staff_instead(self, context: AgentContext, basket: Order) -> bool:
        requests = OrderRequestTools(
            self.orders.uow, self.customer_orders, self.products, self.destinations
        )
        return await requests.request_as_in_basket(context, basket)

    async def _stoppable(self, context: AgentContext) -> list[Order]:
        """List the basket and the orders that can still be stopped, the latest first."""
        placed = await self.customer_orders.placed(context)
        orders = [order for order in placed if _is_stoppable(context, order)]
        basket = await self.customer_orders.basket(context)
        return [basket, *orders] if basket else orders

    async def _to_cancel(
        self, context: AgentContext, number: str | None, stoppable: Sequence[Order]
    ) -> Sequence[Order]:
        """List what may be meant: the named order, the one that code asked about, or the latest."""
        if number is not None:
            return [await self.customer_orders.find(context, number)]
        if isinstance(context.open_question, CancelQuestion):
            asked = await self.orders.get(context.tenant_id, context.open_question.order_id)
            # a basket has no number by which the model could name it instead
            baskets = (each for each in stoppable if each.is_open and not each.replaces)
            return [asked, *(each for each in baskets if each.id != asked.id)]
        if stoppable:
            return stoppable[:1]
        statuses = (OrderStatus.CONFIRMED, OrderStatus.SHIPPED)
        return [await self.customer_orders.find(context, None, *statuses)]

    async def _draft(self, context: AgentContext) -> Order:
        return await self.customer_orders.find(context, None, OrderStatus.DRAFT)


def _is_stoppable(context: AgentContext, order: Order) -> bool:
    may = partial(customer_may, context, order)
    return order.is_open or may(Action.CANCEL) or may(Action.REQUEST_CANCELLATION)


def _require_customer_may_cancel(context: AgentContext, order: Order) -> None:
    """Raise `OnlyStaffCancel`. The service refuses an order that has ended."""
    is_going_on = order.status.is_paid or order.status is OrderStatus.CONFIRMED
    if is_going_on and not customer_may(context, order, Action.CANCEL):
        raise OnlyStaffCancel


def _customer_note(context: AgentContext, note: str) -> str:
    """Return a note that came with a yes, unless it is the yes itself. Raises `UnsafeFreeText`."""
    is_yes = not unknown_words(note) or is_quote(context.customer_text, note)
    return "" if is_yes else validate_free_text(context, note)
