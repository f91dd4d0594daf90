"""The texts about goods that a customer has asked for, and that her basket lacks."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.orders.open_line import OpenLine

_TEXTS: Final = {
    "id": {
        "open": "❓ Belum masuk: {names}",
        "question": "Yang belum masuk mau yang mana dan berapa, atau dilewati saja?",
        "dropped": "Tidak termasuk: {names}.",
    },
    "en": {
        "open": "❓ Not added yet: {names}",
        "question": "Which of that would you like, and how many? Or shall I leave it out?",
        "dropped": "Not included: {names}.",
    },
}


def open_lines_text(lines: Sequence[OpenLine], language: str) -> str:
    return _text("open", lines, language)


def open_lines_question(language: str) -> str:
    """Ask about the open lines where the model has not."""
    return _text("question", (), language)


def dropped_text(lines: Sequence[OpenLine], language: str) -> str:
    return _text("dropped", lines, language)


def _text(key: str, lines: Sequence[OpenLine], language: str) -> str:
    names = ", ".join(f"“{line.words}”" for line in lines)
    return _TEXTS[language_of(language, None)][key].format(names=names)
