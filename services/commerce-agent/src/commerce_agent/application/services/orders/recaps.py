"""Pricing of a basket for its recap, the same for the chat, the console and the API."""

from datetime import datetime

from commerce_agent.application.services.discounts.voucher_uses import refresh_voucher
from commerce_agent.application.services.payments.method_choice import with_payment_terms
from commerce_agent.application.services.shipping.order_terms import add_shipping_terms
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.recap import Recap


async def show_order(
    uow: UnitOfWork, order: Order, *, at: datetime, proposes_payment: bool = True
) -> Recap:
    """Collect the order's price terms, calculate its charges and record its recap.

    Without ``proposes_payment``, an order that has no payment method gets none.

    Raises `PaymentMethodUnavailable`, and as `Order.show` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    await refresh_voucher(uow, order, at=at)
    terms = PriceTerms(tax=tenant.tax)
    terms = await add_shipping_terms(uow, order, terms, at=at)

    if proposes_payment or order.payment_method is not None:  # last: it depends on the total
        terms = await with_payment_terms(uow, order, terms, at=at)
    return order.show(tenant.selling.shipping, at=at, terms=terms)
