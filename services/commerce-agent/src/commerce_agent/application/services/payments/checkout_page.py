"""Builds the content of the provider's checkout page."""

from datetime import datetime

from commerce_agent.application.ports.payments.gateway import PaymentItem, PaymentPage
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment


def payment_page(
    order: Order, payment: Payment, customer: Customer | None, *, at: datetime
) -> PaymentPage:
    """Build the page from the order's lines and charges, which add up to the payment's amount."""
    lines = [
        PaymentItem(
            code=line.sku, name=line.name, unit_price=line.unit_price, quantity=line.quantity
        )
        for line in order.lines
    ]
    charges = [
        PaymentItem(
            code=charge.kind.value,
            name=f"{charge.kind.replace('_', ' ').capitalize()} {charge.label}".strip(),
            unit_price=charge.amount,
        )
        for charge in order.charges
    ]
    return PaymentPage(
        reference=payment.reference,
        amount=payment.amount,
        items=(*lines, *charges),
        description=f"Order {order.number}",
        customer_name=(customer and customer.name) or "",
        customer_phone=(customer and customer.phone) or "",
        opens_at=at,
        closes_at=payment.closes_at,
        method=payment.code_method,
    )
