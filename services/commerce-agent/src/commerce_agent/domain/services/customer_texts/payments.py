"""Localized texts about payments: how to pay, statuses, refunds and the receipt."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.orders import (
    deadline_text,
    receipt_text,
)
from commerce_agent.domain.services.customer_texts.payment_methods import (
    instructions_text,
    payment_head,
)
from commerce_agent.domain.services.customer_texts.proofs import proof_text
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.bank_readings import has_known_time
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.money import Money

_TEXTS: Final = {
    "id": {
        "paid": "✅ Pembayaran pesanan *{number}* sudah kami terima. Terima kasih!",
        "collected": "✅ Pesanan *{number}* sudah dibayar ke kurir. Terima kasih!",
        "confirmed": "⏳ Pembayaran pesanan *{number}* belum kami terima.",
        "unconfirmed": "⏳ Pembayaran pesanan *{number}* sedang kami pastikan ke penyedia "
        "pembayaran. Mohon jangan dibayar lagi ya; tim kami akan mengabari di sini.",
        "part_paid": "Untuk pesanan *{number}* sudah kami terima *{paid}*. Sisanya *{due}*.",
        "send_proof": "Kalau sudah membayar, kirim foto buktinya di sini supaya kami cek ya.",
        "mismatch": "⚠️ Untuk pesanan *{number}* kami menerima *{amount}*, tidak cocok dengan "
        "tagihannya *{total}*. Jadi pesanannya belum terbayar, dan tim kami akan mengurus dana "
        "itu.",
        "cancelled": "Pesanan *{number}* sudah dibatalkan, jadi tidak ada yang perlu dibayar.",
        "expired": "Waktu bayar pesanan *{number}* sudah habis, jadi tidak ada yang perlu dibayar.",
        "refunded": "Pesanan *{number}* dibatalkan setelah dibayar.",
        "reversed": "Pembayaran pesanan *{number}* ditarik lagi oleh penyedia pembayaran, jadi "
        "dananya tidak ada pada kami.",
        "corrected": "Pembayaran pesanan *{number}* keliru kami catat, dan catatan itu sudah kami "
        "koreksi. Kalau sudah membayar, kabari kami di sini ya.",
        "waived": "• {amount} – tidak perlu dibayar",
        "credited": "• {amount} – barang diretur",
        "spare": "Ada *{amount}* yang tidak terpakai untuk pesanan ini. Tim kami akan mengurusnya.",
        "due": "Pengembalian dana *{amount}* sedang diproses.",
        "returned": "Dana *{amount}* sudah kami kembalikan.",
    },
    "en": {
        "paid": "✅ We have received the payment of order *{number}*. Thank you!",
        "collected": "✅ Order *{number}* was paid to the courier. Thank you!",
        "confirmed": "⏳ We have not received the payment of order *{number}* yet.",
        "unconfirmed": "⏳ We are confirming the payment of order *{number}* with the payment "
        "provider. Please do not pay again; our team will let you know here.",
        "part_paid": "For order *{number}* we have received *{paid}*. *{due}* is still due.",
        "send_proof": "If you have paid, please send a photo of the receipt here for us to check.",
        "mismatch": "⚠️ For order *{number}* we have received *{amount}*, which does not match its "
        "total of *{total}*. So it is not paid yet, and our team will see to that money.",
        "cancelled": "Order *{number}* is cancelled: there is nothing to pay.",
        "expired": "The time to pay order *{number}* is over: there is nothing to pay.",
        "refunded": "Order *{number}* was called off after it had been paid.",
        "reversed": "The payment provider took back the payment of order *{number}*, so we do not "
        "have that money.",
        "corrected": "We recorded a payment of order *{number}* by mistake, and have corrected "
        "that. If you have paid, please tell us here.",
        "waived": "• {amount} – waived",
        "credited": "• {amount} – items returned",
        "spare": "We have *{amount}* that this order does not need. Our team will see to it.",
        "due": "A refund of *{amount}* is on its way.",
        "returned": "We have refunded *{amount}*.",
    },
}


def payment_text(
    order: Order, payments: Sequence[Payment], language: str, *, checking: str = ""
) -> str:
    """Format the payment status of a confirmed order and of all money received for it.

    ``checking`` tells of a proof that may pay the order, and then stands for its status.
    """
    words = _TEXTS.get(language, _TEXTS["id"])
    unapplied = [money for each in payments if (money := unapplied_money(each))]
    unpaid = order.customer_status is OrderStatus.CONFIRMED
    sentences = []
    if checking or order.proof_at is not None:
        sentences.append(checking or proof_text([order], language))
    elif is_being_confirmed(order, payments):
        sentences.append(words["unconfirmed"].format(number=order.number))
    elif unpaid and order.gross_paid > 0:
        paid = format_money(Money(order.gross_paid, order.currency), language)
        due = format_money(order.customer_due, language)
        sentences.append(words["part_paid"].format(number=order.number, paid=paid, due=due))
    elif not (unpaid and unapplied):
        sentences.append(words[_state(order, payments)].format(number=order.number))
        has_money = order.status.is_paid or any(each.balance.captured for each in payments)
        if order.needs_proof and not has_money:
            sentences.append(words["send_proof"])
    total = format_money(order.total, language)
    sentences += [
        words["mismatch" if unpaid and not order.is_part_paid else "spare"].format(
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


def _state(order: Order, payments: Sequence[Payment]) -> str:
    if order.status.is_paid:
        return "paid"
    if order.is_paid_by_customer:
        return "collected"
    if not order.is_reversed:
        return order.status.value
    return "corrected" if payments and payments[-1].reversed_by else "reversed"


_CODE_TEXTS: Final = {
    "id": {
        "qris": "Simpan gambar QRIS-nya, lalu pindai dari galeri di aplikasi bank atau e-wallet.",
        "account": "Transfer ke virtual account {bank}:\n*{code}*",
        "bill": "Di aplikasi {bank}, pilih Bayar.\nKode perusahaan: *{biller}*\n"
        "Kode bayar: *{code}*",
        "until": "Bayar sebelum {until}. Pembayaran dicek otomatis, tidak perlu kirim bukti.",
        "sandbox": "Ini uji coba, tanpa uang sungguhan. Bayar di sini: {url}",
    },
    "en": {
        "qris": "Save the QRIS image, then scan it from the gallery in your bank or e-wallet app.",
        "account": "Transfer to this {bank} virtual account:\n*{code}*",
        "bill": "In the {bank} app, choose Pay.\nCompany code: *{biller}*\nPayment code: *{code}*",
        "until": "Please pay before {until}. We see it automatically, so no receipt is needed.",
        "sandbox": "This is a test, without real money. Pay here: {url}",
    },
}


def code_text(order: Order, payment: Payment, language: str, *, until: str) -> str:
    """Format how to pay with the payment's code. A QRIS code is sent beside it, as an image."""
    code = payment.code
    method = payment.code_method
    assert code is not None
    assert method is not None
    words = _CODE_TEXTS.get(language, _CODE_TEXTS["id"])
    code_kind = "bill" if code.biller else "account" if method.bank else "qris"
    keys = [code_kind, "until", *(["sandbox"] if payment.url else [])]
    steps = "\n".join(words[key] for key in keys).format(
        number=order.number,
        amount=format_money(payment.amount, language),
        bank=method.bank,
        code=code.value,
        biller=code.biller,
        until=until,
        url=payment.url,
    )
    return f"{payment_head(order, payment.amount, language)}\n{steps}"


@dataclass(frozen=True, slots=True)
class PaymentInstructions:
    text: str
    image: str | None = None
    """The media store path of the QRIS code, static or from a provider."""

    @property
    def steps(self) -> str:
        """The text without its first line, which names the order and the amount."""
        return self.text.partition("\n")[2]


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
    deadline = order.deadline_ahead(now)
    until = deadline_text(deadline, language, timezone=timezone, now=now) if deadline else ""
    text = instructions_text(order, settings, language, until=until)
    return PaymentInstructions(text, settings.qris_image if method is PaymentMethod.QRIS else None)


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
    parts = [each for each in payments if order.id in each.applied]
    rows = [(_method_name(order, each, language), _paid_when(each, timezone)) for each in parts]
    unpaid = {
        "credited": order.refunds.amount_credited,
        "waived": order.written_off_as(WriteOffKind.WAIVED),
    }
    if len(parts) <= 1 and not any(unpaid.values()):  # a free order has no payment
        method, paid_at = rows[0] if rows else ("", _local_time(order.confirmed_at, timezone))
        return receipt_text(order, language, method=method, paid_at=paid_at)
    amounts = [Money(each.gross_applied[order.id], order.currency) for each in parts]
    lines = [
        f"• {format_money(amount, language)} – {', '.join(filter(None, row))}"
        for amount, row in zip(amounts, rows, strict=True)
    ]
    words = _TEXTS.get(language, _TEXTS["id"])
    lines += [
        words[name].format(amount=format_money(Money(amount, order.currency), language))
        for name, amount in unpaid.items()
        if amount
    ]
    head = receipt_text(order, language, method="", paid_at="").rstrip()
    return "\n".join((head, *lines))


def _method_name(order: Order, payment: Payment, language: str) -> str:
    """Name how the customer paid. A courier's remittance is not their own transfer."""
    method = payment.method
    is_remitted = order.is_collected_by_courier and payment.is_recorded and method != "cash"
    if is_remitted or payment.is_advance:
        return "COD"
    return _METHODS.get(language, _METHODS["id"]).get(method) or method.replace("_", " ").upper()


def _paid_when(payment: Payment, timezone: str) -> str:
    paid_at = payment.paid_at
    if paid_at and not has_known_time(paid_at, payment.amount.currency, timezone):
        return f"{paid_at.astimezone(ZoneInfo(timezone)):%d/%m/%Y}"
    return _local_time(paid_at or payment.received_at, timezone)


def _local_time(moment: datetime | None, timezone: str) -> str:
    return f"{moment.astimezone(ZoneInfo(timezone)):%d/%m/%Y %H.%M}" if moment else ""
