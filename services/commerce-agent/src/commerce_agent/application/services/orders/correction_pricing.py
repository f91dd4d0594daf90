"""Builds the corrected copy of a placed order: its lines, its time, its shipping and its bill."""

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from commerce_agent.application.services.delivery import add_shipping_terms, weigh
from commerce_agent.application.services.orders.items import corrected_lines, products_in
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.catalogue.line_prices import units_by_product
from commerce_agent.domain.services.delivery.couriers import ShippingOffer, collecting_cash
from commerce_agent.domain.services.delivery.routes import (
    OutsideDeliveryArea,
    PlaceUnclear,
    courier_destination,
    find_route,
    is_out_of_town,
    with_home_city,
)
from commerce_agent.domain.services.delivery.schedule import check_time, opening_hours
from commerce_agent.domain.services.orders.corrections import corrected_delivery
from commerce_agent.domain.services.orders.terms import ready_day
from commerce_agent.domain.services.pricing import (
    NO_TERMS,
    Bill,
    Charge,
    ChargeKind,
    PriceTerms,
    price_again,
)
from commerce_agent.domain.services.staff_adjustments import NotShipped
from commerce_agent.domain.value_objects.delivery import Delivery, ShippingQuote
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.pricing import Refunds, StaffShippingFee
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingChoice:
    """A decision of staff about the shipping fee. The first that is set counts."""

    fee: StaffShippingFee | None = None
    keeps_fee: bool = False
    service: str = ""
    """A courier's service, such as ``jne:reg``."""


NO_CHOICE: Final = ShippingChoice()


async def corrected_order(
    uow: UnitOfWork,
    order: Order,
    request: CorrectionRequest,
    choice: ShippingChoice,
    quote: ShippingQuote | None,
    *,
    at: datetime,
) -> Order:
    """Return a copy of the order with the request applied and priced.

    Raises:
        ShippingQuoteNeeded: it needs a new ``quote``, for the parcel of `unpriced_parcel`.
        NotShipped: a fee is set for a pick-up.
        And as `corrected_delivery`, `corrected_lines` and `add_shipping_terms` do.
    """
    tenant, after = await uow.tenants.get(order.tenant_id), await _unpriced(uow, order, request)
    await _schedule(uow, tenant, order, after, at)
    shipping = await _shipping(uow, tenant, order, after, choice, quote, at)
    step = tenant.payment_settings.cash_rounding if order.is_paid_at_hand_over else 0
    agreed = Bill(subtotal=order.subtotal, charges=order.charges, included=order.included_charges)
    terms = PriceTerms(tax=tenant.tax, round_to=step)
    bill = price_again(agreed, after.lines, shipping, after.adjustments, terms)
    after.charges, after.included_charges = bill.charges, bill.included
    return after


async def unpriced_parcel(uow: UnitOfWork, order: Order, request: CorrectionRequest) -> Order:
    """Return the basket for which couriers are asked."""
    return _as_basket(await _unpriced(uow, order, request))


def quote_from(
    offer: ShippingOffer, order: Order, choice: ShippingChoice
) -> tuple[ShippingOffer, ShippingQuote]:
    """Take the chosen service, else the order's, else the cheapest. Raises `ServiceUnclear`."""
    if order.awaits_cash:
        offer = replace(offer, rates=tuple(collecting_cash(offer.rates)))
    codes, had = [each.code for each in offer.rates], order.delivery and order.delivery.quote
    return offer, offer.choose(
        choice.service or (had.code if had and had.code in codes else codes[0])
    )


async def _unpriced(uow: UnitOfWork, order: Order, request: CorrectionRequest) -> Order:
    tenant, delivery = await uow.tenants.get(order.tenant_id), corrected_delivery(order, request)
    old = order.delivery.address if order.delivery else ""
    if delivery.address != old and (delivery.location or not is_out_of_town(old, tenant.delivery)):
        address = with_home_city(delivery, tenant.delivery, tenant.selling.shipping).address
        delivery = corrected_delivery(order, replace(request, address=address))
    after = replace(
        order, delivery=delivery, lines=await corrected_lines(uow, order, request.items)
    )
    after.refunds = order.refunds.moved(order.lines, after.lines)
    if request.note is not None:
        after.note = optional_line(request.note, field="note", longest=limits.ORDER_NOTE)
    return after


async def _schedule(
    uow: UnitOfWork, tenant: Tenant, order: Order, after: Order, at: datetime
) -> None:
    """Give added pre-orders their lead time, and check a time that is new or is now too early."""
    assert order.delivery is not None
    assert after.delivery is not None
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    if after.lines != order.lines:
        products = await products_in(uow, after)
        had, has = units_by_product(order.lines), units_by_product(after.lines)
        added = tuple(each for each in after.lines if has[each.product_id] > had[each.product_id])
        agreed_day = order.ready if any(each.lead_days for each in products.values()) else None
        days = filter(
            None, (agreed_day, ready_day(replace(after, lines=added), products, hours, at=at))
        )
        after.ready = max(days, key=lambda each: each.day, default=None)
    time, is_later = after.delivery.scheduled_for, after.ready not in (None, order.ready)
    if time is not None and (time != order.delivery.scheduled_for or is_later):
        check_time(time, hours, tenant.delivery.lead_time, at, after.ready)
        after.delivery = replace(after.delivery, scheduled_for=time.astimezone(hours.zone))


async def _shipping(
    uow: UnitOfWork,
    tenant: Tenant,
    order: Order,
    after: Order,
    choice: ShippingChoice,
    quote: ShippingQuote | None,
    at: datetime,
) -> Charge:
    """Return the shipping charge, and give ``after`` the quote and staff's fee that go with it."""
    assert after.delivery is not None
    charge, had = _shipping_of(order.charges, order.currency), after.delivery.quote
    if order.is_pick_up:
        if choice.fee or choice.service:
            raise NotShipped
        return charge
    basket, is_decided = _as_basket(after), choice.fee or choice.keeps_fee
    grams, is_other_service = (
        await weigh(uow, basket.lines),
        choice.service not in ("", had and had.code),
    )
    if not is_decided and (is_other_service or await _needs_new_fee(uow, tenant, order, after)):
        assert basket.delivery is not None
        basket.delivery = replace(basket.delivery, quote=quote)
        terms = await add_shipping_terms(uow, basket, NO_TERMS, at=at)
        after.delivery = replace(after.delivery, quote=basket.delivery.quote)
        after.adjustments = basket.adjustments
        return _shipping_of(basket.bill(tenant.selling.shipping, terms).charges, order.currency)
    if choice.fee:
        after.adjustments = replace(after.adjustments, shipping_fee=choice.fee)
        charge = replace(charge, amount=Money(choice.fee.amount, order.currency))
    if had is not None:  # it still names the service to book
        fee = choice.fee.amount if choice.fee else had.fee
        grams = had.grams if after.lines == order.lines else grams
        had = replace(had, address=after.delivery.address, grams=grams, fee=fee)
        after.delivery = replace(after.delivery, quote=had)
    return charge


async def _needs_new_fee(uow: UnitOfWork, tenant: Tenant, order: Order, after: Order) -> bool:
    """Check whether the parcel's place or weight has another price. Sizes weigh the same here."""
    old, new = order.delivery, after.delivery
    assert old is not None
    assert new is not None
    grams = new_grams = await weigh(uow, order.refunds.remaining(order.lines))
    is_reweighed = units_by_product(after.lines) != units_by_product(order.lines)
    if is_reweighed and order.adjustments.shipping_fee is None:
        new_grams = await weigh(uow, after.refunds.remaining(after.lines))
    if (old.address, old.location, grams) == (new.address, new.location, new_grams):
        return False
    basis = _fee_basis(tenant, new, new_grams)
    return basis is None or basis != _fee_basis(tenant, old, grams)


def _fee_basis(tenant: Tenant, delivery: Delivery, grams: int) -> tuple[object, ...] | None:
    """Return all that a parcel's fee depends on; ``None`` if the shop's rules give it none."""
    basic = tenant.selling.shipping
    try:
        route = find_route(delivery.address, tenant.delivery, basic)
        if route.by_courier:
            return courier_destination(delivery.address), -(-grams // 1000)
    except (PlaceUnclear, OutsideDeliveryArea):
        return None
    if route.zone is not None:
        return route.zone, route.zone.fee_for(grams)
    return (delivery.location,) if basic.tiers else ()


def _as_basket(order: Order) -> Order:
    """Copy what is left to send into a draft, which the shop's shipping rules can price."""
    assert order.delivery is not None
    return replace(
        order,
        status=OrderStatus.DRAFT,
        lines=order.refunds.remaining(order.lines),
        refunds=Refunds(),
        delivery=replace(order.delivery, scheduled_for=None),
        adjustments=replace(order.adjustments, shipping_fee=None),
    )


def _shipping_of(charges: tuple[Charge, ...], currency: str) -> Charge:
    free = Charge(ChargeKind.SHIPPING, Money(0, currency))
    return next((each for each in charges if each.kind is ChargeKind.SHIPPING), free)
