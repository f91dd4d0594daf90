"""Detection of questions in the shop's messages, so that a yes can be matched to the last one."""

import re
from typing import Final

from commerce_agent.domain.services.intents.order_confirmation import unknown_words

RECAP_SIGN: Final = "🧾"
"""Starts the heading of a recap in every language."""

_SENTENCE: Final = re.compile(r"(?:[^.!?？\n]|[.?](?=\w))+[.!?？]*")
"""A dot or question mark inside a word belongs to an amount or a link."""
_OFFER: Final = re.compile(
    r"(?:^\W*|, )(?:mau|apakah|would you|do you|shall|should i|want)\b", re.IGNORECASE
)
"""Chat messages often leave out the question mark."""
_QUESTION_WORDS: Final = frozenset(
    "apa apakah kah does shall should can may would like want to me are so".split()  # noqa: SIM905
)
_PAYMENT_CHOICE: Final = re.compile(r"\b(?:qris|transfer|tf)\b", re.IGNORECASE)


def questions(text: str) -> list[str]:
    """Return the sentences that ask something, in order."""
    sentences = (each.strip() for each in _SENTENCE.findall(text))
    return [each for each in sentences if each.endswith(("?", "？")) or _OFFER.search(each)]


def asks_something_else(text: str) -> bool:
    """Check text that follows a recap for a question of its own.

    "Sudah sesuai, Kak?" only repeats the recap's question: it consists of words of assent.
    """
    return any(
        set(unknown_words(each)) - _QUESTION_WORDS or _PAYMENT_CHOICE.search(each)
        for each in questions(text)
    )


def after_recap(text: str, code: str) -> str | None:
    """Return what follows the line that asks for the recap's code, if there is such a line."""
    _, found, rest = text[max(text.find(RECAP_SIGN), 0) :].partition(f"*{code}*")
    return rest.partition("\n")[2] if found else None
