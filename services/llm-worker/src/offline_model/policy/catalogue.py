"""Catalogue look-ups through the search tools."""

import re
from collections.abc import Iterable, Sequence
from typing import Final

from offline_model.dialogue import Result
from offline_model.parsing.items import Item, tells_kind
from offline_model.parsing.words import FITS
from offline_model.policy.lookups import SEARCH, STATUS, the_only
from offline_model.policy.names import (
    holds,
    is_called,
    item_named,
    one_of,
    words_of,
)
from offline_model.policy.products import Product, name_of, products_of
from offline_model.policy.shelf import Meant, find
from offline_model.policy.tools import Call, Tools

_SHORT_E: Final = re.compile(r"(?<=\b[a-z]{3})e(?=[mnkst]$)|(?<=\b[a-z]{2})e(?=[mnkst]$)")
""""Bayem" and "asem" are how many say "bayam" and "asam"."""
_MOST_SEARCHES: Final = 6
"""Tools are counted in a turn: what a long list has besides is looked up as it comes."""


class Catalogue:
    """Answers from this turn's tool results. Raises `Missing` if a call is still needed."""

    def __init__(self, tools: Tools) -> None:
        self._tools = tools

    def look_up(self, queries: Iterable[str], *, has_basket: bool) -> None:
        """Ask for all of these at once, and for the basket."""
        calls = [Call(SEARCH, {"query": query}) for query in dict.fromkeys(queries)]
        basket = [Call(STATUS, {})] if has_basket else []
        self._tools.ask_all([*basket, *calls[:_MOST_SEARCHES]])

    def search(self, item: Item) -> Meant:
        """What the catalogue has of it; where it finds only what is near, in plainer words."""
        if not item.words:
            return None
        query = finding(item)
        found = self._tools.ask(SEARCH, query=query)
        plain = " ".join(_SHORT_E.sub("a", one_of(w)) for w in item.words if not tells_kind(w))
        if plain and plain != query and not _is_named(found, plain):
            plainer = self._tools.ask(SEARCH, query=plain)
            if _is_named(plainer, plain) or (_is_found(plainer) and not _is_found(found)):
                found = plainer  # "es coklat" is chocolate, iced, and no coffee with some in it
        return find(item, found)

    def found(self, item: Item) -> Sequence[Product]:
        """Everything that its search has for these words."""
        return products_of(self._tools.ask(SEARCH, query=finding(item))) if item.words else []

    def product(self, name: str) -> Product | None:
        """A product by a name that the shop has used."""
        query = item_named(name).query
        found = products_of(self._tools.ask(SEARCH, query=query)) if query else []
        named = [each for each in found if is_called(name, item_named(name_of(each)))]
        return max(named, key=lambda each: len(name_of(each)), default=None)

    def only_product(self) -> Product | None:
        """What a shop that sells a single thing sells."""
        return the_only(self._tools.ask(SEARCH, query=""))


def finding(item: Item) -> str:
    """What the catalogue is asked for: sizes and colours tell kinds of what it finds."""
    words = [word for word in item.words if word not in FITS] or item.words
    return " ".join(words)


def _is_named(result: Result | None, plain: str) -> bool:
    """Whether the name of something that was found holds these words."""
    names = [words_of(name_of(each)) for each in products_of(result)] if _is_found(result) else []
    return any(all(holds(name, word) for word in plain.split()) for name in names)


def _is_found(result: Result | None) -> bool:
    return result is not None and not result.is_near and bool(products_of(result))
