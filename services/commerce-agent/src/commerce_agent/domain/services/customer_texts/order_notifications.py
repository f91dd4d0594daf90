"""What customers are told of their orders, in words that each shop may choose."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH
from commerce_agent.domain.value_objects.text import paragraph
from llm_worker.domain.services.template_renderer import find_placeholders, render
from shared.kernel.errors import Invalid


class UnknownPlaceholder(Invalid):
    """The template has a place for which there is no value. ``data['known']`` lists them."""

    code = "unknown_place"
    message = "The template has a place for which there is no value. ``data['known']`` lists them."


class NotificationKind(StrEnum):
    """What is told; most carry the name of the order's event."""

    PAID = "order.paid"
    SHIPPED = "order.shipped"
    READY = "order.ready"
    """Shipped, where the customer fetches it."""
    REFUNDED = "order.refunded"
    """Money went back, all or a part: once for each time."""
    UNMATCHED = "order.unmatched"
    """Money came that does not pay the order: too little, too much, too late or twice."""
    EXPIRED = "order.expired"
    CANCELLED = "order.cancelled"
    """As the customer wished, once it was known that nobody has paid; else the chat says so."""
    REMINDER = "order.reminder"
    """The hold ends soon."""

    @property
    def can_wait(self) -> bool:
        """Whether it is told after the quiet hours: the customer is not waiting for it."""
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
}
"""Every value that a template may have, with an example."""

_NAMELESS: Final = {"id": "Kak", "en": "there"}

DEFAULT_TEMPLATES: Final[Mapping[NotificationKind, Mapping[str, str]]] = {
    NotificationKind.PAID: {
        "id": "✅ Pembayaran *{{ total }}* untuk pesanan *{{ number }}* sudah kami terima. "
        "Terima kasih, {{ name }}! Pesanannya segera kami siapkan.",
        "en": "✅ We have received your payment of *{{ total }}* for order *{{ number }}*. "
        "Thank you, {{ name }}! We are getting it ready.",
    },
    NotificationKind.SHIPPED: {
        "id": "📦 Pesanan *{{ number }}* sudah dikirim.\nNomor resi: {{ tracking? }}",
        "en": "📦 Order *{{ number }}* is on its way.\nTracking number: {{ tracking? }}",
    },
    NotificationKind.READY: {
        "id": "🛍️ Pesanan *{{ number }}* sudah siap diambil. Kami tunggu ya, {{ name }}!",
        "en": "🛍️ Order *{{ number }}* is ready to be picked up. See you soon, {{ name }}!",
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
    NotificationKind.REMINDER: {
        "id": "Halo {{ name }}, pesanan *{{ number }}* (*{{ total }}*) kami simpan sampai "
        "{{ held_until }}.\nBayar di sini: {{ payment_link? }}",
        "en": "Hi {{ name }}, we hold order *{{ number }}* (*{{ total }}*) for you until "
        "{{ held_until }}.\nPay here: {{ payment_link? }}",
    },
}


def validate_notification_template(template: str) -> str:
    """A template as it is kept.

    Raises:
        BadText: it is empty in effect, too long or cannot be read.
        InvalidTemplate: a place is no name.
        UnknownPlaceholder: there is no such value.
    """
    kept = paragraph(template, field="text", longest=2000)
    unknown = sorted({place.name for place in find_placeholders(kept)} - PLACEHOLDERS.keys())
    if unknown:
        raise UnknownPlaceholder(
            f"there is no {', '.join(unknown)}", names=unknown, known=list(PLACEHOLDERS)
        )
    return kept


def render_notification(template: str, values: Mapping[str, str | None], language: str) -> str:
    """The message. ``{{ tracking? }}`` may be missing, and takes a line with it that has nothing
    else to say; so does every other value that there is not."""
    known = {name: values.get(name) or None for name in PLACEHOLDERS}
    known["name"] = known["name"] or _NAMELESS[language]
    lines = [line for line in template.split("\n") if _speaks(line, known)]
    text = render("\n".join(lines), {name: value or "" for name, value in known.items()})
    return text.strip()[:MAX_PART_LENGTH]


def _speaks(line: str, known: Mapping[str, str | None]) -> bool:
    found = find_placeholders(line)
    return not found or any(known[place.name] for place in found)
