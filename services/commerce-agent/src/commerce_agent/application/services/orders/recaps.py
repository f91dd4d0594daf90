"""Pricing of a basket for its recap, the same for the chat, the console and the API."""

from datetime import datetime

from commerce_agent.application.services.delivery import add_shipping_terms
from commerce_agent.application.services.payments.methods import with_payment_terms
from commerce_agent.application.services.vouchers import refresh_voucher
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.selling import Recap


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
