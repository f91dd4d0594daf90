"""Pricing of a basket for its recap, the same for the chat, the console and the API."""

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from commerce_agent.application.services.delivery.terms import add_shipping_terms
from commerce_agent.application.services.payments.methods import with_payment_terms
from commerce_agent.application.services.pricing.order_terms import products_in
from commerce_agent.application.services.vouchers import refresh_voucher
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.orders.price_terms import with_cash_terms
from commerce_agent.domain.services.orders.terms import ready_day, require_minimums
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.selling import Recap


async def show_order(
    uow: UnitOfWork,
    order: Order,
    *,
    at: datetime,
    proposes_payment: bool = True,
    warnings: Warnings | None = None,
) -> Recap:
    """Collect the order's price terms, calculate its charges and record its recap.

    The lines' prices are those of the last `reprice`. Without ``proposes_payment``, an order that
    has no payment method gets none. ``warnings`` are those of `add_shipping_terms`.

    Raises `BelowMinimum`, `PaymentMethodUnavailable`, and as `Order.show` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    products = await products_in(uow, order)
    require_minimums(order, products)
    deal = order.waiting_deal
    if deal and deal.terms.shipping_fee is not None and order.delivery is not None:
        raise DealWaiting  # before the customer is offered couriers at their regular fees
    await refresh_voucher(uow, order, at=at)
    terms = PriceTerms(
        sheets=order.terms.sheets,
        tax=tenant.tax,
        deposit=DepositTerms(settings=tenant.payment_settings.deposits).including(
            products.values()
        ),
        ready=await ready_day_of(uow, order, at=at),
    )
    credit = order.adjustments.credit
    if credit and credit.pay_on < at.astimezone(ZoneInfo(tenant.timezone)).date():
        order.adjust(replace(order.adjustments, credit=None))
    elif credit:  # all of it is due on that day
        terms = replace(terms, deposit=DepositTerms(by_staff_only=True))
    terms = await add_shipping_terms(uow, order, terms, at=at, warnings=warnings)
    if proposes_payment or order.payment_method is not None:  # last: it depends on the total
        terms = await with_payment_terms(uow, order, terms, at=at, by_staff=not proposes_payment)
    return order.show(tenant.selling.shipping, at=at, terms=terms)


async def show_counter_sale(uow: UnitOfWork, order: Order, *, at: datetime) -> Recap:
    """Do as `show_order` for goods that are paid and taken now.

    Such a sale has no deposit, ready day or unique amount, and the shop need not offer its
    customers pick-up or this payment method.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    require_minimums(order, await products_in(uow, order))
    await refresh_voucher(uow, order, at=at)
    order.adjust(replace(order.adjustments, deposit=None))
    terms = PriceTerms(sheets=order.terms.sheets, tax=tenant.tax)
    terms = with_cash_terms(terms, order, tenant.payment_settings)
    return order.show(replace(tenant.selling.shipping, pick_up=True), at=at, terms=terms)


async def require_current_terms(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Raise `BelowMinimum`, or `RecapOutdated` if the recap's ready day no longer holds."""
    require_minimums(order, await products_in(uow, order))
    ready = await ready_day_of(uow, order, at=at)
    if order.shown and (ready and ready.day) != (order.ready and order.ready.day):
        raise RecapOutdated("the day on which the order is ready has changed")


async def ready_day_of(uow: UnitOfWork, order: Order, *, at: datetime) -> ReadyDay | None:
    tenant = await uow.tenants.get(order.tenant_id)
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    original = await uow.orders.get(order.replaces) if order.replaces else None
    return ready_day(order, await products_in(uow, order), hours, at=at, original=original)
