"""Translations for the sandbox payment page."""

import re
from collections.abc import Mapping
from typing import Final

from commerce_agent.application.ports.payments.stores import SandboxState

TEXTS: Final[Mapping[str, Mapping[str, str]]] = {
    "id": {
        "title": "Pembayaran",
        "sandbox": "Uji coba: bukan uang sungguhan",
        "total": "Total pembayaran",
        "paid": "Dibayar",
        "until": "Bayar sebelum",
        "details": "Rincian pesanan",
        "reference": "Nomor pembayaran",
        "pay": "Bayar",
        "try": "Coba kejadian lain",
        "try_hint": "Lihat apa yang dilakukan toko saat pembayaran tidak berjalan mulus.",
        "fail": "Pembayaran gagal",
        "fail_hint": "Ditolak; pelanggan boleh mencoba lagi",
        "expire": "Waktu habis",
        "expire_hint": "Halaman ini ditutup tanpa dibayar",
        "pay_told_twice": "Bayar, kabar terkirim dua kali",
        "pay_told_twice_hint": "Toko tetap menghitungnya sekali",
        "pay_other": "Bayar jumlah lain",
        "pay_other_hint": "Kurang atau lebih dari tagihan",
        "amount": "Jumlah",
        "back": "Kembali ke toko",
        "chat": "Kembali ke WhatsApp; toko akan mengabari Anda di sana.",
        "language": "English",
        "untold": "Toko belum dapat menerima kabar ini; toko akan menanyakannya sendiri.",
    },
    "en": {
        "title": "Payment",
        "sandbox": "Test mode: no real money moves",
        "total": "Total to pay",
        "paid": "Paid",
        "until": "Pay before",
        "details": "Order details",
        "reference": "Payment number",
        "pay": "Pay",
        "try": "Try something else",
        "try_hint": "See what the shop does when a payment does not go smoothly.",
        "fail": "Payment fails",
        "fail_hint": "Declined; the customer may try again",
        "expire": "Time runs out",
        "expire_hint": "This page closes without a payment",
        "pay_told_twice": "Pay, and tell the shop twice",
        "pay_told_twice_hint": "The shop still counts it once",
        "pay_other": "Pay another amount",
        "pay_other_hint": "Less or more than the bill",
        "amount": "Amount",
        "back": "Back to the shop",
        "chat": "Go back to WhatsApp; the shop will write to you there.",
        "language": "Bahasa Indonesia",
        "untold": "The shop cannot hear this at the moment; it will ask by itself.",
    },
}

OUTCOMES: Final[Mapping[str, Mapping[SandboxState, tuple[str, str]]]] = {
    "id": {
        SandboxState.PAID: ("Pembayaran berhasil", "Terima kasih."),
        SandboxState.FAILED: ("Pembayaran gagal", "Tidak ada yang dibayar. Silakan coba lagi."),
        SandboxState.EXPIRED: ("Waktu pembayaran habis", "Minta tautan baru kepada toko."),
        SandboxState.CANCELLED: ("Pembayaran dibatalkan", "Toko telah menutup halaman ini."),
    },
    "en": {
        SandboxState.PAID: ("Payment successful", "Thank you."),
        SandboxState.FAILED: ("Payment failed", "Nothing was paid. Please try again."),
        SandboxState.EXPIRED: ("The time to pay is over", "Ask the shop for a new link."),
        SandboxState.CANCELLED: ("Payment cancelled", "The shop has closed this page."),
    },
}

_LANGUAGE = re.compile(r"\b(id|en)\b", re.IGNORECASE)


def language_of(wanted: str | None, accepted: str, shop: str) -> str:
    """Choose the language: the one selected, else the browser's first, else the shop's."""
    if wanted is not None and wanted in TEXTS:
        return wanted
    match = _LANGUAGE.search(accepted)
    return match[1].lower() if match else shop
