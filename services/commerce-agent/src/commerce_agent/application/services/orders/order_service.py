"""Keeping orders: the basket, its confirmation, and what becomes of it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.shop_agent import Effect, EffectKey, journal_step_for
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks.orders import expiry_task, follow_up_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import CancellationRequest, NotForSale, Order, PriceChange
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    OrderId,
    ProductId,
    ReplyId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.recap import Recap
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

CUSTOMER: Final = "customer"
"""Who calls an order off in the chat."""


class TooManyUnpaidOrders(Conflict):
    """This customer has as many unpaid orders as the shop allows: ``data['most']``."""

    code = "too_many_holds"
    message = "This customer has as many unpaid orders as the shop allows: ``data['most']``."


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderPreview:
    """An order as its customer is about to be shown it, and whose prices changed since it was put
    together: those are told before anybody is asked to agree."""

    order: Order
    recap: Recap
    repriced: tuple[PriceChange, ...] = field(default=())


@dataclass(frozen=True, slots=True)
class OrderService:
    """What staff, and the agent's tools, do with orders. Each verb is one transaction, and its
    moment is the database's: holds are counted by one clock.

    Tools give an ``effect``: then a verb happens once, commits what the tool tells of it, and
    raises `Fenced` or `Happened` instead of touching anything.
    """

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.orders.get(order_id)

    async def open_draft(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        effect: Effect[Order] | None = None,
    ) -> Order:
        """The customer's basket: the one that is open, else a new one.

        Raises:
            CustomerNotFound: there is nobody to open one for.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await self._draft(uow, tenant_id, customer_id)
            await uow.commit(journal_step_for(effect, order))
        return order

    async def put_in_basket(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        product_id: ProductId,
        variant_id: VariantId,
        quantity: int,
        effect: Effect[Order] | None = None,
    ) -> Order:
        """`open_draft` and `add_item` in one. Raises as they do."""
        async with self.uow(tenant_id, effect) as uow:
            order = await self._draft(uow, tenant_id, customer_id)
            await self._add(uow, order, product_id, variant_id, quantity)
            await uow.commit(journal_step_for(effect, order))
        return order

    async def add_item(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        product_id: ProductId,
        variant_id: VariantId,
        quantity: int,
    ) -> Order:
        """Put so many more into the basket, at today's price.

        Raises:
            OrderNotFound, ProductNotFound, VariantNotFound: there is none.
            OrderNotOpen, NotForSale, BadQuantity, BadOrder, CurrencyMismatch: as `Order.add`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            await self._add(uow, order, product_id, variant_id, quantity)
            await uow.commit()
        return order

    async def exchange(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        variant_id: VariantId,
        *,
        product_id: ProductId,
        by: VariantId,
        quantity: int,
        effect: Effect[Order] | None = None,
    ) -> Order:
        """Put so many of another thing in a line's place. Raises as `set_quantity`, `add_item`."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            order.remove(variant_id, at=await uow.now())
            await self._add(uow, order, product_id, by, quantity)
            await uow.commit(journal_step_for(effect, order))
        return order

    async def set_quantity(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        variant_id: VariantId,
        quantity: int,
        *,
        effect: Effect[Order] | None = None,
    ) -> Order:
        """Have exactly so many; none takes the line out.

        Raises:
            OrderNotFound, LineNotFound: there is none.
            OrderNotOpen, BadQuantity: as `Order.set_quantity`.
        """
        async with self.uow(tenant_id, effect) as uow:
            tenant = await uow.tenants.get(tenant_id)
            order = await uow.orders.get(order_id)
            if quantity == 0:
                order.remove(variant_id, at=await uow.now())
            else:
                most = tenant.selling.most_per_line
                order.set_quantity(variant_id, quantity, most=most, at=await uow.now())
            await uow.commit(journal_step_for(effect, order))
        return order

    async def deliver_by(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        delivery: Delivery | None,
        *,
        note: str | None = None,
        fence: EffectKey | None = None,
    ) -> Order:
        """Say how it reaches the customer, and what the shop should know; ``None`` leaves it.

        Said twice it is the same, so a tool gives only a ``fence``: who may still act.

        Raises:
            OrderNotFound, OrderNotOpen, BadText: as they say.
        """
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            if delivery is not None:
                order.deliver_by(delivery)
            if note is not None:
                order.remark(note)
            await uow.commit()
        return order

    async def show(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: Effect[OrderPreview] | None = None
    ) -> OrderPreview:
        """Take over today's prices, work out the fees, and fix what the customer is shown.

        Raises:
            OrderNotFound, OrderNotOpen, OrderIncomplete: there is nothing to show.
            NotForSale: a line is not on sale any more.
            BadShippingRule, LocationNeeded, TooFar: it cannot go there.
        """
        async with self.uow(tenant_id, effect) as uow:
            tenant = await uow.tenants.get(tenant_id)
            order = await uow.orders.get(order_id)
            at = await uow.now()
            changes = order.reprice(await _prices(uow, order), at=at)
            recap = order.show(tenant.selling.shipping, at=at)
            shown = OrderPreview(order=order, recap=recap, repriced=changes)
            await uow.commit(journal_step_for(effect, shown))
        return shown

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
    ) -> Order:
        """The customer agreed to this, perhaps ``in_chat``: hold the stock and give the order its
        number.

        ``asked_in`` names the reply that the customer answered, if the recap was made again since.
        ``note`` is what they added to their yes.

        Raises:
            OrderNotFound, IllegalOrderTransition: there is nothing to confirm.
            RecapOutdated: it is not what was shown, its prices have changed, or too long ago.
            NotForSale: a line is not on sale any more.
            OutOfStock: there are not enough of one.
            TooManyUnpaidOrders: the customer should first pay what they have ordered.
        """
        async with self.uow(tenant_id, effect) as uow:
            tenant = await uow.tenants.get(tenant_id)
            order = await uow.orders.get(order_id)
            at = await uow.now()
            if order.is_open:  # what costs more by now is not what was agreed to
                order.reprice(await _prices(uow, order), at=at)
            if await uow.orders.count_holds(order.customer_id) >= tenant.selling.most_holds:
                raise TooManyUnpaidOrders(most=tenant.selling.most_holds)
            sequence = await uow.orders.next_number(tenant.month(at))
            number = tenant.order_number(sequence, at=at)
            if asked_in is not None:
                order.ask_in(asked_in, agreed)
            order.confirm(
                agreed, number=number, hold=tenant.selling.hold, at=at, in_chat=in_chat, note=note
            )
            await uow.stock.reserve(order)
            await uow.tx.enqueue(expiry_task(order))
            if effect is not None:
                await uow.tx.enqueue(follow_up_task(effect.key.conversation_id))
            remind_at = tenant.selling.reminder_at(at + tenant.selling.hold)
            if remind_at is not None:
                await uow.tx.enqueue(
                    notification_task(NotificationKind.REMINDER, order.id, at=remind_at)
                )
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
    ) -> Order:
        """Call it off; what it held is free again.

        While somebody may be paying, the wish is committed and their provider is asked first. If
        that does not answer, the order comes back confirmed and ``called_off``, and
        `ReservationExpiry`
        goes on asking.

        Raises:
            OrderNotFound, VersionConflict, BadText: as they say.
            IllegalOrderTransition: it is paid or over.
        """
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            expect_version(order.version, expected_version)
            at = await uow.now()
            payment = await open_payment(uow, order)
            if payment is None:
                await cancel_order(
                    uow, order, CancellationRequest(actor=actor, reason=reason, at=at), at=at
                )
                await uow.commit(journal_step_for(effect, order))
                return order
            order.call_off(actor=actor, reason=reason, at=at)
            await uow.tx.enqueue(expiry_task(order))
            await uow.commit()
        key = effect.key if effect else None
        is_answered = await self.checks.is_answered(tenant_id, payment.id, effect=key)
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if is_answered and order.called_off and order.status is not OrderStatus.CANCELLED:
                await cancel_order(uow, order, order.called_off, at=await uow.now())
            await uow.commit(journal_step_for(effect, order))
        return order

    async def prepare(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """The shop packs it. Raises `OrderNotFound`, `IllegalOrderTransition`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.prepare(at=await uow.now())
            await uow.commit()
        return order

    async def ship(self, tenant_id: TenantId, order_id: OrderId, *, tracking: str = "") -> Order:
        """It is on its way. Raises `OrderNotFound`, `IllegalOrderTransition`, `BadText`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.ship(tracking=tracking, at=await uow.now())
            await uow.commit()
        return order

    async def deliver(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """It has arrived. Raises `OrderNotFound`, `IllegalOrderTransition`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.deliver(at=await uow.now())
            await uow.commit()
        return order

    async def _add(
        self,
        uow: UnitOfWork,
        order: Order,
        product_id: ProductId,
        variant_id: VariantId,
        quantity: int,
    ) -> None:
        tenant = await uow.tenants.get(order.tenant_id)
        product = await uow.products.get(product_id)
        most = tenant.selling.most_per_line
        order.add(product, variant_id, quantity, most=most, at=await uow.now())

    async def _draft(self, uow: UnitOfWork, tenant_id: TenantId, customer_id: CustomerId) -> Order:
        tenant = await uow.tenants.get(tenant_id)
        await uow.customers.get(customer_id)
        order = await uow.orders.find_draft(customer_id)
        if order is None:
            order = Order.start(
                tenant_id=tenant_id,
                customer_id=customer_id,
                currency=tenant.currency,
                at=await uow.now(),
            )
            uow.orders.add(order)
        return order


async def open_payment(uow: UnitOfWork, order: Order) -> Payment | None:
    """The attempt by which somebody may be paying right now."""
    attempts = await uow.payments.of_order(order.id)
    return next((each for each in attempts if each.status.is_open), None)


async def cancel_order(
    uow: UnitOfWork, order: Order, wish: CancellationRequest, *, at: datetime
) -> None:
    """Do as was wished, and free what the order held. Raises `IllegalOrderTransition`, `BadText`.

    Nobody may be paying, or their provider was asked: money that comes later goes back.
    """
    held = order.status.holds_stock
    order.cancel(actor=wish.actor, reason=wish.reason, at=at)
    if held:
        await uow.stock.release(order)


async def _prices(uow: UnitOfWork, order: Order) -> Mapping[VariantId, Money]:
    """What the shop asks today for each line. Raises `NotForSale`."""
    asked = {}
    for line in order.lines:
        product = await uow.products.get(line.product_id)
        variant = product.variant(line.variant_id)
        if not (product.active and variant.active):
            raise NotForSale(f"{line.name} is not on sale any more", sku=line.sku)
        asked[variant.id] = variant.price
    return asked
