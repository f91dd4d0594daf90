"""The Confirm and Change buttons of a recap, and the replies to a tap that places nothing."""

from typing import Final

from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.block import Question
from shared.channels.choices import Choice, Choices

_CONFIRM: Final = "recap:confirm:"
_CHANGE: Final = "recap:change:"
_WORDS: Final = {
    "id": {
        "confirm": "Konfirmasi",
        "change": "Ubah",
        "what": "Baik, Kak. Apa yang mau diubah?",
        "outdated": "Tombol itu dari ringkasan yang sudah tidak berlaku, jadi tidak ada pesanan"
        " baru yang dibuat.",
        "newest": "Silakan cek ringkasan terbaru, lalu tekan Konfirmasi di sana.",
    },
    "en": {
        "confirm": "Confirm",
        "change": "Change",
        "what": "Sure. What would you like to change?",
        "outdated": "That button belongs to a summary that is no longer open, so no new order was"
        " placed.",
        "newest": "Please check the latest summary and tap Confirm there.",
    },
}


def confirm_button_id(question: Question) -> str:
    """Return the id that confirms this order with exactly this content, and nothing else."""
    return f"{_CONFIRM}{question.order_id}:{question.recap.digest}"


def recap_buttons(question: Question, language: str) -> Choices:
    """Build the buttons. A channel without buttons omits them: the recap asks for yes or a code."""
    words = _WORDS[language_of(language, None)]
    confirm = Choice(confirm_button_id(question), words["confirm"])
    change = Choice(f"{_CHANGE}{question.order_id}:{question.recap.digest}", words["change"])
    return Choices((confirm, change), numbered=False)


def is_recap_button(choice_id: str | None) -> bool:
    return choice_id is not None and choice_id.startswith((_CONFIRM, _CHANGE))


def reply_to_tap(choice_id: str, current: Question | None, language: str) -> str:
    """Answer a tap on Change, or on the Confirm of a recap other than the ``current`` one."""
    words = _WORDS[language_of(language, None)]
    if choice_id.startswith(_CHANGE):
        return words["what"]
    return f"{words['outdated']} {words['newest']}" if current else words["outdated"]
