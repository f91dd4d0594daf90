"""Tells whether the AI's reply asks the customer about the recap, or about something else.

It decides what her next "ya" answers. After a recap and "Sudah sesuai, Kak?", it places the order.
After a recap and "Mau tambah croissant?", it may not. Any doubt counts as another question, so that
the checking model judges her yes. Only the model's own words are read, once, when they are stored.
"""

import re
from typing import Final

from commerce_agent.domain.services.intents.order_confirmation import unknown_words

_SENTENCE: Final = re.compile(r"(?:[^.!?？\n]|[.?](?=\w))+[.!?？]*")
"""A dot or question mark inside a word belongs to an amount or a link."""
_UNMARKED_QUESTION: Final = re.compile(
    r"(?:^\W*|, )(?:mau|apakah|would you|do you|shall|should i|want)\b", re.IGNORECASE
)
"""Chat messages often leave out the question mark: "Mau diantar atau diambil"."""
_QUESTION_WORDS: Final = frozenset(
    "apa apakah kah tadi dengan does shall should can may would like want to me your are so".split()  # noqa: SIM905
)
_PAYMENT_CHOICE: Final = re.compile(r"\b(?:qris|transfer|tf)\b", re.IGNORECASE)
_ORDER_PATTERN: Final = r"\b(?:(?:di)?(?:pes[ae]n|order)|memesan|check ?out)\w*"
_ORDER_WORDS: Final = re.compile(_ORDER_PATTERN, re.IGNORECASE)
_PROCEED_WORDS: Final = re.compile(
    r"(?i)\b(?:(?:di)?(?:lanjut|proses|konfirmasi)\w*|jadi|gas|proceed|go ahead|place|confirm)\b"
)
_BREAK_BEFORE_ORDER_WORD: Final = re.compile(rf"(?i)[^\w\s.!?'*](?=[\w ]*{_ORDER_PATTERN})")
"""A comma, dash or emoji between an answer and the question: "Tidak melar, lanjut pesan?"."""
_OTHER_GOODS: Final = re.compile(r"(?i)\w apa\b|\b(?:itu|that)\b")
"""Asks for other goods than the recap's: "Jadi pesan apa?", "Lanjut pesan yang itu?"."""


def questions(text: str) -> list[str]:
    """Return the sentences that ask something, in order.

    "Totalnya Rp50.000. Diambil jam berapa?" gives ["Diambil jam berapa?"].
    """
    sentences = (sentence.strip() for sentence in _SENTENCE.findall(text))
    return [sentence for sentence in sentences if _is_question(sentence)]


def _is_question(sentence: str) -> bool:
    return sentence.endswith(("?", "？")) or _UNMARKED_QUESTION.search(sentence) is not None


def asks_something_else(text: str) -> bool:
    """Check text that follows a recap for a question of its own.

    "Sudah sesuai, Kak?" only repeats the recap's question: it consists of words of assent.
    "Mau tambah croissant?" and "Transfer, Kak?" are questions of their own.
    """
    return any(_has_own_subject(question) for question in questions(text))


def _has_own_subject(question: str) -> bool:
    without_ordering = _ORDER_WORDS.sub(" ", _PROCEED_WORDS.sub(" ", question))
    other_words = set(unknown_words(without_ordering)) - _QUESTION_WORDS
    return bool(other_words or _PAYMENT_CHOICE.search(question))


def asks_to_order(text: str) -> bool:
    """Check that a text asks only whether to go on with the order: "Lanjut pesan, Kak?".

    One of the two words is not enough. "Mau pesan?" may be about a product that was just described,
    and "Mau saya proses?" about a change.
    """
    text = _BREAK_BEFORE_ORDER_WORD.sub(". ", text)
    asked = questions(text)
    last = asked[-1] if asked else ""
    if not (_ORDER_WORDS.search(last) and _PROCEED_WORDS.search(last)):
        return False
    return not (_OTHER_GOODS.search(last) or asks_something_else(text))
