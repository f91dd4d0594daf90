"""Opt-out and opt-in keywords, and their confirmation messages."""

import re
from typing import Final

_OUT: Final = frozenset({"stop", "berhenti", "unsubscribe"})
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
    """Return ``False`` for an opt-out keyword, ``True`` for an opt-in one, else ``None``.

    The keyword must be the whole message. Opt-in counts only after an opt-out, because "mulai" is
    also an ordinary word.
    """
    word = re.sub(r"\W+", " ", text or "").strip().lower()
    if word in _OUT:
        return False
    return True if opted_out and word in _IN else None


def opt_confirmation_text(language: str, *, wanted: bool) -> str:
    """Return the confirmation that is sent in reply to the keyword."""
    return (_IN_LINE if wanted else _OUT_LINE)[language]
