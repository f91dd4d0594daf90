"""Localized instructions for paying with a provider's QRIS code or virtual account."""

from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.text.money_format import format_money

_TEXTS: Final = {
    "id": {
        "head": "💳 Pembayaran pesanan *{number}*: *{amount}*",
        "qris": "Simpan gambar QRIS-nya, lalu pindai dari galeri di aplikasi bank atau e-wallet.",
        "account": "Transfer ke virtual account {bank}:\n*{code}*",
        "bill": "Di aplikasi {bank}, pilih Bayar.\nKode perusahaan: *{biller}*\n"
        "Kode bayar: *{code}*",
        "until": "Bayar sebelum {until}. Pembayaran dicek otomatis, tidak perlu kirim bukti.",
        "sandbox": "Ini uji coba, tanpa uang sungguhan. Bayar di sini: {url}",
    },
    "en": {
        "head": "💳 Payment of order *{number}*: *{amount}*",
        "qris": "Save the QRIS image, then scan it from the gallery in your bank or e-wallet app.",
        "account": "Transfer to this {bank} virtual account:\n*{code}*",
        "bill": "In the {bank} app, choose Pay.\nCompany code: *{biller}*\nPayment code: *{code}*",
        "until": "Please pay before {until}. We see it automatically, so no receipt is needed.",
        "sandbox": "This is a test, without real money. Pay here: {url}",
    },
}


def code_text(order: Order, payment: Payment, language: str, *, until: str) -> str:
    """Format how to pay with the payment's code. A QRIS code is sent beside it, as an image."""
    code, method = payment.code, payment.code_method
    assert code is not None
    assert method is not None
    words = _TEXTS.get(language, _TEXTS["id"])
    code_kind = "bill" if code.biller else "account" if method.bank else "qris"
    keys = ["head", code_kind, "until", *(["sandbox"] if payment.url else [])]
    return "\n".join(words[key] for key in keys).format(
        number=order.number,
        amount=format_money(payment.amount, language),
        bank=method.bank,
        code=code.value,
        biller=code.biller,
        until=until,
        url=payment.url,
    )
