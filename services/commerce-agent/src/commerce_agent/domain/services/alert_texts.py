"""The wording of alerts, in Indonesian and English."""

from collections.abc import Mapping
from typing import Final, Literal

from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.channels.attention import Attention

_TEXTS: Final[Mapping[Language, Mapping[AlertKind | None, tuple[str, str]]]] = {
    Language.INDONESIAN: {
        AlertKind.NEEDS_PERSON: ("{name} perlu dibantu", "AI menyerahkan chat ini ke tim."),
        AlertKind.CUSTOMER_REPLY: ("Pesan baru dari {name}", "Pelanggan menunggu balasan."),
        AlertKind.ASSIGNED: ("Chat {name} ditugaskan ke Anda", "Buka chat untuk membalas."),
        AlertKind.MENTIONED: ("{actor} menyebut Anda", "Ada catatan untuk Anda di chat {name}."),
        AlertKind.ORDER_PAID: ("Pesanan {name} sudah dibayar", "{amount}, siap diproses."),
        AlertKind.PAYMENT_PROOF: ("Cek pembayaran {name}", "Bukti bayar {amount} baru masuk."),
        AlertKind.CASH_ORDER: ("Pesanan baru {name}", "{amount}, dibayar tunai saat diterima."),
        AlertKind.BROADCAST_STOPPED: (
            "Broadcast {name} berhenti otomatis",
            "Cek penyebabnya sebelum melanjutkan.",
        ),
        AlertKind.PART_PAID: ("Pesanan {name} dibayar sebagian", "Totalnya {amount}."),
        AlertKind.REST_OVERDUE: ("Pesanan {name} belum lunas", "Jatuh temponya sudah lewat."),
        AlertKind.LOW_STOCK: ("Stok {name} menipis", "Sisa {amount}."),
        None: ("Tes notifikasi", "Notifikasi dari toko Anda akan muncul seperti ini."),
    },
    Language.ENGLISH: {
        AlertKind.NEEDS_PERSON: ("{name} needs a person", "The AI handed this chat to the team."),
        AlertKind.CUSTOMER_REPLY: ("New message from {name}", "The customer is waiting."),
        AlertKind.ASSIGNED: ("The chat with {name} is assigned to you", "Open it to reply."),
        AlertKind.MENTIONED: ("{actor} mentioned you", "See the note in the chat with {name}."),
        AlertKind.ORDER_PAID: ("Order {name} is paid", "{amount}, ready to prepare."),
        AlertKind.PAYMENT_PROOF: ("Check the payment of {name}", "A proof of {amount} came in."),
        AlertKind.CASH_ORDER: ("New order {name}", "{amount}, paid in cash at hand-over."),
        AlertKind.BROADCAST_STOPPED: (
            "The broadcast {name} stopped automatically",
            "Check why before you resume it.",
        ),
        AlertKind.PART_PAID: ("Order {name} is partly paid", "Its total is {amount}."),
        AlertKind.REST_OVERDUE: ("Order {name} is not paid in full", "Its due date has passed."),
        AlertKind.LOW_STOCK: ("{name} is running low", "{amount} left."),
        None: ("Test alert", "Alerts from your shop will look like this."),
    },
}
_REASONS: Final[Mapping[Language, Mapping[Attention, str]]] = {
    Language.INDONESIAN: {
        Attention.NOT_DELIVERED: "Ada pesan toko yang tidak sampai ke pelanggan.",
        Attention.ARRIVED_LATE: "Pesannya masuk terlambat dan belum dibalas.",
        Attention.UNREADABLE: "Isi pesannya tidak terbaca.",
        Attention.NOT_ANSWERED: "Chat yang diserahkan AI ini belum dibalas tim.",
        Attention.CANNOT_PAY: "Pelanggan belum bisa membayar pesanannya.",
    },
    Language.ENGLISH: {
        Attention.NOT_DELIVERED: "A message from the shop did not reach the customer.",
        Attention.ARRIVED_LATE: "Their message arrived late and has no reply.",
        Attention.UNREADABLE: "Their message could not be read.",
        Attention.NOT_ANSWERED: "The team has not replied since the AI handed this chat over.",
        Attention.CANNOT_PAY: "They have no way to pay their order.",
    },
}
_PROOF_WITHOUT_AMOUNT: Final = {
    Language.INDONESIAN: "Bukti bayar baru masuk.",
    Language.ENGLISH: "A proof came in.",
}
_CORRECTION: Final = {
    Language.INDONESIAN: {
        "title": "Pesanan {name} diubah pelanggan",
        "paid": "Kini {amount}, sudah dibayar.",
        "cash": "Kini {amount}, dibayar tunai saat diterima.",
        "unpaid": "Kini {amount}, menunggu pembayaran.",
        "part_paid": "Kini {amount}, sudah dibayar sebagian.",
    },
    Language.ENGLISH: {
        "title": "The customer changed order {name}",
        "paid": "Now {amount}, paid.",
        "cash": "Now {amount}, paid in cash at hand-over.",
        "unpaid": "Now {amount}, awaiting payment.",
        "part_paid": "Now {amount}, partly paid.",
    },
}
TEST_MARK: Final = {Language.INDONESIAN: "[Uji coba]", Language.ENGLISH: "[Test]"}
OVERDUE_MARK: Final = {Language.INDONESIAN: "Terlambat!", Language.ENGLISH: "Overdue!"}
_UNNAMED: Final = {Language.INDONESIAN: "Pelanggan", Language.ENGLISH: "A customer"}


def correction_text(
    language: Language,
    *,
    name: str,
    amount: str,
    payment: Literal["paid", "part_paid", "cash", "unpaid"],
) -> tuple[str, str]:
    """Return the title and the body that say what an order is after its customer's correction."""
    words = _CORRECTION[language]
    return words["title"].format(name=name), words[payment].format(amount=amount)


def alert_text(
    kind: AlertKind | None,
    language: Language,
    *,
    name: str = "",
    actor: str = "",
    amount: str = "",
    reason: Attention | None = None,
    is_packed: bool = True,
) -> tuple[str, str]:
    """Return the title and the body. ``name`` names the alert's subject, such as a customer.

    A ``kind`` of ``None`` is the test alert. Messages and notes are never quoted, because alerts
    appear on locked screens.
    """
    title, body = _TEXTS[language][kind]
    if reason is not None:
        body = _REASONS[language][reason]
    elif kind is AlertKind.PAYMENT_PROOF and not amount:
        body = _PROOF_WITHOUT_AMOUNT[language]
    elif kind is AlertKind.ORDER_PAID and not is_packed:
        body = "{amount}."  # there is nothing to prepare
    values = {"name": name or _UNNAMED[language], "actor": actor, "amount": amount}
    return title.format(**values), body.format(**values)
