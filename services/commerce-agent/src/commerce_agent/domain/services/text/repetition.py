"""Measures how much a text repeats earlier ones, in any language."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, Self

_MAX_LENGTH: Final = 1000
_TOKEN: Final = re.compile(r"#?\w+(?:[-:./]\w+)*")
_REFERENCE: Final = re.compile(r"^#|\d[:./-]\d\d|\d{4}|^(?=.{6})\D*\d+\D+\d")
"""A ticket number, a code, a time or a date, unlike a size or a quantity."""
_DIGIT: Final = re.compile(r"\d")
_SENTENCE_WORDS: Final = 4
_PARAGRAPH_WORDS: Final = 12
_MIN_SHARED_WORDS: Final = 0.8


@dataclass(frozen=True, slots=True)
class Wording:
    """A text without its case, punctuation and references."""

    tokens: tuple[str, ...]
    words: frozenset[str]
    """The tokens that have no digit."""

    @classmethod
    def of(cls, text: str) -> Self:
        found = _TOKEN.findall(text[:_MAX_LENGTH].casefold()) or [text]
        tokens = tuple("0" if _REFERENCE.search(token) else token for token in found)
        return cls(tokens, frozenset(token for token in tokens if not _DIGIT.search(token)))

    @property
    def is_sentence(self) -> bool:
        return len(self.words) >= _SENTENCE_WORDS

    def repetition(self, earlier: Sequence[Self]) -> int:
        """Score 0 for a new text, 2 for a repeated sentence, and 1 for what people repeat too.

        That is a short text such as "ok", or a sentence with another size or quantity.
        """
        return max(map(self._score, earlier), default=0)

    def _score(self, other: Self) -> int:
        if not self.is_sentence:
            return int(self.tokens == other.tokens)
        shared = len(self.words & other.words) / len(self.words | other.words)
        is_template = len(self.words) >= _PARAGRAPH_WORDS and shared >= _MIN_SHARED_WORDS
        if is_template or self.tokens == other.tokens:
            return 2
        return int(self.words == other.words)
