"""Opt-out and opt-in keywords, and their confirmation messages."""

import re
from typing import Final

from commerce_agent.domain.services.intents.marketing_consent import UNSUBSCRIBED
from commerce_agent.domain.services.intents.stop_request import parse_stop_request
from commerce_agent.domain.value_objects.stop_request import StopScope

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


def parse_opt_keyword(text: str | None, *, opted_out: bool) -> bool | None:
    """Return ``False`` for a request to stop everything, ``True`` for an opt-in, else ``None``.

    The opt-in keyword must be the whole message. It counts only after an opt-out, because "mulai"
    is also an ordinary word.
    """
    if (request := parse_stop_request(text)) is not None:
        return False if request.scope is StopScope.ALL else None
    return True if opted_out and is_opt_in_keyword(text) else None


def is_opt_in_keyword(text: str | None) -> bool:
    return re.sub(r"\W+", " ", text or "").strip().lower() in _IN


def opt_confirmation_text(language: str, *, wanted: bool) -> str:
    """Return the confirmation that is sent in reply to the keyword."""
    return (_IN_LINE if wanted else _OUT_LINE)[language]


def stop_confirmation_text(language: str, *, opted_out: bool) -> str:
    """Return what a customer is told after a request to stop, given their state after it."""
    return (_OUT_LINE if opted_out else UNSUBSCRIBED)[language]
