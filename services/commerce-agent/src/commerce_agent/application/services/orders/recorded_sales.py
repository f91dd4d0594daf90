"""The pricing of a sale that staff agreed with the customer, in the caller's transaction."""

from dataclasses import dataclass, replace
from datetime import datetime
from zoneinfo import ZoneInfo

from commerce_agent.application.services.delivery.terms import (
    ShippingQuoteNeeded,
    add_shipping_terms,
)
from commerce_agent.application.services.orders.recaps import ready_day_of
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound, OrderNotOpen
from commerce_agent.domain.services.customer_texts.deals import approval_reason
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.services.staff_adjustments import apply_deal
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.domain.value_objects.orders.deals import NO_DEAL, Deal, DealTerms
from shared.kernel.errors import Invalid
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedSale:
    """Staff's own terms. The shop's limits, deposit rules and payment charges do not apply."""

    actor: str
    agreed_at: datetime | None = None
    """``None`` for now."""
    priced_at: datetime | None = None
    """The time whose prices it has. ``None`` for `agreed_at`."""
    deal: DealTerms = NO_DEAL
    basket_id: OrderId | None = None
    """The basket whose recap the customer agreed to. All that the recap charged stays."""


class EarlierPrices(Invalid):
    """A warning that stops nothing. Its data has the goods' ``names``."""

    code = "earlier_prices"
    message = "Some prices have changed since this sale. It keeps the earlier ones."


async def keep_earlier_prices(
    uow: UnitOfWork,
    order: Order,
    sale: RecordedSale,
    original: Order | None,
    warnings: Warnings | None,
) -> None:
    """Give a priced draft the prices of its time, and the regular ones of an order it changes."""
    sheets = order.terms.sheets
    if priced_at := sale.priced_at or sale.agreed_at:
        variant_ids = [line.variant_id for line in order.catalogue_lines]
        earlier = await uow.products.earlier_prices(variant_ids, priced_at)
        sheets = tuple(sheet.at(earlier, order.currency) for sheet in sheets)
    kept: dict[VariantId, Price] = {}
    for sheet in reversed(original.terms.sheets if original else ()):
        kept |= sheet.regular

    todays = {line.id: line.unit_price for line in order.lines}
    order.price_from(tuple(sheet.with_regular(kept) for sheet in sheets))
    changed = [line.name for line in order.lines if line.unit_price != todays[line.id]]
    if changed and warnings is not None:
        warnings.append(EarlierPrices(names=", ".join(dict.fromkeys(changed))))


async def find_agreed_basket(uow: UnitOfWork, order: Order, sale: RecordedSale) -> Order | None:
    """Return the sale's basket. Raises `OrderNotFound`, and `OrderNotOpen` if it was placed."""
    if sale.basket_id is None:
        return None
    basket = await uow.orders.get(sale.basket_id)
    if basket.customer_id != order.customer_id:
        raise OrderNotFound
    if basket.number is not None:
        raise OrderNotOpen(status=basket.status.value)
    return basket


async def show_recorded_sale(
    uow: UnitOfWork, order: Order, sale: RecordedSale, *, at: datetime, warnings: Warnings | None
) -> None:
    """Do as `show_order`. Without an agreed fee, it raises as `add_shipping_terms` does."""
    tenant = await uow.tenants.get(order.tenant_id)
    deal = Deal(terms=sale.deal, subtotal=order.subtotal, proposed_at=at)
    apply_deal(order, deal, reason=approval_reason(tenant.language), actor=sale.actor)

    rule = replace(tenant.selling.shipping, pick_up=True)
    terms = PriceTerms(tax=tenant.tax, deposit=DepositTerms(by_staff_only=True))
    basket = await find_agreed_basket(uow, order, sale)
    shown = basket if basket and basket.shown else None
    if shown:
        rule = replace(rule, free_from=shown.terms.free_from, service_fee=shown.terms.service_fee)
        if shown.payment_method is order.payment_method:
            terms = shown.terms

    if shown and shown.delivery and _has_same_parcel(order, shown):
        routed = shown.delivery
        shipping = shown.terms
    else:
        routed, shipping = await _usual_shipping(uow, order, at=at, warnings=warnings)
    assert order.delivery is not None
    time = order.delivery.scheduled_for
    quote = None if order.adjustments.shipping_fee else routed.quote
    local_time = time and time.astimezone(ZoneInfo(tenant.timezone))
    delivery = replace(order.delivery, quote=quote, scheduled_for=local_time)
    order.carry_delivery(delivery.with_region_of(routed))

    terms = replace(
        terms,
        sheets=order.terms.sheets,
        shipping_fee=shipping.shipping_fee,
        place_free_from=shipping.place_free_from,
        shipping_label="" if order.adjustments.shipping_fee else shipping.shipping_label,
        ready=None if time else await ready_day_of(uow, order, at=order.created_at),
    )
    order.show(rule, at=at, terms=terms)


def _has_same_parcel(order: Order, basket: Order) -> bool:
    """Compare what the shipping fee depends on."""
    new = order.delivery
    old = basket.delivery
    if new is None or old is None or (new.method, new.address) != (old.method, old.address):
        return False
    if new.quote and old.quote and new.quote.code != old.quote.code:
        return False
    return all(
        order.units_of(line.variant_id) == basket.units_of(line.variant_id)
        for line in (*order.lines, *basket.lines)
    )


async def _usual_shipping(
    uow: UnitOfWork, order: Order, *, at: datetime, warnings: Warnings | None
) -> tuple[Delivery, PriceTerms]:
    """Find the route and the shop's own fee. Beside an agreed fee, they may stay unknown."""
    assert order.delivery is not None
    is_agreed = order.adjustments.shipping_fee is not None
    trial = replace(
        order,
        delivery=replace(order.delivery, scheduled_for=None),
        adjustments=replace(order.adjustments, shipping_fee=None),
    )
    found = [] if is_agreed or warnings is None else warnings
    try:
        terms = await add_shipping_terms(uow, trial, PriceTerms(), at=at, warnings=found)
    except Invalid, ShippingQuoteNeeded:
        if not is_agreed:
            raise
        return order.delivery, PriceTerms()
    return trial.delivery or order.delivery, terms
