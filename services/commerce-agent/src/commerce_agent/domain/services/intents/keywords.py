"""Keywords that opt out or in, or give or withdraw marketing consent, and their replies."""

import re
from typing import Final

SUBSCRIBE_KEYWORD: Final = {"id": "LANGGANAN PROMO", "en": "SUBSCRIBE OFFERS"}
"""Two words, because a plain yes may answer a recap, and "promo" alone is a question."""

_SUBSCRIBE: Final = frozenset(
    {"langganan promo", "berlangganan promo", "subscribe offers", "subscribe promo"}
)

INVITATION: Final = {
    "id": "Mau dapat kabar promo dan produk baru dari {shop}? Balas *{keyword}*. "
    "Kakak bisa berhenti kapan saja.",
    "en": "Would you like to hear about offers and new products from {shop}? Reply *{keyword}*. "
    "You can stop at any time.",
}
SUBSCRIBED: Final = {
    "id": "Terima kasih, Kak. Kabar promo akan kami kirim di sini. "
    "Balas *STOP PROMO* kapan saja untuk berhenti.",
    "en": "Thank you. We will send you our offers here. Reply *STOP OFFERS* at any time to stop.",
}
UNSUBSCRIBED: Final = {
    "id": "Baik, Kak. Kami tidak akan mengirim promo lagi. Kabar pesanan tetap kami kirim.",
    "en": "All right. We will send you no more offers. You still get updates about your orders.",
}


def is_subscribe_keyword(text: str | None) -> bool:
    """Check for the keyword as the whole message. A question is not consent."""
    words = re.sub(r"[\W_]+", " ", text or "").strip().lower()
    return words in _SUBSCRIBE and "?" not in (text or "")


def invitation_text(language: str, *, shop: str) -> str:
    """Return the message that asks a customer for consent."""
    return INVITATION[language].format(shop=shop, keyword=SUBSCRIBE_KEYWORD[language])


_IN: Final = frozenset({"start", "mulai", "subscribe"})

_OUT_LINE: Final = {
    "id": "Baik, Kak. Kami tidak akan mengirim pesan yang tidak Kakak minta; kalau Kakak menulis, "
    "tetap kami jawab. Balas *MULAI* untuk menerima lagi.",
    "en": "All right. We will send you nothing that you did not ask for; when you write, we still "
    "answer. Reply *START* to hear from us again.",
}
_IN_LINE: Final = {
    "id": "Terima kasih, Kak. Kabar pesanan akan kami kirim lagi di sini.",
    "en": "Thank you. We will tell you about your orders here again.",
}


def is_opt_in_keyword(text: str | None) -> bool:
    """Check for the keyword alone. "Mulai" is an ordinary word, so ask only after an opt-out."""
    return re.sub(r"\W+", " ", text or "").strip().lower() in _IN


def opt_confirmation_text(language: str, *, wanted: bool) -> str:
    """Return the confirmation that is sent in reply to the keyword."""
    return (_IN_LINE if wanted else _OUT_LINE)[language]


def stop_confirmation_text(language: str, *, opted_out: bool) -> str:
    """Return what a customer is told after a request to stop, given their state after it."""
    return (_OUT_LINE if opted_out else UNSUBSCRIBED)[language]
