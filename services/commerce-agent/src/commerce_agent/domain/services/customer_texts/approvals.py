"""Localized texts about an order or a payment that staff have yet to confirm."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.payment_methods import either_method
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.payments import PaymentMethod

_TEXTS: Final = {
    "id": {
        "waiting": "Terima kasih, Kak. Pesanan senilai {total} ini perlu dikonfirmasi tim kami "
        "dulu, jadi belum kami proses. Nanti kami kabari di sini.",
        "correction": "Perubahan pesanan *{number}* (total {total}) perlu dikonfirmasi tim kami "
        "dulu, jadi pesanannya belum berubah. Nanti kami kabari di sini.",
        "declined": "Maaf, Kak, pesanan tadi belum bisa kami terima.",
        "prepay": "Maaf, Kak, pesanan tadi belum bisa kami terima tanpa pembayaran di muka. "
        "Mau dibayar dulu lewat {methods}?",
        "payment": "Pembayaran pesanan *{number}* kami cek dulu ke tim ya, Kak.",
    },
    "en": {
        "waiting": "Thank you. Our team has to confirm this order of {total} first, so it is not "
        "placed yet. We will let you know here.",
        "correction": "Our team has to confirm this change to order *{number}* (total {total}) "
        "first, so the order has not changed yet. We will let you know here.",
        "declined": "Sorry, we cannot take that order.",
        "prepay": "Sorry, we cannot take that order without payment in advance. "
        "Would you like to pay first by {methods}?",
        "payment": "We are checking the payment of order *{number}* with our team.",
    },
}


def approval_line(order: Order, language: str) -> str:
    text = _words(language)["correction" if order.is_correction else "waiting"]
    return text.format(number=order.replaces_number, total=format_money(order.total, language))


def declined_line(methods: Sequence[PaymentMethod], language: str) -> str:
    """Say that the order is declined, and offer the ``methods`` of paying in advance, if any."""
    if not methods:
        return _words(language)["declined"]
    return _words(language)["prepay"].format(methods=either_method(methods, language))


def payment_question_line(order: Order, language: str) -> str:
    return _words(language)["payment"].format(number=order.number)


def _words(language: str) -> dict[str, str]:
    return _TEXTS[language_of(language, None)]
