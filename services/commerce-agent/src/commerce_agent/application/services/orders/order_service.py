"""The order life cycle: basket, confirmation, cancellation and fulfilment."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from commerce_agent.application.ports.turns.shop_agent import Effect, EffectKey, journal_step_for
from commerce_agent.application.services.delivery.terms import require_current_delivery
from commerce_agent.application.services.orders import basket_corrections, items
from commerce_agent.application.services.orders.changes import (
    CUSTOMER,
    PLATFORM,
    OrderChanges,
    find_basket,
)
from commerce_agent.application.services.orders.corrections import CorrectedOrder
from commerce_agent.application.services.orders.postage import Postage, book_postage
from commerce_agent.application.services.orders.recaps import require_current_terms, show_order
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import (
    confirm_order,
    deliver_order,
    open_payment,
    ship_order,
)
from commerce_agent.application.services.payments.endings import (
    cancel_order,
    has_come_back,
    note_cancellation,
    notify_cancelled,
    take_back_order,
)
from commerce_agent.application.services.payments.methods import payment_offer
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks import expiry_task, follow_up_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import (
    GoodsDelivered,
    GoodsShipped,
    PackingStarted,
)
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import PriceChange
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.services.payments.rules import PaymentOffer, switched_off
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    LineId,
    OrderId,
    ProductId,
    ReplyId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.orders.open_line import LineOpen, OpenLine
from commerce_agent.domain.value_objects.orders.recap_content import RecapContent
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.questions import Question
from shared.kernel.cart import Cart
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderPreview:
    """An order with its recap, and the price changes to show before the customer confirms."""

    order: Order
    recap: Recap
    repriced: tuple[PriceChange, ...] = field(default=())
    payment: PaymentOffer | None = None
    corrected: CorrectedOrder | None = None
    """Set if the basket has corrected its order at once, so that there is nothing to confirm."""

    @property
    def is_method_refused(self) -> bool:
        return self.payment is not None and self.payment.refused is not None

    @property
    def question(self) -> Question:
        """The question whether to place it."""
        order = self.order
        is_voucher_refused = order.adjustments.voucher is not None and not order.used_voucher
        return Question(
            order_id=order.id,
            recap=self.recap,
            content=recap_content(order),
            has_refusal=self.is_method_refused or is_voucher_refused,
        )


@dataclass(frozen=True, slots=True)
class OrderService:
    """Order operations for staff and agent tools.

    Each method is one transaction and uses the database's clock, so that all reservations are timed
    alike. Tools pass an ``effect``, which makes the call idempotent: the tool's result is committed
    with the change, and a stale or repeated call raises `Fenced` or `EffectAlreadyApplied` without
    changing anything.
    """

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    @property
    def changes(self) -> OrderChanges:
        return OrderChanges(self.uow)

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.orders.get(order_id)

    async def open_draft(self, tenant_id: TenantId, customer_id: CustomerId) -> Order:
        """Return the customer's open basket, creating one if needed.

        Raises:
            CustomerNotFound: there is no such customer.
        """
        async with self.uow(tenant_id) as uow:
            order = await self._get_or_create_draft(uow, tenant_id, customer_id)
            await uow.commit()
        return order

    async def fill_basket(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        source: Cart | Order,
        *,
        fence: EffectKey | None = None,
        changes: Sequence[ItemChange] = (),
    ) -> items.FilledBasket:
        """Fill the basket from a catalogue cart or an earlier order, and report what is missing.

        ``changes`` apply to the earlier order's lines.
        """
        async with self.uow(tenant_id, fence) as uow:
            order = await self._get_or_create_draft(uow, tenant_id, customer_id)
            if isinstance(source, Cart):
                filled = await items.fill_from_cart(uow, order, source)
            else:
                lines = await items.changed_for_repeat(uow, order, source, changes)
                filled = await items.fill_from_order(uow, order, lines)
            await uow.commit()
        return filled

    async def add_item(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        product_id: ProductId,
        variant_id: VariantId,
        quantity: Exact,
        options: Sequence[OptionRequest] = (),
        note: str = "",
    ) -> Order:
        """Add a quantity of a variant to the basket at the current price.

        Raises:
            OrderNotFound, ProductNotFound, VariantNotFound: it does not exist.
            OrderNotOpen, NotForSale, BadQuantity, BadOrder, CurrencyMismatch: as `Order.add`.
            UnknownOption, OptionRequired, TooManyOptions: the options do not fit the product.
        """
        item = items.OrderItem(
            product_id=product_id,
            variant_id=variant_id,
            quantity=quantity,
            options=options,
            note=note,
        )
        return await self.add(tenant_id, order_id, item)

    async def add(self, tenant_id: TenantId, order_id: OrderId, item: items.OrderItem) -> Order:
        """Add an item to the basket, also a custom one. Raises as `add_item` does."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            await items.add_to(uow, order, item)
            await uow.commit()
        return order

    async def exchange(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        line_id: VariantId | LineId,
        change: ItemChange,
    ) -> Order:
        """Replace a line by its changed version. Raises as `set_quantity` and `add_item` do."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            line = order.line(line_id)
            order.remove(line.id, at=await uow.now())
            await items.add_to(uow, order, items.OrderItem.of(line).changed(change))
            await uow.commit()
        return order

    async def set_quantity(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        variant_id: VariantId | LineId,
        quantity: Exact,
    ) -> Order:
        """Set a line's quantity. Zero removes the line.

        Raises:
            OrderNotFound, LineNotFound: it does not exist.
            OrderNotOpen, BadQuantity: as `Order.set_quantity`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            if quantity == 0:
                order.remove(variant_id, at=await uow.now())
            else:
                limit = await items.max_units(uow, order, order.line(variant_id).product_id)
                order.set_quantity(variant_id, quantity, max_quantity=limit, at=await uow.now())
            await items.price_basket(uow, order)
            await uow.commit()
        return order

    async def change_basket(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        changes: Sequence[ItemChange],
        *,
        fence: EffectKey | None = None,
    ) -> Order:
        """Change the basket's lines, all or none. Raises as `open_draft` and `add_item` do."""
        async with self.uow(tenant_id, fence) as uow:
            order = await self._get_or_create_draft(uow, tenant_id, customer_id)
            await items.change_lines(uow, order, changes)
            await uow.commit()
        return order

    async def set_delivery(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        delivery: Delivery | None,
        *,
        note: str | None = None,
        fence: EffectKey | None = None,
    ) -> Order:
        """Set the order's delivery details and note. ``None`` leaves either unchanged.

        The call is idempotent, so a tool passes only a ``fence``, which checks its lease.

        Raises:
            OrderNotFound, OrderNotOpen, BadText: nothing is changed.
        """
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            if delivery is not None:
                order.set_delivery(delivery)
            if delivery is not None and order.deal is not None:
                order.renew_deal(at=await uow.now())
            if note is not None:
                order.set_note(note)
            await uow.commit()
        return order

    async def set_open_lines(
        self, tenant_id: TenantId, order_id: OrderId, lines: Sequence[OpenLine], *, fence: EffectKey
    ) -> Order:
        """Replace the basket's open lines. Raises `OrderNotFound`, `OrderNotOpen`."""
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            order.set_open_lines(lines)
            await uow.commit()
        return order

    async def set_payment_method(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        method: PaymentMethod,
        *,
        fence: EffectKey | None = None,
    ) -> Order:
        """Note how the customer wants to pay. The next recap says if that is not possible.

        Raises `OrderNotFound`, `OrderNotOpen`, and `PaymentMethodUnavailable` if it is off.
        """
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            settings = (await uow.tenants.get(tenant_id)).payment_settings
            if method not in settings.methods:
                raise switched_off(settings)
            order.set_payment_method(method)
            await uow.commit()
        return order

    async def show(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: Effect[OrderPreview] | None = None
    ) -> OrderPreview:
        """Reprice the order, calculate its fees and record the recap shown to the customer.

        Raises:
            OrderNotFound, OrderNotOpen, OrderIncomplete: there is nothing to show.
            NotForSale: a line is no longer on sale.
            BelowMinimum: it has too few of a product.
            BadShippingRule, LocationNeeded, TooFar: the delivery fee cannot be calculated.
            DealWaiting: staff have yet to decide a deal.
            LineOpen: it is for the chat, which gives an ``effect``, and a line is open.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if effect and order.open_lines:
                raise LineOpen
            preview = await preview_order(uow, order)
            await uow.commit(journal_step_for(effect, preview))
        return preview

    async def show_or_correct(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        effect: Effect[OrderPreview],
        chosen: PaymentMethod | None = None,
    ) -> OrderPreview:
        """Do as `show`, and make a correction that needs no yes. Raises as `show` and `confirm`.

        ``chosen`` is the way to pay that the customer has just named.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if order.open_lines:
                raise LineOpen
            preview = await preview_order(uow, order)
            corrected = await basket_corrections.correct_unasked(uow, preview.order, chosen=chosen)
            preview = replace(preview, corrected=corrected)
            await uow.commit(journal_step_for(effect, preview))
        return preview

    async def renew_recap(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        agreed: RecapContent,
        *,
        effect: Effect[OrderPreview],
    ) -> Recap | None:
        """Do as `show`, and return the new recap if a yes to ``agreed`` holds for it.

        The effect is committed only if it does not, because the customer must then be asked.
        """
        async with self.uow(tenant_id, effect) as uow:
            preview = await preview_order(uow, await uow.orders.get(order_id))
            holds = agreed.covers(recap_content(preview.order)) and not preview.is_method_refused
            await uow.commit(None if holds else journal_step_for(effect, preview))
        return preview.recap if holds else None

    async def confirm(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        agreed: Recap,
        *,
        in_chat: bool = False,
        asked_in: ReplyId | None = None,
        note: str = "",
        effect: Effect[Order] | None = None,
        scheduled_for: datetime | None = None,
        notify: bool | None = None,
        actor: str = PLATFORM,
    ) -> Order:
        """Confirm the order with the recap ``agreed``: reserve stock and assign the order number.

        ``in_chat`` marks a confirmation given in the chat. ``asked_in`` names the reply that the
        customer answered, if the recap was rebuilt since. ``note`` is what they added to their yes,
        and ``scheduled_for`` the time that it names.

        The basket of a change returns the order that it corrected. Outside the chat, ``actor``
        makes that correction, and ``notify`` says whether the customer is told of it.

        Raises:
            OrderNotFound, IllegalOrderTransition: there is nothing to confirm.
            RecapOutdated: the order or its prices changed since the recap, or the recap expired.
            NotForSale: a line is no longer on sale.
            BelowMinimum: it has too few of a product.
            OutOfStock: a line has insufficient stock.
            VoucherRefused: its voucher has ended or been used up since the recap.
            TooManyUnpaidOrders: the customer must first pay their other orders.
            OrderNotChangeable: the order that it changes has moved on or was cancelled since.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            original = await basket_corrections.find_corrected(uow, order)
            if original is not None:
                await basket_corrections.require_current(uow, order, original)
            elif order.is_open:  # a price change invalidates the recap
                await items.reprice(uow, order, at=at)
                await require_current_terms(uow, order, at=at)
                await require_current_delivery(uow, order, at=at)
            if order.is_open and order.is_test:  # they may have written to a real number since
                is_still_test = await uow.conversations.is_test_customer(order.customer_id)
                if not is_still_test:
                    order.become_real()
            if asked_in is not None:
                order.record_recap_reply(asked_in, agreed)
            tells = not (in_chat or order.is_quiet_change) and (original or order).notifies(notify)
            if original is not None:
                order.take_yes(
                    agreed, at=at, in_chat=in_chat, note=note, scheduled_for=scheduled_for
                )
                if in_chat:
                    is_made = await basket_corrections.correct_or_wait(uow, order, original)
                    order = original if is_made else order
                else:
                    await basket_corrections.correct(
                        uow, order, original, notify=tells, actor=actor
                    )
                    order = original
                await uow.commit(journal_step_for(effect, order))
                return order
            await confirm_order(
                uow,
                order,
                agreed,
                at=at,
                in_chat=in_chat,
                note=note,
                scheduled_for=scheduled_for,
            )
            if order.replaces and tells:
                await basket_corrections.tell_of_new_order(uow, order)
            if effect is not None:
                await uow.tx.enqueue(follow_up_task(effect.key.conversation_id))
            await uow.commit(journal_step_for(effect, order))
        return order

    async def cancel(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        reason: str = "",
        expected_version: int | None = None,
        effect: Effect[Order] | None = None,
        check: Callable[[Order], None] | None = None,
        notify: bool | None = None,
        keep_deposit: bool = False,
    ) -> Order:
        """Cancel the order and release its stock.

        If a payment is open, the cancellation request is committed and the provider is checked
        first. If the provider does not respond, the order is returned still confirmed, with
        ``called_off`` set, and `ReservationExpiry` keeps checking. An order that had nothing to pay
        counts as paid, so it ends as refunded.

        ``check`` gets the order under its lock, and raises to refuse the cancellation. With
        ``notify``, the customer is told once it is cancelled, unless they cancelled it themselves.
        What the order has received becomes unapplied, unless ``keep_deposit`` is set.

        Raises:
            OrderNotFound, VersionConflict, BadText: nothing is changed.
            IllegalOrderTransition: the order is paid or finished.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            notify = order.notifies(notify) and actor != CUSTOMER
            expect_version(order.version, expected_version)
            if check is not None:
                check(order)
            if order.is_open:
                await uow.unmatched_proofs.leave_basket(order)
            at = await uow.now()
            await note_cancellation(uow, order)
            if order.is_free_and_in_shop:
                await uow.stock.put_back(order)
                order.refund(at=at)
                if notify:
                    await notify_cancelled(uow, order)
                await uow.commit(journal_step_for(effect, order))
                return order
            request = CancellationRequest(
                actor=actor, reason=reason, at=at, notify=notify, keep_deposit=keep_deposit
            )
            if actor != CUSTOMER and await has_come_back(uow, order):
                await take_back_order(uow, order, request)
                await uow.commit(journal_step_for(effect, order))
                return order
            payment = await open_payment(uow, order)
            if payment is None:
                await cancel_order(uow, order, request, at=at)
                await uow.commit(journal_step_for(effect, order))
                return order
            order.request_cancellation(
                actor=actor, reason=reason, at=at, notify=notify, keep_deposit=keep_deposit
            )
            await uow.tx.enqueue(expiry_task(order))
            await uow.commit()
        key = effect.key if effect else None
        is_answered = await self.checks.is_answered(tenant_id, payment.id, effect=key)
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if is_answered and order.called_off and order.status is not OrderStatus.CANCELLED:
                request = replace(order.called_off, notify=notify, keep_deposit=keep_deposit)
                await cancel_order(uow, order, request, at=await uow.now())
            await uow.commit(journal_step_for(effect, order))
        return order

    async def set_silent(self, tenant_id: TenantId, order_id: OrderId, is_silent: bool) -> Order:
        """Stop or start the order's messages. Earlier ones stay unsent. Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.set_silent(is_silent)
            await process_rest(uow, order, at=await uow.now())
            await uow.commit()
        return order

    async def prepare(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Mark the order as being packed. Raises `OrderNotFound`, `IllegalOrderTransition`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            async with noting(uow, order, PackingStarted):
                order.prepare(at=await uow.now())
            await uow.commit()
        return order

    async def ship(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        tracking: str = "",
        postage: Postage | None = None,
    ) -> Order:
        """Mark the order shipped. `application/event_handlers.py` has what follows `OrderShipped`.

        Raises `OrderNotFound`, and as `ship_order` and `book_postage` do.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            async with noting(uow, order, GoodsShipped):
                await ship_order(uow, order, tracking=tracking, at=at)
            await book_postage(uow, order, postage)
            await process_rest(uow, order, at=at)
            await uow.commit()
        return order

    async def deliver(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Mark the order delivered. Raises `OrderNotFound`, `IllegalOrderTransition`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            async with noting(uow, order, GoodsDelivered):
                await deliver_order(uow, order, at=await uow.now())
            await uow.commit()
        return order

    async def _get_or_create_draft(
        self, uow: UnitOfWork, tenant_id: TenantId, customer_id: CustomerId
    ) -> Order:
        require_real_customer(customer_id)
        tenant = await uow.tenants.get(tenant_id)
        await uow.customers.get(customer_id)
        order = await find_basket(uow, customer_id)
        if order is None:
            order = Order.start(
                tenant_id=tenant_id,
                customer_id=customer_id,
                currency=tenant.currency,
                at=await uow.now(),
                is_test=await uow.conversations.is_test_customer(customer_id),
            )
            uow.orders.add(order)
        return order


async def preview_order(uow: UnitOfWork, order: Order) -> OrderPreview:
    """Do as `OrderService.show`, in the caller's transaction."""
    at = await uow.now()
    wanted = order.payment_method
    changes: tuple[PriceChange, ...] = ()
    if original := await basket_corrections.find_corrected(uow, order):
        await basket_corrections.price(uow, order, original)
        recap = order.mark_shown(at=at)
    else:
        changes = await items.reprice(uow, order, at=at)
        recap = await show_order(uow, order, at=at)
    payment = await payment_offer(uow, order, wanted)
    return OrderPreview(order=order, recap=recap, repriced=changes, payment=payment)
