"""The subjects of the platform's tickets in a member's language, for pages and alerts."""

from typing import Final

from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.ticket_texts import SystemText

INDONESIAN: Final = {
    "underpaid": "Pesanan %(number)s: pelanggan kurang bayar",
    "overpaid": "Pesanan %(number)s: pelanggan lebih bayar",
    "wrong_currency": "Pesanan %(number)s: dibayar dengan mata uang lain",
    "surplus": "Pesanan %(number)s: kembalikan kelebihan bayar",
    "unapplied": "Pesanan %(number)s: ada dana yang belum terpakai",
    "counted_twice": "Apakah uang %(number)s tercatat dua kali?",
    "paid_twice": "Pesanan %(number)s: dibayar dua kali",
    "paid_after_cancellation": "Pesanan %(number)s: dibayar setelah dibatalkan",
    "paid_though_called_off": "Pesanan %(number)s: terbayar sebelum sempat dibatalkan",
    "voucher_used_up": "Pesanan %(number)s: terlambat dibayar, dan vouchernya sudah habis",
    "paid_after_expiry": "Pesanan %(number)s: terlambat dibayar dan stok habis",
    "proof_sold_out": "Pesanan %(number)s: bukti pembayaran terlambat dan stok habis",
    "proof_unfiled": "Pelanggan mengirim file yang mungkin bukti bayar",
    "proof_unmatched": "Ada bukti bayar yang belum terkait pesanan",
    "proof_unmatched_expired": "Pesanan %(number)s: kedaluwarsa saat bukti bayar masih menunggu",
    "proof_possible": "Pesanan %(number)s: kedaluwarsa, padahal pelanggan sempat mengirim berkas",
    "proof_unchecked": "Pesanan %(number)s: bukti pembayaran sudah sehari menunggu",
    "wrong_environment": "Pesanan %(number)s: pembayaran uji coba dan asli tertukar",
    "reversed": "Pesanan %(number)s: dana ditarik kembali oleh penyedia pembayaran",
    "refunded_elsewhere": "Pesanan %(number)s: dana dikembalikan lewat dasbor penyedia pembayaran",
    "refunded_twice": "Pesanan %(number)s: dana dikembalikan dua kali",
    "disputed": "Pesanan %(number)s: pelanggan menyanggah pembayaran",
    "provider_silent": "Pesanan %(number)s: penyedia pembayaran tidak merespons",
    "provider_refuses": "Pesanan %(number)s: link pembayaran gagal dibuat",
    "refund_refused": "Pesanan %(number)s: kembalikan dana secara manual",
    "refund_without_amount": "Pesanan %(number)s: dikembalikan sebagian, jumlah tidak diketahui",
    "unconfirmed": "Pesanan %(number)s: laporan pembayaran belum terkonfirmasi",
    "unreadable": "Pesanan %(number)s: status pembayaran tidak terbaca",
    "no_payment_account": "Pesanan %(number)s: beri tahu pelanggan cara membayar",
    "no_way_to_pay": "Pesanan %(number)s: beri tahu pelanggan cara membayar",
    "expiry_failed": "Pesanan %(number)s: barangnya masih ditahan",
    "correction_requested": "Pesanan %(number)s: pelanggan meminta perubahan",
    "cancellation_requested": "Pesanan %(number)s: pelanggan minta pembatalan",
    "rest_overdue": "Pesanan %(number)s: pelunasan lewat jatuh tempo",
    "couriers_refuse": "Biteship tidak memberikan tarif ongkir",
    "shipment_not_booked": "Pesanan %(number)s: kurir gagal dipesan",
    "shipment_outcome_unknown": "Pesanan %(number)s: periksa apakah kurir sudah dipesan",
    "shipment_unreachable": "Biteship tidak memberi status paket Anda",
    "shipment_order_changed": "Pesanan %(number)s: pesan kurir lagi",
    "shipment_order_differs": "Pesanan %(number)s: pemesanan kurirnya tidak sesuai lagi",
    "shipment_not_cancelled": "Pesanan %(number)s: pemesanan kurir tidak bisa dibatalkan",
    "shipment_courier_cancelled": "Pesanan %(number)s: kurir membatalkan pemesanan",
    "shipment_not_sent": (
        "Pesanan %(number)s: sudah ditandai dikirim, tetapi paket belum dibawa kurir"
    ),
    "shipment_held_up": "Pesanan %(number)s: paket tertahan",
    "shipment_returning": "Pesanan %(number)s: paket dikembalikan ke toko",
    "shipment_lost": "Pesanan %(number)s: paket hilang atau dimusnahkan",
    "unknown_payment": "Pembayaran %(amount)s tanpa pesanan",
    "unknown_report": "Laporan pembayaran tanpa pesanan",
    "return_requested": "Pesanan %(number)s: retur atau tukar barang",
    "model_failing": "AI tidak bisa menjawab: periksa model %(model)s",
    "order_called_off": "Pesanan %(number)s tampaknya batal",
    "reading_incomplete": "Mungkin ada penjualan atau pembayaran yang terlewat",
    "reading_failed": "AI tidak bisa membaca sebuah chat: periksa model %(model)s",
    "model_outage": "AI tidak bisa menjawab: periksa model %(model)s",
    "webhook_stopped": "Webhook dinonaktifkan: %(url)s",
    "expired_unheard": "Pesanan %(number)s kedaluwarsa saat WhatsApp terputus",
}


def subject_in(language: Language, text: SystemText) -> str:
    if language is Language.INDONESIAN and text.code in INDONESIAN:
        return INDONESIAN[text.code] % text.values
    return text.subject()
