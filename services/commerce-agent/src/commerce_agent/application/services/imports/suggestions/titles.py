"""Evidence in a header that is no alias: the aliases inside it, and the unit that it names."""

import re
from functools import cache

from commerce_agent.application.services.imports.columns import header_words, qualifiers
from commerce_agent.application.services.imports.layouts import CUSTOMERS, PRODUCTS, split_aliases
from commerce_agent.domain.services.imports.cells import is_piece
from commerce_agent.domain.services.imports.unit_cells import split_unit


def mentions(title: str, *fields: str) -> bool:
    """Check whether a header has all the words of an alias, as ``stokTotal`` has "stok"."""
    words = header_words(title)
    return any(
        all(_has_word(words, part) for part in alias.split())
        for field in fields
        for alias in split_aliases(PRODUCTS.aliases[field])
    )


def names_phone(title: str) -> bool:
    """Check for the header of a customer list's phones, such as "No HP"."""
    aliases = set(split_aliases(CUSTOMERS.aliases["phone"])) - {"number"}  # may be a part's
    return header_words(title) in map(header_words, aliases)


def says_selling(title: str) -> bool:
    """Check for a word such as "jual" or "retail", which only the price's aliases have."""
    own = _vocabulary("price") - _vocabulary("cost", "name", "on_hand")
    words = [word for word in header_words(title) if not qualifiers(word, "")]
    return any(_has_word(words, word) for word in own if not is_piece(word))


def split_price_title(title: str) -> tuple[str, str]:
    """Split ``Harga/Dus``, ``Harga (Dus)`` or ``Dus`` before its last word, which may be a unit."""
    plain = re.sub(r"\(Rp\.?\)|[_()\[\]]|(?<=[a-z])(?=[A-Z])", " ", title)
    plain = " ".join(plain.split())
    start, unit = split_unit(plain)
    if not unit:
        start, _, unit = plain.rpartition(" ")
    return start.casefold(), unit


def is_only_price(title: str) -> bool:
    """Check that a header has no words but those of the price's aliases."""
    return set(header_words(title)) <= _vocabulary("price")


def _has_word(words: list[str], wanted: str) -> bool:
    """Find a word, also where a database has joined it to another, as in ``hargabeli``."""
    if len(wanted) > 3:
        return any(wanted in word for word in words)
    return any(wanted in (word, word[:3], word[-3:]) for word in words)


@cache
def _vocabulary(*fields: str) -> frozenset[str]:
    return frozenset(header_words(" ".join(PRODUCTS.aliases[field] for field in fields)))
