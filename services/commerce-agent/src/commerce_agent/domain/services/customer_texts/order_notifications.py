"""Order notifications: their default texts, validation, rendering and WhatsApp templates."""

from collections.abc import Collection, Mapping
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH
from commerce_agent.domain.value_objects.text import paragraph
from llm_worker.domain.services.template_renderer import find_placeholders, render
from shared.kernel.errors import Detail, Invalid


class UnknownPlaceholder(Invalid):
    """``data['known']`` lists the valid placeholders."""

    code = "unknown_place"
    message = "The template has an unknown placeholder."


class NotificationKind(StrEnum):
    """The kind of an order notification. Most are named after the order event."""

    PAID = "order.paid"
    SHIPPED = "order.shipped"
    READY = "order.ready"
    """Shipped, for an order that the customer picks up."""
    REFUNDED = "order.refunded"
    """Sent for each full or partial refund."""
    UNMATCHED = "order.unmatched"
    """A payment that cannot be applied: too little, too much, too late or a duplicate."""
    EXPIRED = "order.expired"
    CANCELLED = "order.cancelled"
    """A deferred cancellation completed. Immediate ones are confirmed in the chat reply."""
    REMINDER = "order.reminder"
    """The stock reservation ends soon."""
    PROOF_REJECTED = "order.proof_rejected"
    HANDED_OVER = "order.handed_over"
    """Paid, for a cash or COD order whose goods had already left the shop."""
    LAPSED = "order.lapsed"
    """Expired, for a cash or COD order that the shop did not prepare in time."""

    @property
    def can_wait(self) -> bool:
        """True if it is held back during quiet hours, as the customer is not waiting for it."""
        return self in (NotificationKind.EXPIRED, NotificationKind.REMINDER)


PLACEHOLDERS: Final[Mapping[str, str]] = {
    "name": "Sari",
    "shop": "Kopi Braga",
    "number": "KB-2611-0042",
    "total": "Rp143.000",
    "amount": "Rp20.000",
    "items": "2 × Kopi Arabika 250g",
    "address": "Jl. Melati 5, Bandung",
    "tracking": "JNE 0123456789",
    "held_until": "18/12 15.30",
    "payment_link": "https://pay.example.com/KB-2611-0042",
    "receipt": "*Struk KB-2611-0042*\n1. Kopi Arabika 250g × 2 – Rp143.000\n*Total: Rp143.000*",
    "cash_due": "Rp143.000",
    "reason": "Dana belum masuk ke rekening kami",
}
"""All placeholders, with example values."""

_DEFAULT_NAME: Final = {"id": "Kak", "en": "there"}

DEFAULT_TEMPLATES: Final[Mapping[NotificationKind, Mapping[str, str]]] = {
    NotificationKind.PAID: {
        "id": "✅ Pembayaran *{{ total }}* untuk pesanan *{{ number }}* sudah kami terima. "
        "Terima kasih, {{ name }}! Pesanannya segera kami siapkan.\n\n{{ receipt }}",
        "en": "✅ We have received your payment of *{{ total }}* for order *{{ number }}*. "
        "Thank you, {{ name }}! We are getting it ready.\n\n{{ receipt }}",
    },
    NotificationKind.SHIPPED: {
        "id": "📦 Pesanan *{{ number }}* sudah dikirim.\nNomor resi: {{ tracking? }}\n"
        "Siapkan uang tunai *{{ cash_due? }}* untuk kurir ya.",
        "en": "📦 Order *{{ number }}* is on its way.\nTracking number: {{ tracking? }}\n"
        "Please have *{{ cash_due? }}* in cash ready for the courier.",
    },
    NotificationKind.READY: {
        "id": "🛍️ Pesanan *{{ number }}* sudah siap diambil. Kami tunggu ya, {{ name }}!\n"
        "Bayar *{{ cash_due? }}* di toko.",
        "en": "🛍️ Order *{{ number }}* is ready to be picked up. See you soon, {{ name }}!\n"
        "Please pay *{{ cash_due? }}* at the shop.",
    },
    NotificationKind.REFUNDED: {
        "id": "Dana *{{ amount }}* untuk pesanan *{{ number }}* sudah kami kembalikan. Waktu "
        "masuknya tergantung bank atau dompet digital yang dipakai.",
        "en": "We have refunded *{{ amount }}* for order *{{ number }}*. When it arrives depends "
        "on your bank or wallet.",
    },
    NotificationKind.UNMATCHED: {
        "id": "Kami menerima *{{ amount }}* untuk pesanan *{{ number }}*, tetapi dana ini tidak "
        "cocok dengan yang perlu dibayar. Tim kami akan mengurusnya dan mengabari di sini.",
        "en": "We have received *{{ amount }}* for order *{{ number }}*, but it does not match "
        "what there is to pay. Our team will see to it and let you know here.",
    },
    NotificationKind.EXPIRED: {
        "id": "Pesanan *{{ number }}* belum dibayar sampai batas waktunya, jadi barangnya kami "
        "lepas lagi. Masih berminat? Balas saja di sini ya, {{ name }}.",
        "en": "Order *{{ number }}* was not paid in time, so we no longer hold its items. Still "
        "interested? Just reply here, {{ name }}.",
    },
    NotificationKind.CANCELLED: {
        "id": "Pesanan *{{ number }}* sudah dibatalkan sesuai permintaan {{ name }}.",
        "en": "Order *{{ number }}* is cancelled, as you asked.",
    },
    NotificationKind.PROOF_REJECTED: {
        "id": "Maaf {{ name }}, bukti pembayaran pesanan *{{ number }}* belum bisa kami terima: "
        "{{ reason }}\nMohon bayar atau kirim bukti yang benar sebelum {{ held_until? }}.",
        "en": "Sorry {{ name }}, we could not accept the proof of payment for order "
        "*{{ number }}*: {{ reason }}\nPlease pay or send the right proof before "
        "{{ held_until? }}.",
    },
    NotificationKind.HANDED_OVER: {
        "id": "✅ Pembayaran *{{ total }}* untuk pesanan *{{ number }}* sudah kami terima. "
        "Terima kasih, {{ name }}!\n\n{{ receipt }}",
        "en": "✅ We have received your payment of *{{ total }}* for order *{{ number }}*. "
        "Thank you, {{ name }}!\n\n{{ receipt }}",
    },
    NotificationKind.LAPSED: {
        "id": "Maaf {{ name }}, pesanan *{{ number }}* tidak sempat kami proses, jadi batal. "
        "Masih berminat? Balas saja di sini ya.",
        "en": "Sorry {{ name }}, we did not get to order *{{ number }}* in time, so it has lapsed. "
        "Still interested? Just reply here.",
    },
    NotificationKind.REMINDER: {
        "id": "Halo {{ name }}, pesanan *{{ number }}* (*{{ total }}*) kami simpan sampai "
        "{{ held_until }}.\nBayar di sini: {{ payment_link? }}",
        "en": "Hi {{ name }}, we hold order *{{ number }}* (*{{ total }}*) for you until "
        "{{ held_until }}.\nPay here: {{ payment_link? }}",
    },
}


def validate_notification_template(template: str) -> str:
    """Validate and normalize a notification template.

    Raises:
        BadText: it is too long or contains control characters.
        InvalidTemplate: a placeholder is malformed.
        UnknownPlaceholder: a placeholder is not in `PLACEHOLDERS`.
    """
    cleaned = paragraph(template, field="text", longest=2000)
    require_known_placeholders(cleaned, PLACEHOLDERS)
    return cleaned


def require_known_placeholders(text: str, known: Collection[str]) -> None:
    """Check a text's placeholders. Raises `InvalidTemplate`, `UnknownPlaceholder`."""
    if unknown := sorted({each.name for each in find_placeholders(text)} - set(known)):
        raise UnknownPlaceholder(
            Detail("unknown placeholder: %(names)s", names=", ".join(unknown)),
            names=unknown,
            known=list(known),
        )


def render_notification(template: str, values: Mapping[str, str | None], language: str) -> str:
    """Render a notification, dropping each line whose placeholders are all empty."""
    known = {name: values.get(name) or None for name in PLACEHOLDERS}
    known["name"] = name_or_default(known["name"], language)
    lines = [line for line in template.split("\n") if _has_content(line, known)]
    text = render("\n".join(lines), {name: value or "" for name, value in known.items()})
    return text.strip()[:MAX_PART_LENGTH]


def name_or_default(name: str | None, language: str) -> str:
    """Return how to address a customer whose name may be unknown."""
    return name or _DEFAULT_NAME[language]


def _has_content(line: str, known: Mapping[str, str | None]) -> bool:
    found = find_placeholders(line)
    return not found or any(known[placeholder.name] for placeholder in found)


# Ready-made WhatsApp templates for the order notifications.
#
# They follow Meta's rules for the utility category: no promotion, and no variable at either end.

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
