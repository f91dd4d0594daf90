"""Localized system messages: outage, hand-over, out-of-hours, voice note and ticket resolved."""

from datetime import datetime
from typing import Final

from babel.dates import format_datetime

_HOLDING: Final = {
    "id": "Mohon tunggu sebentar ya, Kak. Pesannya sudah kami terima dan segera kami balas. 🙏",
    "en": "One moment please. We have received your message and will answer as soon as we can. 🙏",
}
_HAND_OVER: Final = {
    "id": "Baik. Percakapan ini kami teruskan ke tim kami; mereka akan membalas di sini.",
    "en": "Thank you. We are passing this on to our team; they will answer you right here.",
}
_AFTER_BLOCKS: Final = {
    "id": "Tim kami akan membalas di sini.",
    "en": "Our team will answer you right here.",
}
_AWAY_AFTER_WORDS: Final = {
    "id": "Sekarang di luar jam layanan; kami kembali {when}.",
    "en": "We are away at the moment and will be back on {when}.",
}
_STILL_AWAY: Final = {
    "id": "Sekarang di luar jam layanan; tim kami akan membalas di sini mulai {when}.",
    "en": "Our team is away at the moment and will answer you right here from {when}.",
}
_HOURS: Final = {
    "id": "Jam layanan kami: {hours}.",
    "en": "Our hours are: {hours}.",
}
_AWAY: Final = {
    "id": "Baik. Percakapan ini kami teruskan ke tim kami. Sekarang di luar jam layanan;"
    " mereka akan membalas di sini mulai {when}.",
    "en": "Thank you. We are passing this on to our team. They are away at the moment and will"
    " answer you right here from {when}.",
}
_RECEIVED: Final = {
    "id": "Terima kasih, Kak, pesannya sudah kami terima.",
    "en": "Thank you, we have your message.",
}
_WHEN: Final = {"id": ("EEEE, d MMMM 'pukul' HH.mm", "id_ID"), "en": ("EEEE, d MMMM, HH:mm", "en")}
_RESOLVED: Final = {
    "id": "Tiket #{number}{about} sudah kami selesaikan. Kalau masih ada masalah, balas saja"
    " pesan ini, ya.",
    "en": "We have resolved ticket #{number}{about}. If something is still wrong, just reply"
    " to this message.",
}
_PLEASE_TYPE: Final = {
    "id": "Maaf, Kak, pesan suaranya tidak bisa saya dengarkan. Boleh diketik saja? 🙏",
    "en": "Sorry, I couldn't listen to your voice message. Could you type it instead? 🙏",
}
_PLEASE_RESEND: Final = {
    "id": "Maaf, Kak, isi pesannya tidak sampai ke kami. Boleh dikirim ulang? 🙏",
    "en": "Sorry, your message did not reach us. Could you send it again? 🙏",
}
_STAFF_ASKED: Final = {
    "id": "Soal “{subject}” sudah saya tanyakan ke tim kami.",
    "en": "I have asked our team about “{subject}”.",
}
_MESSAGE_PASSED_ON: Final = {
    "id": "Isi pesan tadi sudah saya tanyakan ke tim kami.",
    "en": "I have asked our team about your last message.",
}
ANSWER_FOLLOWS_LINES: Final = {
    "id": "Jawabannya kami kabari di sini. 🙏",
    "en": "We will give you the answer here. 🙏",
}
DEFAULT_LANGUAGE: Final = "id"


def language_of(customer: str | None, shop: str | None) -> str:
    """Return the customer's language if supported, else the shop's, else Indonesian."""
    for preferred in (customer, shop):
        code = (preferred or "").lower().split("-")[0].split("_")[0]
        if code in _HOLDING:
            return code
    return DEFAULT_LANGUAGE


def please_wait_line(language: str) -> str:
    """Return the "please wait" message, sent once per model outage."""
    return _HOLDING[language]


def please_type_line(language: str) -> str:
    """Return the answer to a voice note that has no transcript."""
    return _PLEASE_TYPE[language_of(language, None)]


def please_resend_line(language: str) -> str:
    """Return the reply to a message whose content did not arrive."""
    return _PLEASE_RESEND[language]


def staff_asked_text(subject: str, language: str) -> str:
    """Say what staff were asked, and on a second line that the answer follows.

    ``subject`` is the customer's own words. Without any, it is her last message.
    """
    asked = (_STAFF_ASKED if subject else _MESSAGE_PASSED_ON)[language].format(subject=subject)
    return f"{asked}\n{ANSWER_FOLLOWS_LINES[language]}"


def hand_over_line(language: str, hours: str = "", *, words: str = "") -> str:
    """Return the hand-over message. ``words`` announce it, in place of the fixed line."""
    hours_line = hours and _HOURS[language].format(hours=hours)
    line = f"{words}\n\n{hours_line}" if words else f"{_HAND_OVER[language]} {hours_line}"
    return line.strip()


def hand_over_after(blocks: str, language: str) -> str:
    """Return the words of a hand-over that has only code's blocks; empty if it has none."""
    return blocks and f"{blocks}\n\n{_AFTER_BLOCKS[language]}"


def away_line(language: str, opens: datetime, away: str = "", *, words: str = "") -> str:
    """Return the hand-over message for use outside business hours.

    ``opens`` is the next opening in the shop's time zone; ``away`` is the shop's extra text.
    """
    line = (_AWAY_AFTER_WORDS if words else _AWAY)[language].format(when=_when(language, opens))
    return f"{words}\n\n{line} {away}".strip()


def out_of_hours_line(language: str, opens: datetime, away: str = "") -> str:
    """Return the out-of-hours reply for a conversation that staff already own."""
    line = _STILL_AWAY[language].format(when=_when(language, opens))
    return f"{_RECEIVED[language]} {line} {away}".strip()


def resolved_line(language: str, number: int, subject: str) -> str:
    """Return the ticket-resolved message. ``subject`` may be empty."""
    return _RESOLVED[language].format(number=number, about=subject and f" ({subject})")


def _when(language: str, opens: datetime) -> str:
    pattern, locale = _WHEN[language]
    text: str = format_datetime(opens, pattern, locale=locale)
    return text
