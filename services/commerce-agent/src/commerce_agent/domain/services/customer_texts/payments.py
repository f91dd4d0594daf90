"""Localized payment status texts, including unapplied money and refunds."""

from collections.abc import Iterator, Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.money import Money

_TEXTS: Final = {
    "id": {
        "paid": "✅ Pembayaran pesanan *{number}* sudah kami terima. Terima kasih!",
        "confirmed": "⏳ Pembayaran pesanan *{number}* belum kami terima.",
        "unconfirmed": "⏳ Pembayaran pesanan *{number}* sedang kami pastikan ke penyedia "
        "pembayaran. Mohon jangan dibayar lagi ya; tim kami akan mengabari di sini.",
        "proof": "🔎 Bukti pembayaran untuk pesanan *{number}* sedang kami cek. Tidak perlu "
        "dibayar lagi; hasilnya kami kabari di sini.",
        "send_proof": "Kalau sudah membayar, kirim foto buktinya di sini supaya kami cek ya.",
        "mismatch": "⚠️ Untuk pesanan *{number}* kami menerima *{amount}*, tidak cocok dengan "
        "tagihannya *{total}*. Jadi pesanannya belum terbayar, dan tim kami akan mengurus dana "
        "itu.",
        "cancelled": "Pesanan *{number}* sudah dibatalkan, jadi tidak ada yang perlu dibayar.",
        "expired": "Waktu bayar pesanan *{number}* sudah habis, jadi tidak ada yang perlu dibayar.",
        "refunded": "Pesanan *{number}* dibatalkan setelah dibayar.",
        "reversed": "Pembayaran pesanan *{number}* ditarik lagi oleh penyedia pembayaran, jadi "
        "dananya tidak ada pada kami.",
        "spare": "Ada *{amount}* yang tidak terpakai untuk pesanan ini. Tim kami akan mengurusnya.",
        "due": "Pengembalian dana *{amount}* sedang diproses.",
        "returned": "Dana *{amount}* sudah kami kembalikan.",
    },
    "en": {
        "paid": "✅ We have received the payment of order *{number}*. Thank you!",
        "confirmed": "⏳ We have not received the payment of order *{number}* yet.",
        "unconfirmed": "⏳ We are confirming the payment of order *{number}* with the payment "
        "provider. Please do not pay again; our team will let you know here.",
        "proof": "🔎 We are checking your proof of payment for order *{number}*. There is no need "
        "to pay again; we will let you know here.",
        "send_proof": "If you have paid, please send a photo of the receipt here for us to check.",
        "mismatch": "⚠️ For order *{number}* we have received *{amount}*, which does not match its "
        "total of *{total}*. So it is not paid yet, and our team will see to that money.",
        "cancelled": "Order *{number}* is cancelled: there is nothing to pay.",
        "expired": "The time to pay order *{number}* is over: there is nothing to pay.",
        "refunded": "Order *{number}* was called off after it had been paid.",
        "reversed": "The payment provider took back the payment of order *{number}*, so we do not "
        "have that money.",
        "spare": "We have *{amount}* that this order does not need. Our team will see to it.",
        "due": "A refund of *{amount}* is on its way.",
        "returned": "We have refunded *{amount}*.",
    },
}


def payment_text(order: Order, payments: Sequence[Payment], language: str) -> str:
    """Format the payment status of a confirmed order and of all money received for it."""
    words = _TEXTS.get(language, _TEXTS["id"])
    unapplied = [money for each in payments if (money := unapplied_money(each))]
    unpaid = order.status is OrderStatus.CONFIRMED
    sentences = []
    if order.proof_at is not None:
        sentences.append(words["proof"].format(number=order.number))
    elif is_being_confirmed(order, payments):
        sentences.append(words["unconfirmed"].format(number=order.number))
    elif not (unpaid and unapplied):
        sentences.append(words[_state(order)].format(number=order.number))
        if unpaid and order.accepts_proof:
            sentences.append(words["send_proof"])
    total = format_money(order.total, language)
    sentences += [
        words["mismatch" if unpaid else "spare"].format(
            number=order.number, amount=format_money(money, language), total=total
        )
        for money in unapplied
    ]
    for payment in payments:
        for name, money in _refunds(payment):
            sentences.append(words[name].format(amount=format_money(money, language)))
    return "\n".join(sentences)


def is_being_confirmed(order: Order, payments: Sequence[Payment]) -> bool:
    """Check whether an unpaid order has an unconfirmed payment, so it must not be called unpaid."""
    is_reported = order.proof_at is not None or any(each.unconfirmed for each in payments)
    return is_reported and not order.status.is_paid


def unapplied_money(payment: Payment) -> Money | None:
    """Return the money that is neither applied to the order nor being refunded."""
    due = payment.refund_due.amount if payment.refund_due else 0
    left = payment.balance.unapplied - due
    return Money(left, payment.balance.currency) if left > 0 else None


def _refunds(payment: Payment) -> Iterator[tuple[str, Money]]:
    if payment.balance.refunded:
        yield "returned", Money(payment.balance.refunded, payment.balance.currency)
    if payment.refund_due is not None:
        yield "due", payment.refund_due


def _state(order: Order) -> str:
    if order.status.is_paid:
        return "paid"
    return "reversed" if order.is_reversed else order.status.value
