"""Matching of questions to the shop's policies, such as "bisa tukar ukuran?"."""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import starmap
from typing import Final

from offline_model.dialogue import Shop
from offline_model.parsing.items import bare
from offline_model.parsing.lexicon import ENGLISH, FILLER, INDONESIAN
from offline_model.parsing.sentences import asks, plain, sentences
from offline_model.policy.naming import Product, alike, words_of

_PREFIX: Final = re.compile(r"(?:di|ber|ter|(?:me|pe)(?:ng|ny|n|m|r)?|ng|ny)(?=\w{4})")
_SUFFIX: Final = re.compile(r"(?<=\w{4})(?:nya)?$|(?<=\w{4})(?:kan|an|in|i)(?:nya)?$")


def root(word: str) -> str:
    """Strip affixes. Stems are approximate ("pengiriman" gives "irim"), so compare them fuzzily."""
    return _SUFFIX.sub("", _PREFIX.sub("", word, count=1), count=1)


STRONG_MATCH: Final = 2
"""From this score on, a policy answers the question even if it names a product."""
_SOON: Final = re.compile(
    r"(?<!\S)(?:nanti (?:siang|sore|malam)|(?:hari|siang|sore|malam|pagi) ini|besok|lusa|sekarang"
    r"|today|tonight|tomorrow|this (?:afternoon|evening|morning)|right now)(?!\S)"
)
_LEAD: Final = re.compile(
    r"\b(?:(?:di)?pesan(?:an)?|order|booking|pre-?order|po)\b.{0,40}?"
    r"\b(?:(?:se)?hari|(?:se)?jam|days?|hours?)\b"
    r"|\bH ?- ?\d",
    re.IGNORECASE,
)
"""A lead time: how long in advance something must be ordered."""
_KEYWORDS: Final = frozenset(
    {
        *("bayar", "kirim", "antar", "ongkir", "buka", "tutup", "ganti", "transfer"),
        *("minimal", "free", "komplain", "cod", "msg", "fit", "ori", "asli"),
    }
)
_VARIANT_WORDS: Final = frozenset(
    ("ukuran", "ukurannya", "size", "warna", "warnanya", "colour", "color")
)
_STOP_WORDS: Final = (FILLER | INDONESIAN | ENGLISH | _VARIANT_WORDS) - _KEYWORDS
"""Words too common in questions and policies to count as a match."""


def find_policy(shop: Shop, text: str, besides: Iterable[str] = ()) -> tuple[str, int]:
    """Return the policy that best matches the message's questions, and its score.

    Words of the product names in ``besides`` are ignored: "ada parsel?" is not about a policy.
    """
    sold = [word for name in besides for word in words_of(name)]
    asked = {
        word for word in _question_words(text) if not any(alike(word, other) for other in sold)
    }
    rules = (*shop.policies, *([shop.about] if shop.about and not sold else ()))
    scored = [(sum(_score(rule, word) for word in asked), rule) for rule in rules]
    scored = [(min(count, 1) if rule == shop.about else count, rule) for count, rule in scored]
    count, rule = max(scored, key=lambda each: each[0], default=(0, ""))
    return (rule, count) if count else ("", 0)


def description_score(product: Product, text: str) -> int:
    """Count the question's words found in a product's category and description, not its name."""
    name = words_of(str(product.get("name") or ""))
    written = " ".join(str(product.get(key) or "") for key in ("category", "description"))
    asked = {
        word for word in _question_words(text) if not any(alike(word, other) for other in name)
    }
    return sum(any(alike(word, other) for other in _words(written)) for word in asked)


def lead_time_policy(shop: Shop, text: str, named: Iterable[str]) -> str:
    """Return the lead-time policy for the ``named`` products if the text wants them soon."""
    if _SOON.search(plain(text)) is None:
        return ""
    wanted = [word for word in named if len(word) > 2]
    for rule in shop.policies:
        if _LEAD.search(rule) is not None and any(
            alike(word, other) for word in wanted for other in words_of(rule)
        ):
            return rule
    return ""


def _question_words(text: str) -> Iterator[str]:
    for sentence, mark in sentences(text):
        normalised = plain(sentence)
        if asks(normalised, mark):
            yield from (bare(word) for word in normalised.split() if _is_significant(word))


def _is_significant(word: str) -> bool:
    return (len(word) > 3 or word in _KEYWORDS) and word not in _STOP_WORDS


@lru_cache(maxsize=2048)
def _words(rule: str) -> tuple[str, ...]:
    return tuple(word for word in plain(rule).replace(",", " ").split() if _is_significant(word))


def _words_match(word: str, other: str) -> bool:
    """Compare two words and their stems, so that "dicicil" matches "cicilan"."""
    stem = root(word)
    return any(starmap(alike, ((word, other), (other, word), (stem, other), (stem, root(other)))))


def _score(rule: str, word: str) -> int:
    """Score a word against a policy. The first word is its subject and counts twice."""
    found = [at for at, other in enumerate(_words(rule)) if _words_match(word, other)]
    return 0 if not found else 2 if found[0] == 0 else 1
