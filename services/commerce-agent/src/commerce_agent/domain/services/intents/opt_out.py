"""Opt-out and opt-in keywords, and their confirmation messages."""

import re
from typing import Final

from commerce_agent.domain.services.intents.marketing_consent import UNSUBSCRIBED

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
