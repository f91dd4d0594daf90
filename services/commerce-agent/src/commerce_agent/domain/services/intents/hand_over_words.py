"""Detection of the words at which a shop wants a person to take over."""

import re
from collections.abc import Sequence
from typing import Final

_REASONS: Final = {"id": "Pelanggan menyebut “{word}”", "en": "The customer mentioned “{word}”"}


def hand_over_reason(texts: Sequence[str], words: Sequence[str], language: str) -> str | None:
    """Return the reason to hand over if a text has one of the words, in any case.

    Only whole words count, and their forms with "-nya": "retur" is in "returnya", not in "return".
    """
    text = " ".join(" ".join(texts).casefold().split())
    for word in words:
        if re.search(rf"(?<!\w){re.escape(word.casefold())}(?:nya)?(?!\w)", text):
            return _REASONS[language].format(word=word)
    return None
