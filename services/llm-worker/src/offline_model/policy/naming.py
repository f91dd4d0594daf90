"""Products in tool results, and fuzzy matching of customers' words against their names."""

import re
from collections.abc import Iterable, Mapping
from difflib import SequenceMatcher
from functools import lru_cache
from typing import Any, Final, TypeAlias

from offline_model.dialogue import Result
from offline_model.parsing.items import Item
from offline_model.parsing.lexicon import SYNONYMS
from offline_model.parsing.normalise import read
from offline_model.parsing.quantities import is_size, same_size, sizes_in

Product: TypeAlias = Mapping[str, Any]
Variant: TypeAlias = Mapping[str, Any]


def products_of(result: Result | None) -> list[Product]:
    found = result.data.get("products") if result else None
    return found if isinstance(found, list) else []


def variants_of(product: Product) -> list[Variant]:
    return list(product.get("variants", ()))


def values_of(variant: Variant) -> list[str]:
    """Return a variant's value on each axis: "Hitam / L" has two."""
    return str(variant.get("name") or "").split(" / ")


def is_cut(product: Product) -> bool:
    """Check whether a search result lists only some of the product's variants, or none."""
    return "more" in product


def name_of(product: Product) -> str:
    return str(product.get("name") or "")


def category_of(product: Product) -> tuple[str, ...]:
    return words_of(str(product.get("category") or ""))


def is_available(product: Product) -> bool:
    return is_cut(product) or any(v.get("available") is not False for v in variants_of(product))


def lowest_price(product: Product) -> int:
    """Return the lowest price, for comparison only. Replies show the tool's formatted price."""
    return min(map(price_of, [product] if is_cut(product) else variants_of(product)), default=0)


def price_of(variant: Variant) -> int:
    return amount_of(str(variant.get("price", "")).partition(" - ")[0]) or 0


def amount_of(price: str) -> int | None:
    """Parse a price into whole units: ``Rp25.000`` is 25000 and ``$12.50`` is 12."""
    digits = re.sub(r"[.,]\d{1,2}(?!\d)", "", price.partition("/")[0])
    digits = re.sub(r"\D", "", digits)
    return int(digits) if digits else None


_MIN_SIMILARITY: Final = 0.8
"""The similarity (0 to 1) from which a word of four or more letters counts as a typo."""
_ENDS_IN_S: Final = frozenset(
    (
        *("nanas", "beras", "gelas", "kertas", "kipas", "kapas", "panas", "pedas", "keras"),
        *("sosis", "manis", "tipis", "lapis", "tulis", "kaktus", "bungkus", "halus", "kudus"),
    )
)
"""Indonesian words that end in "s" but are not plurals."""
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
    """Normalise a name into words for comparison."""
    return tuple(word for word in read(text).words if word not in (",", "&", "+"))


def item_named(name: str) -> Item:
    """Convert a product name to an item. Its numbers become sizes, not quantities."""
    words = words_of(name)
    return Item(
        words=tuple(word for word in words if word[0].isalpha() and not is_size(word)),
        sizes=tuple(sorted(sizes_in(words))),
    )


def matches_name(name: str, item: Item, besides: str = "") -> bool:
    """Check whether all the item's words and sizes occur in the name or in ``besides``."""
    words = words_of(f"{besides} {name}")
    return all(contains_word(words, word) for word in item.words) and all(
        has_size(words, size) for size in item.sizes
    )


def contains_word(words: Iterable[str], typed: str) -> bool:
    if " " in typed:  # "paket b" must not match "Paket A"
        return f" {typed} " in f" {' '.join(words)} "
    return any(alike(typed, word) for word in words)


def has_size(words: tuple[str, ...], typed: str) -> bool:
    return any(same_size(typed, size) for size in sizes_in(words))


@lru_cache(maxsize=16384)
def alike(typed: str, written: str) -> bool:
    """Check whether two words are equal, synonyms, or an abbreviation or typo of each other."""
    if (
        typed == written
        or written in SYNONYMS.get(typed, ())
        or written in SYNONYMS.get(singular(typed), ())
    ):
        return True
    if len(typed) > 2 and typed == _VOWELS.sub("", written):
        return True  # "jrk" is short for "jeruk"
    if min(len(typed), len(written)) < 4 or any(map(str.isdigit, typed + written)):
        return False
    if (
        written.startswith(typed)
        or singular(typed) == singular(written)
        or typed in written.split("-")
    ):
        return True
    return SequenceMatcher(None, _sound(typed), _sound(written)).ratio() >= _MIN_SIMILARITY


def singular(word: str) -> str:
    """Strip an English plural "s": "donuts" becomes "donut", but "nanas" is unchanged."""
    if word in _ENDS_IN_S:
        return word
    return word[:-1] if len(word) > 4 and word.endswith("s") and not word.endswith("ss") else word


@lru_cache(maxsize=4096)
def _sound(word: str) -> str:
    """Return a rough phonetic key, so that "kapucino" matches "cappuccino"."""
    for written, sound in _SOUNDS:
        word = word.replace(written, sound)
    return "".join(c for at, c in enumerate(word) if at == 0 or c != word[at - 1])
