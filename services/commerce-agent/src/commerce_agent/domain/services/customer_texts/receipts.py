"""The receipt that a customer gets in the chat after paying."""

from collections.abc import Sequence
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.orders import receipt_text

_METHODS: Final = {
    "id": {"cash": "Tunai", "bank_transfer": "Transfer bank", "credit_card": "Kartu"},
    "en": {"cash": "Cash", "bank_transfer": "Bank transfer", "credit_card": "Card"},
}


def receipt_of(
    order: Order, payments: Sequence[Payment], language: str, *, timezone: str
) -> str | None:
    """Return a paid order's receipt, with how and when it was paid; ``None`` if it is unpaid."""
    if not order.status.is_paid:
        return None
    payment = next((each for each in payments if each.balance.allocated), None)
    moment = payment.status_at if payment else order.confirmed_at  # a free order has no payment
    paid_at = f"{moment.astimezone(ZoneInfo(timezone)):%d/%m/%Y %H.%M}" if moment else ""
    method = payment.method if payment else ""
    name = _METHODS.get(language, _METHODS["id"]).get(method) or method.replace("_", " ").upper()
    return receipt_text(order, language, method=name, paid_at=paid_at)
