"""Builds the content of the provider's checkout page."""

from datetime import datetime

from commerce_agent.application.ports.payments.gateway import PaymentItem, PaymentPage
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import in_pieces
from commerce_agent.domain.entities.payment import Payment


def payment_page(
    order: Order, payment: Payment, customer: Customer | None, *, at: datetime
) -> PaymentPage:
    """Build the page with items that add up to the payment's amount. A part is one item."""
    lines = [
        PaymentItem(
            code=line.sku or "custom",
            name=line.name,
            unit_price=line.unit_price.rounded(),
            quantity=line.item_count,
        )
        for line in map(in_pieces, order.lines)
    ]
    charges = [
        PaymentItem(
            code=charge.kind.value,
            name=f"{charge.kind.replace('_', ' ').capitalize()} {charge.label}".strip(),
            unit_price=charge.amount,
        )
        for charge in order.charges
    ]
    items = (*lines, *charges)
    if payment.amount != order.total:
        name = "Deposit" if payment.amount.amount < order.outstanding.amount else "Balance"
        items = (
            PaymentItem(
                code=name.lower(), name=f"{name} {order.number}", unit_price=payment.amount
            ),
        )
    return PaymentPage(
        reference=payment.reference,
        amount=payment.amount,
        items=items,
        description=f"Order {order.number}",
        customer_name=(customer and customer.name) or "",
        customer_phone=(customer and customer.phone) or "",
        opens_at=at,
        closes_at=payment.closes_at,
        method=payment.code_method,
    )
