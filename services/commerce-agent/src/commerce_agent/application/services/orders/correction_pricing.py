"""Builds the corrected copy of a placed order: its lines, its time, its shipping and its bill."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Final

from commerce_agent.application.services.delivery.terms import add_shipping_terms, weigh
from commerce_agent.application.services.orders.items import changes_between, corrected_lines
from commerce_agent.application.services.payments.methods import (
    require_method,
    with_corrected_payment,
    with_free_amount,
)
from commerce_agent.application.services.pricing.order_terms import products_in, terms_of
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.catalogue.line_prices import Quantities, units_by_product
from commerce_agent.domain.services.catalogue.price_sheets import agreed_on, with_agreed
from commerce_agent.domain.services.delivery.couriers import ShippingOffer, collecting_cash
from commerce_agent.domain.services.delivery.limits import Warnings, accept_time
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.routes import (
    OutsideDeliveryArea,
    PlaceUnclear,
    courier_place,
)
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.orders.changes import has_own_adjustments, is_changeable
from commerce_agent.domain.services.orders.corrections import (
    corrected_delivery,
    require_payment_open,
)
from commerce_agent.domain.services.orders.price_terms import without_payment_terms
from commerce_agent.domain.services.orders.terms import ready_day
from commerce_agent.domain.services.orders.weighing import (
    with_kept_discounts,
    without_outdated_rounding,
)
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.pricing import (
    NO_TERMS,
    ChargeKind,
    PriceTerms,
    price_on,
    sum_of,
)
from commerce_agent.domain.services.staff_adjustments import NotShipped
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, ShippingQuote
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.terms import KeptTotal, ParcelFee
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT, Refunds, StaffShippingFee
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits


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
    warnings: Warnings | None = None,
) -> Order:
    """Return a copy of the order with the request applied, priced on the order's terms.

    Raises:
        ShippingQuoteNeeded: it needs a new ``quote``, for the parcel of `unpriced_parcel`.
        OrderTooLarge: its total would exceed the limit.
        NotShipped: a fee is set for a pick-up.
        OrderNotCorrectable, PaymentMethodUnavailable: it cannot get the payment method it needs.
        And as `corrected_delivery`, `corrected_lines` and `add_shipping_terms` do.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    after = await unpriced_order(uow, order, request, relaxes_minimums=warnings is not None)
    await _schedule(uow, tenant, order, after, at, warnings)
    if after.is_pick_up == order.is_pick_up:
        await _ship(uow, tenant, order, after, choice, quote, at, warnings)
    else:
        await _ship_anew(uow, tenant, after, choice, quote, at, warnings)
    _price(order, after, after.terms)

    assert after.delivery is not None
    wanted = request.payment_method
    if after.is_pick_up != order.is_pick_up or wanted not in (None, order.payment_method):
        method = for_delivery(wanted or order.payment_method, after.delivery)
        if method and method is not order.payment_method:
            return await _paid_by(uow, order, after, method, at)
    if after.total != order.total and is_changeable(order):
        _price(order, after, await with_free_amount(uow, after, at=at))
    return after


async def _paid_by(
    uow: UnitOfWork, order: Order, after: Order, method: PaymentMethod, at: datetime
) -> Order:
    """Price the corrected copy with the method that staff chose, or refuse that method."""
    require_payment_open(order)
    after = replace(after, payment_method=method)
    if not order.takes_charges:
        _price(order, after, without_payment_terms(after.terms))
        return after
    after = await with_corrected_payment(uow, order, after, at=at, by_staff=True)
    _price(order, after, after.terms)
    await require_method(uow, after, method)
    return after


async def corrected_by_basket(
    uow: UnitOfWork, order: Order, basket: Order, *, at: datetime, warnings: Warnings | None = None
) -> Order:
    """Do as `corrected_order` with the content of a basket, which can differ in more.

    It may have another sender, a voucher, a deal or agreed prices. Only staff at a form take
    ``warnings``, and no deposit rules out the payment method that they choose.
    """
    assert order.delivery is not None
    assert basket.delivery is not None
    tenant = await uow.tenants.get(order.tenant_id)
    after = await unpriced_order(
        uow, order, CorrectionRequest(items=changes_between(order, basket))
    )
    after = replace(
        after,
        delivery=_with_region(tenant, order.delivery, basket.delivery),
        note=basket.note,
        adjustments=basket.adjustments,
        payment_method=basket.payment_method,
    )
    if (prices := agreed_on(basket.terms.sheets)) and prices != agreed_on(after.terms.sheets):
        sheets = with_agreed(after.terms.sheets, prices)
        after = replace(after, terms=replace(after.terms, sheets=sheets, agreed=None))
    if has_own_adjustments(basket, order) or after.payment_method is not order.payment_method:
        after = replace(after, terms=replace(after.terms, agreed=None))
    await _schedule(uow, tenant, order, after, at, warnings)

    quote = basket.delivery.quote
    fee = None if basket.is_pick_up else basket.adjustments.shipping_fee
    if shipping_basis(basket) == shipping_basis(order):
        await _ship(uow, tenant, order, after, ShippingChoice(fee=fee), quote, at, warnings)
    else:
        await _ship_anew(uow, tenant, after, ShippingChoice(fee=fee), quote, at, warnings)

    _price(order, after, after.terms)
    after = await with_corrected_payment(uow, order, after, at=at, by_staff=warnings is not None)
    _price(order, after, after.terms)
    return after


def shipping_basis(order: Order) -> tuple[object, ...]:
    """Return the choices without which the order's shipping fee does not apply."""
    assert order.delivery is not None
    courier = order.delivery.quote and order.delivery.quote.code
    return order.delivery.method, courier, order.adjustments.shipping_fee


def keep_total(order: Order, after: Order, kept: KeptTotal) -> None:
    """Price the corrected copy ``after`` again, with the rounding of a kept total."""
    _price(order, after, replace(after.terms, kept_total=kept))


def _price(order: Order, after: Order, terms: PriceTerms) -> None:
    bill = price_on(terms, after.lines, after.adjustments)
    # An earlier release placed orders of any size. They can be corrected, but not grow.
    after.take_bill(bill, terms, limit=max(MAX_AMOUNT, order.total.amount, order.subtotal.amount))


async def unpriced_parcel(uow: UnitOfWork, order: Order, request: CorrectionRequest) -> Order:
    """Return the basket for which couriers are asked."""
    return _as_basket(await unpriced_order(uow, order, request, relaxes_minimums=True))


def quote_from(
    offer: ShippingOffer, order: Order, choice: ShippingChoice
) -> tuple[ShippingOffer, ShippingQuote]:
    """Take the chosen service, else the order's, else the cheapest. Raises `ServiceUnclear`."""
    if order.awaits_cash:
        offer = replace(offer, rates=tuple(collecting_cash(offer.rates)))
    codes = [each.code for each in offer.rates]
    had = order.delivery and order.delivery.quote
    return offer, offer.choose(
        choice.service or (had.code if had and had.code in codes else codes[0])
    )


async def unpriced_order(
    uow: UnitOfWork, order: Order, request: CorrectionRequest, *, relaxes_minimums: bool = False
) -> Order:
    """Return a copy of the order with the request applied, but with its old charges.

    With ``relaxes_minimums``, a weight may fall below its product's minimum, and a slightly lower
    one keeps the order's discounts.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    delivery = _with_region(tenant, order.delivery, corrected_delivery(order, request))
    lines = await corrected_lines(uow, order, request.items, takes_any_weight=relaxes_minimums)
    terms = await terms_of(uow, order, lines)
    terms = without_outdated_rounding(terms, order.lines, lines)
    priced = price_on(terms, lines, order.adjustments).lines

    adjustments = with_kept_discounts(order, priced) if relaxes_minimums else order.adjustments
    lapsed = None if order.used_voucher else adjustments.voucher
    if lapsed and await uow.vouchers.find(lapsed.id) is None:  # an unused one can be deleted
        adjustments = replace(adjustments, voucher=None)
    refunds = order.refunds.moved(order.lines, priced)
    note = order.note
    if request.note is not None:
        note = optional_line(request.note, field="note", max_length=limits.ORDER_NOTE)
    return replace(
        order,
        delivery=delivery,
        terms=terms,
        lines=priced,
        adjustments=adjustments,
        refunds=refunds,
        note=note,
    )


def _with_region(tenant: Tenant, old: Delivery | None, new: Delivery) -> Delivery:
    """Give a new address the region that it implies."""
    if old is None or new.method is DeliveryMethod.PICK_UP:
        return new
    if (old.address, old.region_code) == (new.address, new.region_code):
        return new
    regions = RegionChooser(tenant.delivery, tenant.selling.shipping)
    was_out_of_town = old.method is DeliveryMethod.SHIPPING and regions.is_out_of_town(old)
    return regions.assume(new, may_be_home=new.location is not None or not was_out_of_town)


async def _schedule(
    uow: UnitOfWork,
    tenant: Tenant,
    order: Order,
    after: Order,
    at: datetime,
    warnings: Warnings | None,
) -> None:
    """Give added pre-orders their lead time, and check a time that is new or is now too early."""
    assert order.delivery is not None
    assert after.delivery is not None
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    if after.lines != order.lines:
        products = await products_in(uow, after)
        has = units_by_product(after.lines)
        has_lead_time = any(each.lead_days for each in products.values())
        days = []
        earlier = (*after.terms.earlier_ready_days, (units_by_product(order.lines), order.ready))
        for had, agreed in earlier:
            added = tuple(e for e in after.lines if has[e.product_id] > had.get(e.product_id, 0))
            needed = ready_day(replace(after, lines=added), products, hours, at=at)
            days.append(max(agreed if has_lead_time else None, needed, key=_day))
        after.plan_ready_day(min(days, key=_day))
        if _day(after.ready) > _day(order.ready):
            after.remember_ready_days(earlier)
    time = after.delivery.scheduled_for
    is_later = _day(after.ready) > _day(order.ready)
    if time is not None and (time != order.delivery.scheduled_for or is_later):
        ready = accept_time(time, hours, tenant.delivery.lead_time, at, after.ready, warnings)
        after.plan_ready_day(ready)
        after.carry_delivery(replace(after.delivery, scheduled_for=time.astimezone(hours.zone)))


def _day(ready: ReadyDay | None) -> date:
    return ready.day if ready else date.min


async def _ship(
    uow: UnitOfWork,
    tenant: Tenant,
    order: Order,
    after: Order,
    choice: ShippingChoice,
    quote: ShippingQuote | None,
    at: datetime,
    warnings: Warnings | None,
) -> None:
    """Give ``after`` the shipping fee of its parcel, with the quote and staff's fee."""
    assert order.delivery is not None
    assert after.delivery is not None
    if order.is_pick_up:
        if choice.fee or choice.service:
            raise NotShipped
        return
    terms = after.terms
    had = order.delivery.quote
    fee = ParcelFee(
        amount=terms.shipping_fee,
        label=terms.shipping_label,
        quote=had,
        by_staff=order.adjustments.shipping_fee,
        free_from=terms.place_free_from,
    )
    old = await _parcel_key(uow, order)
    new = await _parcel_key(uow, after)
    if old != new:
        after.remember_parcel_fee(old, fee)
    if had is not None:  # it still names the service to book
        grams = had.grams if after.lines == order.lines else await _grams(uow, after)
        amount = choice.fee.amount if choice.fee else had.fee
        fee = replace(
            fee, quote=replace(had, address=after.delivery.address, grams=grams, fee=amount)
        )
    if choice.fee:
        fee = replace(fee, by_staff=choice.fee)
    elif choice.keeps_fee:
        if terms.ships_free(after.subtotal) != terms.ships_free(order.subtotal):
            fee = replace(fee, amount=sum_of(order.charges, ChargeKind.SHIPPING), free_from=None)
            after.drop_free_shipping_threshold()
    else:
        is_other_service = choice.service not in ("", had and had.code)
        found = None if is_other_service else fee
        if found and await _needs_new_fee(uow, tenant, order, after):
            found = terms.earlier_parcels.get(new)
        # An earlier release did not store the fee of a parcel that went free.
        if (
            found
            and found.amount is None
            and not (found.by_staff or terms.ships_free(after.subtotal))
        ):
            found = None
        fee = found or await _todays_fee(uow, tenant, after, quote, at, warnings)
    after.charge_parcel(fee)


async def _ship_anew(
    uow: UnitOfWork,
    tenant: Tenant,
    after: Order,
    choice: ShippingChoice,
    quote: ShippingQuote | None,
    at: datetime,
    warnings: Warnings | None,
) -> None:
    """Do as `_ship` for another way of delivery, to which the order's own fee does not apply."""
    if after.is_pick_up and (choice.fee or choice.service):
        raise NotShipped
    if choice.fee:
        after.charge_parcel(ParcelFee(amount=None, by_staff=choice.fee))
    elif after.is_pick_up and not after.takes_charges:  # the shop need not offer pick-up for it
        after.charge_parcel(ParcelFee(amount=0))
    else:
        after.charge_parcel(await _todays_fee(uow, tenant, after, quote, at, warnings))


async def _todays_fee(
    uow: UnitOfWork,
    tenant: Tenant,
    order: Order,
    quote: ShippingQuote | None,
    at: datetime,
    warnings: Warnings | None,
) -> ParcelFee:
    basket = _as_basket(order)
    assert basket.delivery is not None
    basket.carry_delivery(replace(basket.delivery, quote=quote))
    terms = await add_shipping_terms(uow, basket, NO_TERMS, at=at, warnings=warnings)
    terms = terms.under(tenant.selling.shipping, basket.delivery, basket.adjustments)
    return ParcelFee(
        amount=terms.shipping_fee,
        label=terms.shipping_label,
        quote=basket.delivery.quote,
        free_from=terms.place_free_from,
    )


async def _parcel_key(uow: UnitOfWork, order: Order) -> str:
    assert order.delivery is not None
    address = order.delivery.full_address
    pin = order.delivery.location
    return f"{await _grams(uow, order)} g, {pin and (pin.latitude, pin.longitude)}, {address}"


async def _grams(uow: UnitOfWork, order: Order) -> int:
    return await weigh(uow, order.refunds.remaining(order.lines))


async def _needs_new_fee(uow: UnitOfWork, tenant: Tenant, order: Order, after: Order) -> bool:
    """Check whether the parcel's place or weight has another price. Sizes weigh the same here."""
    old = order.delivery
    new = after.delivery
    assert old is not None
    assert new is not None
    grams = new_grams = await _grams(uow, order)
    is_reweighed = Quantities.of(after.lines) != Quantities.of(order.lines)
    if is_reweighed and not (order.adjustments.shipping_fee or order.adjustments.exchange_of):
        new_grams = await _grams(uow, after)
    if (old.full_address, old.location, grams) == (new.full_address, new.location, new_grams):
        return False
    basis = _fee_basis(tenant, new, new_grams)
    return basis is None or basis != _fee_basis(tenant, old, grams)


def _fee_basis(tenant: Tenant, delivery: Delivery, grams: int) -> tuple[object, ...] | None:
    """Return all that a parcel's fee depends on; ``None`` if the shop's rules give it none."""
    basic = tenant.selling.shipping
    try:
        route = RegionChooser(tenant.delivery, basic).route(delivery)
        if route.by_courier:
            return route, courier_place(places_of(delivery)), -(-grams // 1000)
    except PlaceUnclear, OutsideDeliveryArea:
        return None
    if route.zone is not None:
        return route.zone, route.zone.fee_for(grams)
    if basic.tiers:
        return (delivery.location,)
    return None if basic.flat_fee is None else ()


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
