"""Localized texts about a file that staff are checking. It may be no receipt, or pay a part."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.order_status import OrderStatus

_TEXTS: Final = {
    "id": {
        "checking": "🔎 File untuk pesanan {numbers} sedang kami cek. Kalau itu bukti "
        "pembayaran, hasilnya kami kabari di sini.",
        "no_order": "🔎 File ini sedang kami cek. Kalau itu bukti pembayaran, tim kami akan "
        "mengabari hasilnya di sini.",
        "unpaid": "Kalau belum membayar atau baru sebagian, sisanya masih kami tunggu.",
        "paid": "Pesanan *{number}* sudah lunas. Kalau ada dana lebih, tim kami akan mengurusnya.",
        "expired": "Waktu bayar pesanan *{number}* sudah habis. Kalau dananya masuk, tim kami akan "
        "mengurusnya.",
        "ended": "Pesanan *{number}* sudah dibatalkan. Kalau dananya masuk, tim kami akan "
        "mengurusnya.",
    },
    "en": {
        "checking": "🔎 We are checking what you sent for order {numbers}. If it is a proof of "
        "payment, we will let you know the result here.",
        "no_order": "🔎 We are checking what you sent. If it is a proof of payment, our team "
        "will let you know the result here.",
        "unpaid": "If you have not paid yet, or only a part, the rest is still due.",
        "paid": "Order *{number}* is paid. If more money has arrived, our team will see to it.",
        "expired": "The time to pay order *{number}* is over. If your money has arrived, our team "
        "will see to it.",
        "ended": "Order *{number}* is cancelled. If your money has arrived, our team will see to "
        "it.",
    },
}


def checking_line(orders: Sequence[Order], language: str) -> str:
    """Say that staff are checking a file for these orders, or for none that is known."""
    words = _TEXTS.get(language, _TEXTS["id"])
    numbers = ", ".join(f"*{each.number}*" for each in orders)
    return words["checking" if orders else "no_order"].format(numbers=numbers)


def proof_text(orders: Sequence[Order], language: str) -> str:
    """Format `checking_line`, and where each order stands meanwhile."""
    words = _TEXTS.get(language, _TEXTS["id"])
    states = dict.fromkeys(words[_state(each)].format(number=each.number) for each in orders)
    return "\n".join((checking_line(orders, language), *states))


def _state(order: Order) -> str:
    if order.status.is_paid:
        return "paid"
    names = {OrderStatus.CONFIRMED: "unpaid", OrderStatus.EXPIRED: "expired"}
    return names.get(order.status, "ended")
