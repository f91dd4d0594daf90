"""Localized texts about a file that staff are checking. It may be no receipt, or pay a part."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.order_status import OrderStatus

_TEXTS: Final = {
    "id": {
        "checking": "Terima kasih 🙏 Kiriman untuk pesanan {numbers} sedang kami cek. Kalau itu "
        "bukti pembayaran, hasilnya kami kabari di sini.",
        "no_order": "Terima kasih 🙏 Kirimannya sedang kami cek. Kalau itu bukti pembayaran, tim "
        "kami akan mengabari hasilnya di sini.",
        "paid": "Pesanan *{number}* sudah lunas. Kalau ada dana lebih, tim kami akan mengurusnya.",
        "expired": "Waktu bayar pesanan *{number}* sudah habis. Kalau dananya masuk, tim kami akan "
        "mengurusnya.",
        "ended": "Pesanan *{number}* sudah dibatalkan. Kalau dananya masuk, tim kami akan "
        "mengurusnya.",
    },
    "en": {
        "checking": "Thank you 🙏 We are checking what you sent for order {numbers}. If it is a "
        "proof of payment, we will let you know the result here.",
        "no_order": "Thank you 🙏 We are checking what you sent. If it is a proof of payment, our "
        "team will let you know the result here.",
        "paid": "Order *{number}* is paid. If more money has arrived, our team will see to it.",
        "expired": "The time to pay order *{number}* is over. If your money has arrived, our team "
        "will see to it.",
        "ended": "Order *{number}* is cancelled. If your money has arrived, our team will see to "
        "it.",
    },
}


def checking_line(orders: Sequence[Order], language: str) -> str:
    """Thank for a file that staff will check for these orders, or for none that is known."""
    words = _TEXTS.get(language, _TEXTS["id"])
    numbers = ", ".join(f"*{each.number}*" for each in orders)
    return words["checking" if orders else "no_order"].format(numbers=numbers)


def proof_text(orders: Sequence[Order], language: str) -> str:
    """Format `checking_line`, and say which of the orders no longer wait for money."""
    words = _TEXTS.get(language, _TEXTS["id"])
    closed = (each for each in orders if each.status is not OrderStatus.CONFIRMED)
    states = (words[_state(each)].format(number=each.number) for each in closed)
    return "\n".join((checking_line(orders, language), *states))


def _state(order: Order) -> str:
    if order.status.is_paid:
        return "paid"
    return "expired" if order.status is OrderStatus.EXPIRED else "ended"
