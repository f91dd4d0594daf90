"""How to pay an order whose method needs no provider."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.orders import clock_text
from commerce_agent.domain.services.customer_texts.payment_methods import instructions_text
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings


@dataclass(frozen=True, slots=True)
class PaymentInstructions:
    text: str
    image: str | None = None
    """The media store path of the QRIS code, static or from a provider."""


def payment_instructions(
    order: Order, settings: PaymentSettings, language: str, *, timezone: str, now: datetime
) -> PaymentInstructions | None:
    """Return what to send for an unpaid transfer, QRIS, cash or COD order, or else ``None``.

    It is ``None`` too if the shop has since removed its bank accounts.
    """
    method = order.payment_method
    is_owed = order.status is OrderStatus.CONFIRMED and order.called_off is None
    if method is None or method.needs_provider or not is_owed:
        return None
    if method is PaymentMethod.BANK_TRANSFER and not settings.bank_accounts:
        return None
    until = clock_text(order.expires_at, timezone=timezone, now=now) if order.expires_at else ""
    text = instructions_text(order, settings, language, until=until)
    return PaymentInstructions(text, settings.qris_image if method is PaymentMethod.QRIS else None)
