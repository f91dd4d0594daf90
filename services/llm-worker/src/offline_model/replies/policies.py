"""Replies from the shop's policies: "bisa tukar ukuran?", "masih beku sampai Bogor?"."""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import starmap
from typing import Final

from offline_model.dialogue import Shop
from offline_model.parsing.items import bare
from offline_model.parsing.sentences import asks, plain, sentences
from offline_model.parsing.stems import root
from offline_model.parsing.words import ENGLISH, FILLER, INDONESIAN
from offline_model.policy.names import alike, words_of
from offline_model.policy.products import Product

SURE: Final = 2
"""So many words in common answer a question whatever else it names."""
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
"""How long before something has to be ordered."""
_MEANS_MUCH: Final = frozenset(
    {
        *("bayar", "kirim", "antar", "ongkir", "buka", "tutup", "ganti", "transfer"),
        *("minimal", "free", "komplain", "cod", "msg", "fit", "ori", "asli"),
    }
)
_OF_KINDS: Final = frozenset(
    ("ukuran", "ukurannya", "size", "warna", "warnanya", "colour", "color")
)
_EVERYWHERE: Final = (FILLER | INDONESIAN | ENGLISH | _OF_KINDS) - _MEANS_MUCH
"""Words that stand in every question and every rule."""


def policy_on(shop: Shop, text: str, besides: Iterable[str] = ()) -> tuple[str, int]:
    """The rule that has most in common with the questions of a message, and how much that is.

    ``besides`` are words that name what is sold: "ada parsel?" asks for no rule.
    """
    sold = [word for name in besides for word in words_of(name)]
    asked = {word for word in _asked(text) if not any(alike(word, other) for other in sold)}
    rules = (*shop.policies, *([shop.about] if shop.about and not sold else ()))
    scored = [(sum(_fit(rule, word) for word in asked), rule) for rule in rules]
    scored = [(min(count, 1) if rule == shop.about else count, rule) for count, rule in scored]
    count, rule = max(scored, key=lambda each: each[0], default=(0, ""))
    return (rule, count) if count else ("", 0)


def told_by(product: Product, text: str) -> int:
    """How much of a question the shop's words on one product hold, besides its name."""
    name = words_of(str(product.get("name") or ""))
    written = " ".join(str(product.get(key) or "") for key in ("category", "description"))
    asked = {word for word in _asked(text) if not any(alike(word, other) for other in name)}
    return sum(any(alike(word, other) for other in _words(written)) for word in asked)


def notice_needed(shop: Shop, text: str, named: Iterable[str]) -> str:
    """The rule by which something has to be ordered earlier than they want it: "buat nanti sore".

    ``named`` are words for what they speak of.
    """
    if _SOON.search(plain(text)) is None:
        return ""
    wanted = [word for word in named if len(word) > 2]
    for rule in shop.policies:
        if _LEAD.search(rule) is not None and any(
            alike(word, other) for word in wanted for other in words_of(rule)
        ):
            return rule
    return ""


def _asked(text: str) -> Iterator[str]:
    for sentence, mark in sentences(text):
        said = plain(sentence)
        if asks(said, mark):
            yield from (bare(word) for word in said.split() if _tells(word))


def _tells(word: str) -> bool:
    return (len(word) > 3 or word in _MEANS_MUCH) and word not in _EVERYWHERE


@lru_cache(maxsize=2048)
def _words(rule: str) -> tuple[str, ...]:
    return tuple(word for word in plain(rule).replace(",", " ").split() if _tells(word))


def _means(word: str, other: str) -> bool:
    """ "Bisa dicicil?" asks for the rule on "cicilan"."""
    stem = root(word)
    return any(starmap(alike, ((word, other), (other, word), (stem, other), (stem, root(other)))))


def _fit(rule: str, word: str) -> int:
    """A rule begins with what it is about: that counts twice."""
    found = [at for at, other in enumerate(_words(rule)) if _means(word, other)]
    return 0 if not found else 2 if found[0] == 0 else 1
