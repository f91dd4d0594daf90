"""Matching of customers' words against product and variant names."""

import re
from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from functools import lru_cache
from typing import Final

from offline_model.parsing.items import Item
from offline_model.parsing.normalise import read
from offline_model.parsing.quantities import is_size, same_size, sizes_in
from offline_model.parsing.words import SAME

_ALIKE: Final = 0.8
"""From this likeness (0 to 1) on a word of four letters and more is a slip of the finger."""
_ALIKE_BESIDE: Final = 0.75
"""The same where the other words of a name are said: "endomi soto"."""
_ENDS_IN_S: Final = frozenset(
    (
        *("nanas", "beras", "gelas", "kertas", "kipas", "kapas", "panas", "pedas", "keras"),
        *("sosis", "manis", "tipis", "lapis", "tulis", "kaktus", "bungkus", "halus", "kudus"),
    )
)
"""Indonesian words that are no plurals."""
_VOWELS: Final = re.compile("[aeiou]")
_SOUNDS: Final = (
    ("ch", "c"),
    ("ck", "k"),
    ("ph", "f"),
    ("qu", "k"),
    ("c", "k"),
    ("v", "f"),
    ("y", "i"),
)


@lru_cache(maxsize=4096)
def words_of(text: str) -> tuple[str, ...]:
    """The words of a name as customers' words are compared with them."""
    return tuple(word for word in read(text).words if word not in (",", "&", "+"))


def item_named(name: str) -> Item:
    """A name of the shop's own as if a customer had said it; its numbers count nothing."""
    words = words_of(name)
    return Item(
        words=tuple(word for word in words if word[0].isalpha() and not is_size(word)),
        sizes=tuple(sorted(sizes_in(words))),
    )


def told_apart(names: Sequence[str], text: str) -> str | None:
    """The one name of which a text says a word that stands in no other."""
    said, words = set(words_of(text)), [set(words_of(name)) for name in names]
    own = [each - set().union(*(words[:at] + words[at + 1 :])) for at, each in enumerate(words)]
    named = [name for name, each in zip(names, own, strict=True) if each & said]
    return named[0] if len(named) == 1 else None


def is_called(name: str, item: Item, besides: str = "") -> bool:
    """Whether everything that was said of an item stands in this name, or in ``besides``."""
    words = words_of(f"{besides} {name}")
    return all(holds(words, word) for word in item.words) and all(
        has_size(words, size) for size in item.sizes
    )


def holds(words: Iterable[str], said: str) -> bool:
    if " " in said:  # "paket b" is no "Paket A"
        return f" {said} " in f" {' '.join(words)} "
    return any(alike(said, word) for word in words)


def has_size(words: tuple[str, ...], said: str) -> bool:
    return any(same_size(said, size) for size in sizes_in(words))


def is_slip(said: str, written: str) -> bool:
    """Whether one may be the other, where all else fits."""
    if min(len(said), len(written)) < 4 or any(map(str.isdigit, said + written)):
        return False
    return SequenceMatcher(None, _sound(said), _sound(written)).ratio() >= _ALIKE_BESIDE


@lru_cache(maxsize=16384)
def alike(said: str, written: str) -> bool:
    """Whether two words are the same, or the same in the other language, or nearly typed so."""
    if said == written or written in SAME.get(said, ()) or written in SAME.get(one_of(said), ()):
        return True
    if len(said) > 2 and said == _VOWELS.sub("", written):
        return True  # "jrk" is short for "jeruk"
    if min(len(said), len(written)) < 4 or any(map(str.isdigit, said + written)):
        return False
    if written.startswith(said) or one_of(said) == one_of(written) or said in written.split("-"):
        return True
    return SequenceMatcher(None, _sound(said), _sound(written)).ratio() >= _ALIKE


def one_of(word: str) -> str:
    """ "donuts" are several of a donut, and "nanas" is one pineapple."""
    if word in _ENDS_IN_S:
        return word
    return word[:-1] if len(word) > 4 and word.endswith("s") and not word.endswith("ss") else word


@lru_cache(maxsize=4096)
def _sound(word: str) -> str:
    """Roughly how it sounds: "kapucino" is a cappuccino."""
    for written, heard in _SOUNDS:
        word = word.replace(written, heard)
    return "".join(c for at, c in enumerate(word) if at == 0 or c != word[at - 1])
