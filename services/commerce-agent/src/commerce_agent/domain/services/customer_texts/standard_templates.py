"""Ready-made WhatsApp templates for the order notifications.

They follow Meta's rules for the utility category: no promotion, and no variable at either end.
"""

from collections.abc import Mapping
from typing import Final

from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind

STANDARD_TEMPLATES: Final[Mapping[NotificationKind, Mapping[str, str]]] = {
    NotificationKind.PAID: {
        "id": "Pembayaran {{total}} untuk pesanan {{number}} sudah kami terima. Terima kasih!",
        "en": "We have received your payment of {{total}} for order {{number}}. Thank you!",
    },
    NotificationKind.SHIPPED: {
        "id": "Pesanan {{number}} sudah dikirim. Nomor resi: {{tracking}}. Balas pesan ini jika "
        "ada pertanyaan.",
        "en": "Your order {{number}} is on its way. Tracking number: {{tracking}}. Reply to this "
        "message if you have a question.",
    },
    NotificationKind.READY: {
        "id": "Pesanan {{number}} sudah siap diambil. Kami tunggu kedatangannya.",
        "en": "Your order {{number}} is ready to be picked up. See you soon.",
    },
    NotificationKind.REFUNDED: {
        "id": "Dana {{amount}} untuk pesanan {{number}} sudah kami kembalikan. Waktu masuknya "
        "tergantung bank atau dompet digital yang dipakai.",
        "en": "We have refunded {{amount}} for order {{number}}. When it arrives depends on your "
        "bank or wallet.",
    },
    NotificationKind.UNMATCHED: {
        "id": "Kami menerima {{amount}} untuk pesanan {{number}}, tetapi jumlahnya tidak cocok "
        "dengan tagihan. Balas pesan ini agar tim kami bisa mengurusnya.",
        "en": "We have received {{amount}} for order {{number}}, but it does not match the amount "
        "due. Reply to this message so that our team can resolve it.",
    },
    NotificationKind.EXPIRED: {
        "id": "Pesanan {{number}} belum dibayar sampai batas waktunya, jadi tidak kami proses.",
        "en": "Your order {{number}} was not paid in time, so we will not process it.",
    },
    NotificationKind.CANCELLED: {
        "id": "Pesanan {{number}} sudah dibatalkan sesuai permintaan.",
        "en": "Your order {{number}} is cancelled, as you asked.",
    },
    NotificationKind.PROOF_REJECTED: {
        "id": "Bukti pembayaran pesanan {{number}} belum bisa kami terima. Alasannya: {{reason}}. "
        "Balas pesan ini dengan bukti yang benar.",
        "en": "We could not accept the proof of payment for order {{number}}. The reason: "
        "{{reason}}. Reply to this message with the right proof.",
    },
    NotificationKind.HANDED_OVER: {
        "id": "Pembayaran tunai {{total}} untuk pesanan {{number}} sudah kami catat. Terima kasih!",
        "en": "We have recorded your cash payment of {{total}} for order {{number}}. Thank you!",
    },
    NotificationKind.LAPSED: {
        "id": "Mohon maaf, pesanan {{number}} tidak sempat kami proses, jadi pesanannya batal.",
        "en": "We are sorry that we did not get to order {{number}} in time, so it has lapsed.",
    },
    NotificationKind.REMINDER: {
        "id": "Pesanan {{number}} sebesar {{total}} menunggu pembayaran sampai {{held_until}}. "
        "Balas pesan ini jika perlu bantuan untuk membayar.",
        "en": "Your order {{number}} of {{total}} awaits payment until {{held_until}}. Reply to "
        "this message if you need help with paying.",
    },
}
