"""Orders that staff make for a customer."""

import random
from dataclasses import dataclass, field, replace
from datetime import datetime

from commerce_agent.application.services.orders import basket_corrections
from commerce_agent.application.services.orders.checkout import check_out
from commerce_agent.application.services.orders.counter_sales import (
    add_walk_in_customer,
    tab_method,
)
from commerce_agent.application.services.orders.items import add_to, reprice
from commerce_agent.application.services.orders.new_order import Checkout, NewOrder
from commerce_agent.application.services.orders.recaps import show_counter_sale, show_order
from commerce_agent.application.services.orders.recorded_sales import (
    find_agreed_basket,
    keep_earlier_prices,
    show_recorded_sale,
)
from commerce_agent.application.services.orders.shortages import Shortage, find_shortages
from commerce_agent.application.services.orders.staff_changes import correct_original, link_original
from commerce_agent.application.services.orders.transitions import confirm_order
from commerce_agent.application.services.payments.methods import require_method
from commerce_agent.application.services.pricing.order_terms import products_in, terms_of
from commerce_agent.application.services.vouchers import apply_voucher
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_QUANTITY
from commerce_agent.domain.entities.orders.errors import BadOrder, RecapOutdated
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.services.catalogue.price_sheets import agreed_on, with_agreed
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.orders.agreed_prices import agree_prices
from commerce_agent.domain.services.orders.changes import (
    is_outdated,
)
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.staff_adjustments import give_discount, set_shipping_fee
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.delivery import PICK_UP, DeliveryMethod
from commerce_agent.domain.value_objects.deposits import BadDeposit
from commerce_agent.domain.value_objects.ids import WALK_IN, OrderId
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.ids import ConversationId, TenantId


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
                await correct_original(
                    uow, original, order, new, basket_id, actor=actor, notify=notify, rng=self.rng
                )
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
            await check_out(uow, order, new, basket_id, actor=actor, at=at, rng=self.rng)
            if new.replaces and notify:
                await basket_corrections.tell_of_new_order(uow, order)
            await uow.commit()
        return order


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
    original = await link_original(uow, order, new)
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
        await basket_corrections.price(uow, order, original, warnings=warnings)
    else:
        await _show(uow, order, new, at=at, warnings=warnings)

    deposit = order.adjustments.deposit if new.deposit else None
    if deposit and (deposit.amount or 0) > order.total.amount:
        raise BadDeposit("The deposit cannot be more than the order's total.", field="deposit")
    if new.payment_method is not None and order.takes_charges:
        await require_method(uow, order, new.payment_method)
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
