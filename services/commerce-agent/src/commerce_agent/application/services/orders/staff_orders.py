"""Orders that staff make for a customer."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto

from commerce_agent.application.services.orders import customer_corrections
from commerce_agent.application.services.orders.changes import require_open_to_change
from commerce_agent.application.services.orders.counter_sales import (
    add_walk_in_customer,
    deliver_in_person,
    pay_at_counter,
    tab_method,
)
from commerce_agent.application.services.orders.items import OrderItem, add_to, reprice
from commerce_agent.application.services.orders.recaps import show_counter_sale, show_order
from commerce_agent.application.services.orders.recorded_sales import (
    RecordedSale,
    find_agreed_basket,
    keep_earlier_prices,
    show_recorded_sale,
)
from commerce_agent.application.services.orders.shortages import Shortage, find_shortages
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import confirm_order
from commerce_agent.application.services.payments.applications import complete_sale
from commerce_agent.application.services.payments.held_money import use_held_money
from commerce_agent.application.services.payments.methods import require_method
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.services.pricing.order_terms import products_in, terms_of
from commerce_agent.application.services.vouchers import apply_voucher
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import GoodsDelivered, PaydaySet
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_QUANTITY
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import BadOrder, OrderNotFound, RecapOutdated
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.catalogue.price_sheets import agreed_on, with_agreed
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.agreed_prices import agree_prices
from commerce_agent.domain.services.orders.changes import (
    is_abandoned,
    is_outdated,
    link_change,
)
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.staff_adjustments import give_discount, set_shipping_fee
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.deposits import BadDeposit, DepositRule
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import StaffDiscount, StaffShippingFee
from shared.kernel.ids import ConversationId, TenantId


class Checkout(Enum):
    """The steps that follow an order's confirmation in the same transaction."""

    LATER = auto()
    """It waits for its payment."""
    COUNTER = auto()
    """It is paid and handed over."""
    TAB = auto()
    """It is handed over, and paid later."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewOrder:
    """An order as staff entered it for a customer."""

    customer_id: CustomerId
    items: Sequence[OrderItem]
    delivery: Delivery
    note: str = ""
    replaces: OrderId | None = None
    """The unpaid order that this one corrects in place, unless it has expired."""
    expected_version: int | None = None
    """The version of that order which staff saw."""
    from_basket: bool = False
    """Start with the voucher, discount and shipping fee of the customer's basket."""
    voucher_code: str | None = None
    """Empty for no voucher; ``None`` keeps that of the basket or the changed order."""
    discount: StaffDiscount | None = None
    shipping_fee: StaffShippingFee | None = None
    payment_method: PaymentMethod | None = None
    """Without one, the order has no payment fee and must be paid before it is prepared."""
    deposit: DepositRule | None = None
    """In place of the shop's and the products' rules. 100 percent asks for the total."""
    at_counter: bool = False
    """The customer, who may be `WALK_IN`, takes the goods now, and pays unless ``on_credit``."""
    paid_into: str | None = None
    """The bank account of a transfer at the counter."""
    recorded: RecordedSale | None = None
    is_silent: bool | None = None
    """For a new order. With ``None``, it is silent only if the order that it changes was."""
    on_credit: bool = False
    """The goods may leave before they are paid."""
    pay_by: datetime | None = None
    is_handed_over: bool = False
    """The customer has the goods, and owes the total until a payment is recorded."""
    corrects_stock: bool = False
    """Staff were warned of a `Shortage`, and have the goods. A count that is too low is raised."""
    uses_held: bool = False
    """The money that the shop holds for the customer pays her debts, and then this order."""

    @property
    def checkout(self) -> Checkout:
        if not self.at_counter:
            return Checkout.LATER
        return Checkout.TAB if self.on_credit else Checkout.COUNTER

    @property
    def kind(self) -> SaleKind:
        """The kind whose terms price it."""
        return SaleKind.RECORDED if self.recorded else SaleKind.STAFF

    @property
    def leaves_now(self) -> bool:
        """True if the order is delivered as it is placed."""
        return self.is_handed_over or self.checkout is Checkout.COUNTER

    def on_tab(self) -> NewOrder:
        """Return it as a sale at the counter, which the customer pays later in any way."""
        return replace(
            self,
            at_counter=True,
            on_credit=True,
            is_handed_over=True,
            is_silent=True,
            payment_method=None,
        )


@dataclass(frozen=True, slots=True)
class StaffOrderService:
    """Places an order in one step, under the same prices, fees and limits as in the chat.

    With ``warnings``, lead times and the delivery area are added to them and stop nothing.
    """

    uow: UnitOfWorkFactory
    rng: random.Random = field(default_factory=random.Random)

    async def starts_silent(self, tenant_id: TenantId, conversation_id: ConversationId) -> bool:
        """Check whether the AI only assists in a chat, so that staff write all messages."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            channel = await uow.channels.get(conversation.channel_id)
            customer = await uow.customers.get(conversation.customer_id)
        return conversation.is_assisted or chat_mode(channel, customer) is AiMode.ASSIST

    async def quote(
        self, tenant_id: TenantId, new: NewOrder, *, warnings: Warnings | None = None
    ) -> Order:
        """Return the order that `place` would make, with its fees. Nothing is stored.

        Raises:
            CustomerNotFound, ProductNotFound, VariantNotFound: it does not exist.
            NotForSale, BadQuantity, BadOrder, BadText, OrderIncomplete: the order is not valid.
            BadShippingRule, LocationNeeded, TooFar: it cannot be delivered there.
            VoucherNotFound, VoucherRefused, DiscountTooLarge, NotShipped: an adjustment is refused.
            DealWaiting: the basket's deal is undecided, and staff have not priced all its parts.
            VersionConflict: the order to change is no longer at ``expected_version``.
        """
        async with self.uow(tenant_id) as uow:
            basket = await uow.orders.find_draft(new.customer_id) if new.from_basket else None
            basket = _replaced_basket(basket, new)
            _require_no_waiting_deal(basket, new)
            order = await _start(uow, new, order_id=None, at=await uow.now())
            original = await _fill(uow, order, new, basket, warnings)
        return replace(order, paid=original.paid) if original else order

    async def shortages(self, tenant_id: TenantId, quoted: Order) -> list[Shortage]:
        """List the goods for which `place` needs ``corrects_stock``."""
        async with self.uow(tenant_id) as uow:
            original = await uow.orders.get(quoted.replaces) if quoted.replaces else None
            return await find_shortages(uow, quoted, had=original)

    async def place(
        self,
        tenant_id: TenantId,
        new: NewOrder,
        *,
        actor: str,
        order_id: OrderId | None = None,
        expected_total: int | None = None,
        notify: bool = True,
        warnings: Warnings | None = None,
    ) -> Order:
        """Confirm a new order, or correct the one that it changes. The customer's basket ends.

        A sale at the counter or a recorded one leaves a basket that is another purchase.
        With ``order_id``, a repeated call returns the order that the first one placed. A
        repeated change is refused by its ``expected_version``. With ``notify``, the customer is
        told of a change.

        Raises:
            RecapOutdated: the total is not ``expected_total``, because a price or fee changed.
            OutOfStock, TooManyUnpaidOrders, and as `quote`: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            draft = await uow.orders.find_draft(new.customer_id)  # serializes repeated calls
            if order_id is not None and (placed := await uow.orders.find(order_id)):
                return placed
            basket = _replaced_basket(draft, new)
            _require_no_waiting_deal(basket, new)
            at = await uow.now()
            if basket is not None:
                basket.cancel(actor=actor, reason="Replaced by an order that staff made", at=at)
                await uow.flush()
            order = await _start(uow, new, order_id=order_id, at=at)
            if draft is not None and basket is None:
                order.place_beside_basket()
            if order.is_beside_basket:
                await add_walk_in_customer(uow)
            original = await _fill(uow, order, new, basket if new.from_basket else None, warnings)
            if expected_total not in (None, order.total.amount):
                raise RecapOutdated("A price or fee has changed. Check the new total.")
            basket_id = basket.id if basket else None
            notify = notify and not new.is_silent
            if original is not None:
                await _correct(uow, original, order, new, basket_id, actor=actor, notify=notify)
                await uow.commit()
                return original

            uow.orders.add(order)
            await uow.flush()  # its stock movements refer to its row
            await confirm_order(
                uow,
                order,
                order.recap,
                at=at,
                basket_id=basket_id,
                placed_at=order.created_at,
                corrects_stock=new.corrects_stock,
            )
            await self._check_out(uow, order, new, basket_id, actor=actor, at=at)
            if new.replaces and notify:
                await customer_corrections.tell_of_new_order(uow, order)
            await uow.commit()
        return order

    async def _check_out(
        self,
        uow: UnitOfWork,
        order: Order,
        new: NewOrder,
        basket_id: OrderId | None,
        *,
        actor: str,
        at: datetime,
    ) -> None:
        """Take a confirmed order's money or set its time to pay, and hand over what leaves now."""
        if new.uses_held and new.checkout is Checkout.COUNTER:
            await use_held_money(uow, order.customer_id, actor=actor, sale=order)
        match new.checkout:
            case Checkout.COUNTER:
                if order.needs_proof and (basket_id or new.recorded):  # its payment approves them
                    await take_waiting_proofs(uow, order, basket_id=basket_id or order.id, at=at)
                await pay_at_counter(
                    uow, order, paid_into=new.paid_into, actor=actor, at=at, rng=self.rng
                )
            case Checkout.TAB if not (order.total.amount or order.status.is_paid):
                await complete_sale(uow, order, at=at)
            case _:
                await _set_time_to_pay(uow, order, new, actor=actor, at=at)
                if new.uses_held:  # after the day to pay is set, which its money would start
                    await use_held_money(uow, order.customer_id, actor=actor, sale=order)

        if new.leaves_now:
            await deliver_in_person(uow, order)


async def _correct(
    uow: UnitOfWork,
    order: Order,
    change: Order,
    new: NewOrder,
    basket_id: OrderId | None,
    *,
    actor: str,
    notify: bool,
) -> None:
    """Correct an order to a priced change, and note each further step so that it can be undone."""
    await customer_corrections.correct(
        uow, change, order, notify=notify, actor=actor, corrects_stock=new.corrects_stock
    )
    at = await uow.now()
    if basket_id is not None:
        await take_waiting_proofs(uow, order, basket_id=basket_id, at=at)
    async with noting(uow, order, PaydaySet):
        await _set_time_to_pay(uow, order, new, actor=actor, at=at)
    if new.uses_held:
        await use_held_money(uow, order.customer_id, actor=actor, sale=order)
    if new.leaves_now:
        async with noting(uow, order, GoodsDelivered):
            await deliver_in_person(uow, order, notify=notify)


async def _set_time_to_pay(
    uow: UnitOfWork, order: Order, new: NewOrder, *, actor: str, at: datetime
) -> None:
    if order.status.is_paid:
        return
    if new.on_credit or new.is_handed_over:
        term = (await uow.tenants.get(order.tenant_id)).payment_settings.deposits.term
        order.allow_collect_later(at=at, due_at=new.pay_by, term=term, actor=actor)
    elif new.pay_by is not None:
        order.keep_payment_deadline(new.pay_by)
    else:
        return
    await uow.tx.enqueue(expiry_task(order))  # it follows the due date


def _replaced_basket(basket: Order | None, new: NewOrder) -> Order | None:
    """Return the basket, unless a sale at the counter or a recorded one is another purchase."""
    if basket is None:
        return None
    sold = {item.product_id for item in new.items}
    shares_goods = any(line.product_id in sold for line in basket.lines)
    if new.recorded and not (new.from_basket or new.replaces):
        agreed_at = new.recorded.agreed_at
        is_later = agreed_at is not None and basket.created_at > agreed_at
        is_bought = basket.id == new.recorded.basket_id or (shares_goods and not is_later)
    else:
        is_bought = not new.at_counter or (new.from_basket and shares_goods)
    return basket if is_bought else None


def _require_no_waiting_deal(basket: Order | None, new: NewOrder) -> None:
    if basket is None or not new.from_basket or basket.replaces != new.replaces:
        return
    deal = basket.waiting_deal
    if deal is None:
        return
    if deal.terms.lowers_goods and new.discount is None:
        raise DealWaiting
    is_shipped = new.delivery.method is DeliveryMethod.SHIPPING
    if deal.terms.shipping_fee is not None and is_shipped and new.shipping_fee is None:
        raise DealWaiting


async def _start(
    uow: UnitOfWork, new: NewOrder, *, order_id: OrderId | None, at: datetime
) -> Order:
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    if new.checkout is not Checkout.COUNTER:
        require_real_customer(new.customer_id)
    needs_delivery = new.delivery != PICK_UP and not new.recorded
    if new.at_counter and (new.replaces or needs_delivery):
        raise BadOrder("A sale at the counter has no delivery, and replaces no order.")
    if new.customer_id != WALK_IN:  # which a shop's first quote does not find yet
        await uow.customers.get(new.customer_id)
    order = Order.start(
        tenant_id=tenant.id,
        customer_id=new.customer_id,
        currency=tenant.currency,
        at=at,
        is_test=await uow.conversations.is_test_customer(new.customer_id),
        order_id=order_id,
    )
    if new.at_counter:
        order.sell_at_counter()
    return order


async def _fill(
    uow: UnitOfWork, order: Order, new: NewOrder, basket: Order | None, warnings: Warnings | None
) -> Order | None:
    """Fill and price the draft, and return the order that it is to correct, if any."""
    at = order.created_at
    # A basket is locked before the order that it changes.
    agreed_basket = await find_agreed_basket(uow, order, new.recorded) if new.recorded else None
    original = await _link_original(uow, order, new)
    if new.is_silent is not None:
        order.set_silent(new.is_silent)
    if new.recorded:
        order.become_recorded(agreed_at=new.recorded.agreed_at or at)
    if new.leaves_now:
        order.note_goods_left(by=at if new.delivery.scheduled_for else order.created_at)
    if basket and original and is_outdated(basket, original):
        basket = None
    basket = agreed_basket or basket
    if basket is not None and basket.replaces == new.replaces:
        order.carry_delivery(basket.delivery)  # a new address then ends the fee that staff set
        order.adjust(basket.adjustments)
    await _add_items(uow, order, new, agreed_basket, warnings, at=at)
    order.set_delivery(new.delivery)
    order.set_note(new.note)
    await _adjust(uow, order, new)
    earlier_method = (agreed_basket or order).payment_method
    order.set_payment_method(await _payment_method(uow, new, earlier_method))
    if original and not new.recorded:
        await customer_corrections.price(uow, order, original, warnings=warnings)
    else:
        await _show(uow, order, new, at=at, warnings=warnings)

    deposit = order.adjustments.deposit if new.deposit else None
    if deposit and (deposit.amount or 0) > order.total.amount:
        raise BadDeposit("The deposit cannot be more than the order's total.", field="deposit")
    if new.payment_method is not None and order.takes_charges:
        await require_method(uow, order, new.payment_method)
    return original


async def _link_original(uow: UnitOfWork, order: Order, new: NewOrder) -> Order | None:
    """Make the draft a change, and return its order unless that has expired."""
    if new.replaces is None:
        return None
    original = await uow.orders.get(new.replaces)
    if original.customer_id != order.customer_id:
        raise OrderNotFound
    link_change(order, original)
    if new.recorded and is_abandoned(original):  # the sale in the chat still stands
        return None
    await require_open_to_change(uow, original)
    original.require_not_blocked(BlockableStep.CHANGE)
    expect_version(original.version, new.expected_version)
    return original


async def _show(
    uow: UnitOfWork, order: Order, new: NewOrder, *, at: datetime, warnings: Warnings | None
) -> None:
    """Price the order on staff's own terms, the counter's or the shop's."""
    if new.recorded:
        await show_recorded_sale(uow, order, new.recorded, at=at, warnings=warnings)
    elif new.at_counter:
        await show_counter_sale(uow, order, at=at)
    else:
        await show_order(uow, order, at=at, proposes_payment=False, warnings=warnings)


async def _add_items(
    uow: UnitOfWork,
    order: Order,
    new: NewOrder,
    agreed_basket: Order | None,
    warnings: Warnings | None,
    *,
    at: datetime,
) -> None:
    """Add the items at the prices agreed now or earlier, or else at today's."""
    for product_id in sorted(each.product_id for each in new.items if not each.is_custom):
        await uow.products.get(product_id)  # one lock order
    limit = None if new.kind.rules.takes_limits else MAX_QUANTITY
    named = []
    for item in new.items:
        line = await add_to(uow, order, item, limit=limit)
        named.append((line.id, item.agreed_price))
    await reprice(uow, order, at=at)
    original = await uow.orders.get(new.replaces) if new.replaces else None
    if agreed_basket is not None:
        order.price_from((*agreed_basket.terms.sheets, *order.terms.sheets))
    elif new.recorded:
        if original and (agreed := agreed_on(original.terms.sheets)):
            order.price_from(with_agreed(order.terms.sheets, agreed))
        await keep_earlier_prices(uow, order, new.recorded, original, warnings)
    elif original:
        order.price_from((await terms_of(uow, original, order.lines)).sheets)
    agree_prices(order, named, await products_in(uow, order))


async def _payment_method(
    uow: UnitOfWork, new: NewOrder, earlier: PaymentMethod | None
) -> PaymentMethod | None:
    """Return the method. A recorded sale that names none has its basket's or its original's."""
    if new.checkout is Checkout.TAB:
        return await tab_method(uow)
    if new.checkout is Checkout.COUNTER or new.kind is not SaleKind.RECORDED:
        return new.payment_method
    method = for_delivery(new.payment_method or earlier, new.delivery)
    if new.is_handed_over and method and earlier is not PaymentMethod.COD:
        return method.without_courier
    return method


async def _adjust(uow: UnitOfWork, order: Order, new: NewOrder) -> None:
    if new.voucher_code:
        await apply_voucher(uow, order, new.voucher_code, at=order.created_at)
    elif new.voucher_code is not None:
        order.adjust(replace(order.adjustments, voucher=None))
    if new.deposit:
        order.adjust(replace(order.adjustments, deposit=new.deposit))
    if new.discount:
        give_discount(order, new.discount)
    if new.shipping_fee:
        set_shipping_fee(order, new.shipping_fee)
