"""Localized texts about a file that staff are checking. None says that money has arrived.

A file is called a receipt only if a model read an amount from one of the given ``proofs``.
"""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import Proof, UnmatchedProof
from commerce_agent.domain.services.payments.proof_matching import total_read
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.money import Money

_TEXTS: Final = {
    "id": {
        "checking": "Terima kasih 🙏 Kiriman untuk pesanan {numbers} sedang kami cek. Kalau itu "
        "bukti pembayaran, hasilnya kami kabari di sini.",
        "no_order": "Terima kasih 🙏 Kirimannya sedang kami cek. Kalau itu bukti pembayaran, tim "
        "kami akan mengabari hasilnya di sini.",
        "receipt": "Terima kasih 🙏 Bukti transfernya kami cek dulu untuk pesanan {numbers}. "
        "Hasilnya kami kabari di sini.",
        "proof_no_order": "Terima kasih 🙏 Bukti transfernya kami cek dulu. Hasilnya kami kabari "
        "di sini.",
        "unmatched": "Terima kasih 🙏 Bukti transfernya kami cek dulu. Nominal yang terbaca, "
        "{amount}, belum cocok dengan tagihan, jadi tim kami akan mengabari di sini.",
        "ask": "Terima kasih 🙏 Bukti transfer {amount} kami cek dulu. {question}",
        "ask_unread": "Terima kasih 🙏 Kalau itu bukti pembayaran, kirimannya sedang kami cek. "
        "{question}",
        "place": "Pesanan di atas jadi dibuat? Balas *YA* untuk memesan.",
        "change": "Pesanan *{number}* jadi diubah seperti di atas? Balas *YA* untuk mengubahnya.",
        "placed": "Bukti transfernya sedang kami cek. Hasilnya kami kabari di sini.",
        "placed_unread": "Kirimannya sedang kami cek. Kalau itu bukti pembayaran, hasilnya kami "
        "kabari di sini. Kalau bukan, balas *cara bayar*.",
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
        "receipt": "Thank you 🙏 We are checking your receipt for order {numbers}, and will let "
        "you know the result here.",
        "proof_no_order": "Thank you 🙏 We are checking your receipt, and will let you know the "
        "result here.",
        "unmatched": "Thank you 🙏 We are checking your receipt. The amount that we read, "
        "{amount}, does not match a bill yet, so our team will get back to you here.",
        "ask": "Thank you 🙏 We will check your receipt for {amount}. {question}",
        "ask_unread": "Thank you 🙏 If that is a proof of payment, we will check it. {question}",
        "place": "Shall I place the order above? Reply *YES* to order.",
        "change": "Shall I change order *{number}* as above? Reply *YES* to change it.",
        "placed": "We are checking your receipt, and will let you know the result here.",
        "placed_unread": "We are checking what you sent. If it is a proof of payment, we will let "
        "you know the result here. If not, reply *how to pay*.",
        "paid": "Order *{number}* is paid. If more money has arrived, our team will see to it.",
        "expired": "The time to pay order *{number}* is over. If your money has arrived, our team "
        "will see to it.",
        "ended": "Order *{number}* is cancelled. If your money has arrived, our team will see to "
        "it.",
    },
}


def checking_line(orders: Sequence[Order], language: str, proofs: Sequence[Proof] = ()) -> str:
    """Thank for a file that staff will check for these orders, or for none that is known."""
    numbers = ", ".join(f"*{each.number}*" for each in orders)
    if _total(proofs):
        return _words(language)["receipt" if orders else "proof_no_order"].format(numbers=numbers)
    return _words(language)["checking" if orders else "no_order"].format(numbers=numbers)


def proof_text(orders: Sequence[Order], language: str, proofs: Sequence[Proof] = ()) -> str:
    """Format `checking_line`, and say which of the orders no longer wait for money."""
    words = _words(language)
    closed = (each for each in orders if each.status is not OrderStatus.CONFIRMED)
    states = (words[_state(each)].format(number=each.number) for each in closed)
    return "\n".join((checking_line(orders, language, proofs), *states))


def unmatched_text(proofs: Sequence[UnmatchedProof], currency: str, language: str) -> str:
    """Thank for files that are on no order, and name an amount that has matched nothing."""
    total = _total([proof for proof in proofs if proof.basket_id is None])
    if not total:
        return checking_line([], language, proofs)
    amount = format_money(Money(total, currency), language)
    return _words(language)["unmatched"].format(amount=amount)


def order_question(proofs: Sequence[Proof], basket: Order, language: str) -> str:
    """Ask whether to place the recap that these files were sent for, or to make its change."""
    words = _words(language)
    total = _total(proofs)
    amount = format_money(Money(total, basket.currency), language)
    question = words["change" if basket.is_correction else "place"]
    question = question.format(number=basket.replaces_number)
    return words["ask" if total else "ask_unread"].format(amount=amount, question=question)


def placed_line(proofs: Sequence[Proof], language: str) -> str:
    """Format the line that stands for how to pay in the confirmation of an order."""
    return _words(language)["placed" if _total(proofs) else "placed_unread"]


def _total(proofs: Sequence[Proof]) -> int:
    return total_read(proof.file for proof in proofs)


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])


def _state(order: Order) -> str:
    if order.status.is_paid:
        return "paid"
    return "expired" if order.status is OrderStatus.EXPIRED else "ended"
