"""What a customer is sent for an open payment at a provider: its link, number or QRIS code."""

from datetime import datetime

from commerce_agent.application.ports.payments.stores import qr_image_path
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.orders import clock_text, pay_text
from commerce_agent.domain.services.customer_texts.payments import PaymentInstructions, code_text


def how_to_pay(
    order: Order, payment: Payment, language: str, *, timezone: str, now: datetime
) -> PaymentInstructions:
    """Return the text and, for QRIS, the image for a payment that has been issued."""
    until = clock_text(payment.closes_at, timezone=timezone, now=now)
    if payment.code is None:
        text = pay_text(order, language, amount=payment.amount, url=payment.url, until=until)
        return PaymentInstructions(text)
    text = code_text(order, payment, language, until=until)
    if payment.is_virtual_account:
        return PaymentInstructions(text)
    return PaymentInstructions(text, qr_image_path(payment.tenant_id, payment.code))
