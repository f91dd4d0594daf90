"""Order notifications: their default texts, validation, rendering and WhatsApp templates."""

from collections.abc import Collection, Mapping
from enum import StrEnum
from typing import Final, Literal

from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH
from commerce_agent.domain.value_objects.orders.selling import initials
from commerce_agent.domain.value_objects.text import paragraph
from llm_worker.domain.services.template_renderer import find_placeholders, render
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money


class UnknownPlaceholder(Invalid):
    """``data['known']`` lists the valid placeholders."""

    code = "unknown_place"
    message = "The template has an unknown placeholder."


class NotificationKind(StrEnum):
    """The kind of an order notification. Most are named after the order event."""

    PAID = "order.paid"
    SHIPPED = "order.shipped"
    TRACKING_SET = "order.tracking_set"
    """A shipped order's tracking number came late or was corrected."""
    READY = "order.ready"
    """Shipped, for an order that the customer picks up."""
    REFUNDED = "order.refunded"
    """Sent for each full or partial refund."""
    UNMATCHED = "order.unmatched"
    """A payment that cannot be applied: too little, too much, too late or a duplicate."""
    EXPIRED = "order.expired"
    CANCELLED = "order.cancelled"
    """The customer's own cancellation completed late. An immediate one is confirmed in the chat."""
    REMINDER = "order.reminder"
    """The stock reservation ends soon."""
    PROOF_REJECTED = "order.proof_rejected"
    HANDED_OVER = "order.handed_over"
    """Paid, for a cash or COD order whose goods had already left the shop."""
    LAPSED = "order.lapsed"
    """Expired, for a cash or COD order that the shop did not prepare in time."""
    PART_PAID = "order.part_paid"
    REST_DUE = "order.rest_due"
    CORRECTED = "order.corrected"
    CORRECTION_DECLINED = "order.correction_declined"
    CANCELLED_BY_SHOP = "order.cancelled_by_shop"
    RETURNED = "order.returned"
    """Cancelled by staff, for a parcel that was refused or not collected."""
    PAYMENT_REVERSED = "order.payment_reversed"
    """Staff took back a payment that they had recorded."""
    RETURN_MOVED = "return.moved"
    """Staff took a step in a return or an exchange."""

    @property
    def is_asked_for(self) -> bool:
        """True if, for a silent order, it is queued only when a person asks for it."""
        return self in (
            NotificationKind.CANCELLED,
            NotificationKind.CANCELLED_BY_SHOP,
            NotificationKind.CORRECTED,
            NotificationKind.CORRECTION_DECLINED,
            NotificationKind.PAYMENT_REVERSED,
            NotificationKind.REST_DUE,
            NotificationKind.RETURNED,
        )

    @property
    def can_wait(self) -> bool:
        """True if it is held back during quiet hours, as the customer is not waiting for it."""
        return self in (NotificationKind.EXPIRED, NotificationKind.REMINDER)


PLACEHOLDERS: Final[Mapping[str, str]] = {
    "name": "Sari",
    "shop": "Toko Contoh",
    "number": "KB-2611-0042",
    "total": "Rp143.000",
    "amount": "Rp20.000",
    "items": "2 × Produk Contoh",
    "address": "Jl. Melati 5, Bandung",
    "tracking": "JNE 0123456789",
    "held_until": "18/12 15.30",
    "payment_link": "https://pay.example.com/KB-2611-0042",
    "receipt": "*Struk KB-2611-0042*\n1. Produk Contoh × 2 – Rp143.000\n*Total: Rp143.000*",
    "cash_due": "Rp143.000",
    "reason": "Dana belum masuk ke rekening kami",
    "amount_due": "Rp123.000",
    "due_now": "Rp50.000",
    "due_date": "24 Desember 2026",
    "summary": "📦 Pesanan *KB-2611-0042*: menunggu pembayaran\n"
    "1. Produk Contoh × 2 – Rp143.000\n*Total: Rp143.000*\nDiambil di toko",
    "how_to_pay": "Transfer ke:\nBCA *1234567890* a.n. Dewi",
    "money_note": "Dana *Rp143.000* yang sudah kami terima akan kami kembalikan.",
    "return_step": "📦 Barang retur pesanan *KB-2611-0042* sudah kami terima.",
}
"""All placeholders, with example values."""

_DEFAULT_NAME: Final = {"id": "Kak", "en": "there"}

DEFAULT_TEMPLATES: Final[Mapping[NotificationKind, Mapping[str, str]]] = {
    NotificationKind.PAID: {
        "id": "✅ Pembayaran *{{ amount }}* untuk pesanan *{{ number }}* sudah kami terima. "
        "Terima kasih, {{ name }}! Pesanannya segera kami siapkan.\n{{ money_note? }}\n\n"
        "{{ receipt }}",
        "en": "✅ We have received your payment of *{{ amount }}* for order *{{ number }}*. "
        "Thank you, {{ name }}! We are getting it ready.\n{{ money_note? }}\n\n{{ receipt }}",
    },
    NotificationKind.SHIPPED: {
        "id": "📦 Pesanan *{{ number }}* sudah dikirim.\nNomor resi: {{ tracking? }}\n"
        "Siapkan uang tunai *{{ cash_due? }}* untuk kurir ya.\n{{ money_note? }}",
        "en": "📦 Order *{{ number }}* is on its way.\nTracking number: {{ tracking? }}\n"
        "Please have *{{ cash_due? }}* in cash ready for the courier.\n{{ money_note? }}",
    },
    NotificationKind.TRACKING_SET: {
        "id": "📦 Nomor resi terbaru untuk pesanan *{{ number }}*: {{ tracking }}",
        "en": "📦 The tracking number of order *{{ number }}* is now: {{ tracking }}",
    },
    NotificationKind.READY: {
        "id": "🛍️ Pesanan *{{ number }}* sudah siap diambil. Kami tunggu ya, {{ name }}!\n"
        "Bayar *{{ cash_due? }}* di toko.\n{{ money_note? }}",
        "en": "🛍️ Order *{{ number }}* is ready to be picked up. See you soon, {{ name }}!\n"
        "Please pay *{{ cash_due? }}* at the shop.\n{{ money_note? }}",
    },
    NotificationKind.REFUNDED: {
        "id": "Dana *{{ amount }}* untuk pesanan *{{ number }}* sudah kami kembalikan. Kalau lewat "
        "bank atau dompet digital, dananya bisa perlu waktu untuk masuk.\n{{ money_note? }}",
        "en": "We have refunded *{{ amount }}* for order *{{ number }}*. If it goes to a bank "
        "or wallet, it can take time to arrive.\n{{ money_note? }}",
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
        "id": "✅ Pembayaran *{{ amount }}* untuk pesanan *{{ number }}* sudah kami terima. "
        "Terima kasih, {{ name }}!\n{{ money_note? }}\n\n{{ receipt }}",
        "en": "✅ We have received your payment of *{{ amount }}* for order *{{ number }}*. "
        "Thank you, {{ name }}!\n{{ money_note? }}\n\n{{ receipt }}",
    },
    NotificationKind.LAPSED: {
        "id": "Maaf {{ name }}, pesanan *{{ number }}* tidak sempat kami proses, jadi batal. "
        "Masih berminat? Balas saja di sini ya.",
        "en": "Sorry {{ name }}, we did not get to order *{{ number }}* in time, so it has lapsed. "
        "Still interested? Just reply here.",
    },
    NotificationKind.REMINDER: {
        "id": "Halo {{ name }}, pesanan *{{ number }}* (*{{ total }}*) kami simpan sampai "
        "{{ held_until }}. Mohon bayar *{{ due_now }}* sebelum itu ya.\n\n{{ how_to_pay? }}",
        "en": "Hi {{ name }}, we hold order *{{ number }}* (*{{ total }}*) for you until "
        "{{ held_until }}. Please pay *{{ due_now }}* before then.\n\n{{ how_to_pay? }}",
    },
    NotificationKind.PART_PAID: {
        "id": "Pembayaran *{{ amount }}* untuk pesanan *{{ number }}* sudah kami terima. Terima "
        "kasih, {{ name }}!\nSisa yang perlu dibayar: *{{ amount_due }}* dari total {{ total }}.\n"
        "Jatuh tempo: {{ due_date? }}",
        "en": "We have received *{{ amount }}* for order *{{ number }}*. Thank you, {{ name }}!\n"
        "Still to pay: *{{ amount_due }}* of {{ total }}.\nDue: {{ due_date? }}",
    },
    NotificationKind.REST_DUE: {
        "id": "Halo {{ name }}, izin mengingatkan pesanan *{{ number }}* ya:\n{{ items }}\n"
        "Sisa pembayarannya *{{ amount_due }}*, jatuh tempo {{ due_date }}. Terima kasih 🙏\n\n"
        "{{ how_to_pay? }}",
        "en": "Hi {{ name }}, a friendly reminder of order *{{ number }}*:\n{{ items }}\n"
        "The rest, *{{ amount_due }}*, is due on {{ due_date }}. Thank you 🙏\n\n"
        "{{ how_to_pay? }}",
    },
    NotificationKind.CORRECTED: {
        "id": "Halo {{ name }}, pesanan {{ number }} sudah kami perbarui:\n\n{{ summary }}\n"
        "{{ money_note? }}\n\n{{ how_to_pay? }}",
        "en": "Hi {{ name }}, we have updated order {{ number }}:\n\n{{ summary }}\n"
        "{{ money_note? }}\n\n{{ how_to_pay? }}",
    },
    NotificationKind.CORRECTION_DECLINED: {
        "id": "Maaf {{ name }}, permintaan untuk pesanan *{{ number }}* tidak bisa "
        "kami lakukan: {{ reason }}",
        "en": "Sorry {{ name }}, we cannot do what you asked for order "
        "*{{ number }}*: {{ reason }}",
    },
    NotificationKind.CANCELLED_BY_SHOP: {
        "id": "Halo {{ name }}, pesanan *{{ number }}* sudah dibatalkan.\n{{ money_note? }}\n"
        "Ada pertanyaan? Balas saja di sini.",
        "en": "Hi {{ name }}, we have cancelled order *{{ number }}*.\n{{ money_note? }}\n"
        "Any questions? Just reply here.",
    },
    NotificationKind.RETURNED: {
        "id": "Halo {{ name }}, pesanan *{{ number }}* tidak jadi diterima dan barangnya sudah "
        "kembali ke stok kami, jadi pesanannya dibatalkan.\n{{ money_note? }}\n"
        "Masih berminat? Balas saja di sini.",
        "en": "Hi {{ name }}, order *{{ number }}* was not taken and its items are back in our "
        "stock, so we have cancelled it.\n{{ money_note? }}\nStill interested? Just reply here.",
    },
    NotificationKind.PAYMENT_REVERSED: {
        "id": "Maaf {{ name }}, ada koreksi: pembayaran *{{ amount }}* untuk pesanan "
        "*{{ number }}* keliru kami catat, jadi catatan itu tidak berlaku.\n"
        "Yang masih perlu dibayar: *{{ amount_due? }}*\n"
        "Kalau sudah membayar, kabari kami di sini ya.\n\n{{ how_to_pay? }}",
        "en": "Sorry {{ name }}, a correction: we recorded *{{ amount }}* for order *{{ number }}* "
        "by mistake, so that entry no longer counts.\nStill to pay: *{{ amount_due? }}*\n"
        "If you have paid, please tell us here.\n\n{{ how_to_pay? }}",
    },
    NotificationKind.RETURN_MOVED: {
        "id": "{{ return_step }}\n\n{{ how_to_pay? }}",
        "en": "{{ return_step }}\n\n{{ how_to_pay? }}",
    },
}

_MONEY_NOTES: Final = {
    "id": {
        "kept": "Uang muka *{kept}* yang sudah dibayar tidak dikembalikan.",
        "owed": "Dana *{owed}* yang sudah kami terima akan kami kembalikan.",
        "surplus": "Kelebihan bayar *{surplus}* akan kami kembalikan.",
        "rest": "Sisa yang perlu dibayar: *{rest}*.",
        "deposit": "DP masih kurang *{deposit}*. Mohon dibayar dulu ya.",
        "lapsed": "Potongan *{lapsed}* tidak berlaku lagi, karena syaratnya tidak terpenuhi.",
        "refunded": "Dana *{refunded}* sudah kami kembalikan. Barang yang tersisa:",
        "parts": "Jumlah ini sudah termasuk pembayaran sebelumnya.",
        "ended": "Pesanan ini tidak dilanjutkan.",
        "none": "Mohon jangan dibayar. Kalau sudah terlanjur membayar, kirim buktinya di sini ya.",
    },
    "en": {
        "kept": "The deposit of *{kept}* that you paid is not refunded.",
        "owed": "We will refund the *{owed}* that we have received.",
        "surplus": "We will refund the *{surplus}* that you paid above the new total.",
        "rest": "Still to pay: *{rest}*.",
        "deposit": "The deposit is still *{deposit}* short. Please pay that first.",
        "lapsed": "The discount of *{lapsed}* has lapsed, as its conditions are no longer met.",
        "refunded": "We have refunded *{refunded}*. These items remain:",
        "parts": "This includes what you paid earlier.",
        "ended": "This order will not go ahead.",
        "none": "Please do not pay it. If you already have, send the receipt here.",
    },
}


def examples_for(shop: str, series: str = "", product: str = "Produk Contoh") -> dict[str, str]:
    """Return the example values with a shop's name, the start of its numbers and its product."""
    series = series or f"{initials(shop)}-2611"
    examples = {
        name: value.replace("KB-2611", series).replace("Produk Contoh", product)
        for name, value in PLACEHOLDERS.items()
    }
    return examples | {"shop": shop}


def ordinary_order(occasion: NotificationKind) -> dict[str, str | None]:
    """Return the example values that differ on an occasion, for an order that is paid at once."""
    kind = NotificationKind
    is_in_parts = occasion in (kind.PART_PAID, kind.REST_DUE, kind.UNMATCHED)
    whole = () if is_in_parts else ("amount", "amount_due", "due_now")
    absent = ("cash_due",) if occasion is kind.CANCELLED_BY_SHOP else ("cash_due", "money_note")
    return {**dict.fromkeys(whole, PLACEHOLDERS["total"]), **dict.fromkeys(absent)}


def money_note(kept: Money, owed: Money, language: str, *, is_prepaid: bool) -> str:
    """Say what becomes of a cancelled order's money: what the shop keeps and what it refunds."""
    amounts = {"kept": kept, "owed": owed}
    values = {key: format_money(each, language) for key, each in amounts.items() if each.amount}
    keys = list(values) or (["none"] if is_prepaid else [])
    return " ".join(_MONEY_NOTES[language][key].format(**values) for key in keys)


def balance_note(
    kind: Literal["surplus", "rest", "deposit", "parts", "ended", "lapsed", "refunded"],
    amount: Money,
    language: str,
) -> str:
    """Say where the money of an order that is not cancelled stands."""
    return _MONEY_NOTES[language][kind].format(**{kind: format_money(amount, language)})


def validate_notification_template(template: str) -> str:
    """Validate and normalize a notification template.

    Raises:
        BadText: it is too long or contains control characters.
        InvalidTemplate: a placeholder is malformed.
        UnknownPlaceholder: a placeholder is not in `PLACEHOLDERS`.
    """
    cleaned = paragraph(template, field="text", max_length=limits.NOTIFICATION_TEXT)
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


def render_notification(
    template: str,
    values: Mapping[str, str | None],
    language: str,
    *,
    max_length: int | None = MAX_PART_LENGTH,
) -> str:
    """Render a notification, dropping each line whose placeholders are all empty."""
    known = {name: values.get(name) or None for name in PLACEHOLDERS}
    known["name"] = name_or_default(known["name"], language)
    lines = [line for line in template.split("\n") if _has_content(line, known)]
    text = render("\n".join(lines), {name: value or "" for name, value in known.items()})
    return text.strip()[:max_length]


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
        "id": "Pembayaran {{amount}} untuk pesanan {{number}} sudah kami terima. Terima kasih!",
        "en": "We have received your payment of {{amount}} for order {{number}}. Thank you!",
    },
    NotificationKind.SHIPPED: {
        "id": "Pesanan {{number}} sudah dikirim. Nomor resi: {{tracking}}. Balas pesan ini jika "
        "ada pertanyaan.",
        "en": "Your order {{number}} is on its way. Tracking number: {{tracking}}. Reply to this "
        "message if you have a question.",
    },
    NotificationKind.TRACKING_SET: {
        "id": "Nomor resi terbaru untuk pesanan {{number}} adalah {{tracking}}. Balas pesan ini "
        "jika ada pertanyaan.",
        "en": "The tracking number of your order {{number}} is now {{tracking}}. Reply to this "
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
        "id": "Pembayaran {{amount}} untuk pesanan {{number}} sudah kami catat. Terima kasih!",
        "en": "We have recorded your payment of {{amount}} for order {{number}}. Thank you!",
    },
    NotificationKind.LAPSED: {
        "id": "Mohon maaf, pesanan {{number}} tidak sempat kami proses, jadi pesanannya batal.",
        "en": "We are sorry that we did not get to order {{number}} in time, so it has lapsed.",
    },
    NotificationKind.REMINDER: {
        "id": "Pesanan {{number}} menunggu pembayaran {{due_now}} sampai {{held_until}}. "
        "Balas pesan ini jika perlu bantuan untuk membayar.",
        "en": "Your order {{number}} awaits a payment of {{due_now}} until {{held_until}}. Reply "
        "to this message if you need help with paying.",
    },
    NotificationKind.PART_PAID: {
        "id": "Pembayaran {{amount}} untuk pesanan {{number}} sudah kami terima. Sisanya "
        "{{amount_due}}. Terima kasih!",
        "en": "We have received {{amount}} for order {{number}}, and {{amount_due}} is still to "
        "pay. Thank you!",
    },
    NotificationKind.REST_DUE: {
        "id": "Sisa pembayaran pesanan {{number}} sebesar {{amount_due}} jatuh tempo pada "
        "{{due_date}}. Balas pesan ini untuk cara membayarnya.",
        "en": "The rest of your order {{number}}, which is {{amount_due}}, is due on {{due_date}}. "
        "Reply to this message for how to pay.",
    },
    NotificationKind.CORRECTED: {
        "id": "Pesanan {{number}} sudah kami perbarui, dengan total {{total}}. Balas pesan ini "
        "untuk rincian dan pembayarannya.",
        "en": "We have updated your order {{number}}. Its total is {{total}}. Reply to this "
        "message for the details and any payment.",
    },
    NotificationKind.CORRECTION_DECLINED: {
        "id": "Perubahan untuk pesanan {{number}} tidak bisa kami lakukan. Alasannya: {{reason}}. "
        "Balas pesan ini jika ada pertanyaan.",
        "en": "We cannot make the change to your order {{number}}. The reason: {{reason}}. Reply "
        "to this message if you have a question.",
    },
    NotificationKind.CANCELLED_BY_SHOP: {
        "id": "Pesanan {{number}} sudah dibatalkan. Balas pesan ini jika sudah membayar atau ada "
        "pertanyaan.",
        "en": "We have cancelled your order {{number}}. Reply to this message if you have paid or "
        "have a question.",
    },
    NotificationKind.RETURNED: {
        "id": "Pesanan {{number}} tidak jadi diterima, jadi pesanannya dibatalkan. Balas pesan ini "
        "jika ada pertanyaan.",
        "en": "Your order {{number}} was not taken, so we have cancelled it. Reply to this message "
        "if you have a question.",
    },
    NotificationKind.PAYMENT_REVERSED: {
        "id": "Pembayaran {{amount}} untuk pesanan {{number}} keliru kami catat, jadi catatan itu "
        "tidak berlaku. Balas pesan ini jika sudah membayar.",
        "en": "We recorded {{amount}} for order {{number}} by mistake, so that entry no longer "
        "counts. Reply to this message if you have paid.",
    },
    NotificationKind.RETURN_MOVED: {
        "id": "Ada kabar tentang retur Anda: {{return_step}}\nBalas pesan ini untuk rincian dan "
        "pembayarannya, atau jika ada pertanyaan.",
        "en": "There is news about your return: {{return_step}}\nReply to this message for the "
        "details and any payment, or if you have a question.",
    },
}
