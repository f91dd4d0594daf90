"""Localized texts about a price that staff confirm."""

from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.orders.deals import DealStatus, DealTerms

_TEXTS: Final = {
    "id": {
        "waiting": "Harganya kami konfirmasi dulu ke tim ya, Kak. Nanti kami kabari di sini.",
        "named": "Ringkasan pesanannya menyusul di sini ya, Kak.",
        "set": "Harganya sudah dikonfirmasi tim kami ya, Kak.",
        "declined": "Maaf, Kak, harga khusus yang tadi belum bisa kami berikan.",
        "waiting_day": "Tanggal bayarnya kami konfirmasi dulu ke tim ya, Kak. Nanti kami kabari.",
        "set_day": "Tanggal bayarnya sudah dikonfirmasi tim kami ya, Kak.",
        "declined_day": "Maaf, Kak, pembayarannya belum bisa ditunda.",
        "waiting_split": "DP-nya kami konfirmasi dulu ke tim ya, Kak. Nanti kami kabari di sini.",
        "set_split": "DP-nya sudah dikonfirmasi tim kami ya, Kak.",
        "declined_split": "Maaf, Kak, pembayaran seperti itu belum bisa kami terima.",
        "address": "Mau dikirim ke alamat mana, Kak?",
        "go_on": "Balas pesan ini untuk melanjutkan pesanannya ya.",
        "reason": "Disepakati di chat",
        "extra": "Tambahan sesuai chat",
    },
    "en": {
        "waiting": "Our team is confirming the price. We will let you know here.",
        "named": "We will send your order summary here.",
        "set": "Our team has confirmed the price.",
        "declined": "Sorry, we cannot give that special price.",
        "waiting_day": "Our team is confirming the day to pay. We will let you know here.",
        "set_day": "The day to pay is confirmed.",
        "declined_day": "Sorry, the payment cannot wait until then.",
        "waiting_split": "Our team is confirming the deposit. We will let you know here.",
        "set_split": "Our team has confirmed the deposit.",
        "declined_split": "Sorry, we cannot accept those terms of payment.",
        "address": "Which address shall we send it to?",
        "go_on": "Reply to this message to go on with your order.",
        "reason": "Agreed in the chat",
        "extra": "Extra, as agreed in the chat",
    },
}


def waiting_line(language: str, terms: DealTerms | None = None, *, is_named: bool = False) -> str:
    """Ask the customer to wait. With ``is_named``, staff have told them the terms themselves."""
    if is_named:
        return _words(language)["named"]
    return _words(language)[f"waiting{_subject(terms)}"]


def decision_line(order: Order, language: str) -> str:
    """Say what staff have just decided. They may have set a price since they declined a deal."""
    deal = order.deal
    is_latest = deal is not None and deal.decided_at == order.recap_due_since
    is_declined = deal is not None and is_latest and deal.status is DealStatus.DECLINED
    subject = _subject(deal.terms if deal and is_latest else None)
    return _words(language)[f"declined{subject}" if is_declined else f"set{subject}"]


def go_on_line(language: str, *, needs_address: bool) -> str:
    """Ask for the customer's next message, where the basket cannot have a recap yet."""
    return _words(language)["address" if needs_address else "go_on"]


def approval_reason(language: str) -> str:
    """Return the reason that staff see beside an approved discount or fee."""
    return _words(language)["reason"]


def extra_line_name(language: str) -> str:
    """Return the name of the line that raises an order to the total that staff named."""
    return _words(language)["extra"]


def _subject(terms: DealTerms | None) -> str:
    """Return the ending of the keys for what a deal is about."""
    if terms is None or terms.sets_price:
        return ""
    return "_split" if terms.splits_payment else "_day"


def _words(language: str) -> dict[str, str]:
    return _TEXTS[language_of(language, None)]
