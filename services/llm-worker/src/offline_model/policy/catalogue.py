"""Catalogue access through the product search tool."""

import re
from collections.abc import Iterable, Sequence
from typing import Final

from offline_model.dialogue import Result
from offline_model.parsing.items import Item, is_variant_word
from offline_model.parsing.words import SIZE_WORDS
from offline_model.policy.lookups import SEARCH, STATUS, only_product_in
from offline_model.policy.matching import Resolution, find
from offline_model.policy.names import contains_word, item_named, matches_name, singular, words_of
from offline_model.policy.products import Product, name_of, products_of
from offline_model.policy.tools import Call, Tools

_SHORT_E: Final = re.compile(r"(?<=\b[a-z]{3})e(?=[mnkst]$)|(?<=\b[a-z]{2})e(?=[mnkst]$)")
"""A colloquial "e" for "a": "bayem" and "asem" for "bayam" and "asam"."""
_MAX_SEARCHES: Final = 15
"""Tool calls per turn are limited, so further items are looked up only when needed."""


class Catalogue:
    """Product lookups in this turn's tool results. Raises `MissingCalls` if a search is needed."""

    def __init__(self, tools: Tools) -> None:
        self._tools = tools

    def look_up(self, queries: Iterable[str], *, has_basket: bool) -> None:
        """Request the searches and the basket in one round of tool calls."""
        calls = [Call(SEARCH, {"query": query}) for query in dict.fromkeys(queries)]
        basket = [Call(STATUS, {})] if has_basket else []
        self._tools.ask_all([*basket, *calls[:_MAX_SEARCHES]])

    def search(self, item: Item) -> Resolution:
        """Resolve an item, retrying with a simpler query if no product name matches."""
        if not item.words:
            return None
        query = search_query(item)
        found = self._tools.ask(SEARCH, query=query)
        plain = " ".join(
            _SHORT_E.sub("a", singular(w)) for w in item.words if not is_variant_word(w)
        )
        if plain and plain != query and not _is_named(found, plain):
            plainer = self._tools.ask(SEARCH, query=plain)
            if _is_named(plainer, plain) or (_is_found(plainer) and not _is_found(found)):
                found = plainer  # "es coklat" is iced chocolate, not coffee with chocolate
        return find(item, found)

    def found(self, item: Item) -> Sequence[Product]:
        return products_of(self._tools.ask(SEARCH, query=search_query(item))) if item.words else []

    def product(self, name: str) -> Product | None:
        """Find a product by a name that the shop has used."""
        query = item_named(name).query
        found = products_of(self._tools.ask(SEARCH, query=query)) if query else []
        named = [each for each in found if matches_name(name, item_named(name_of(each)))]
        return max(named, key=lambda each: len(name_of(each)), default=None)

    def only_product(self) -> Product | None:
        return only_product_in(self._tools.ask(SEARCH, query=""))


def search_query(item: Item) -> str:
    """Build the search query, without size words such as "XL", which only select a variant."""
    words = [word for word in item.words if word not in SIZE_WORDS] or item.words
    return " ".join(words)


def _is_named(result: Result | None, plain: str) -> bool:
    """Check whether the name of an exact search result contains all these words."""
    names = [words_of(name_of(each)) for each in products_of(result)] if _is_found(result) else []
    return any(all(contains_word(name, word) for word in plain.split()) for name in names)


def _is_found(result: Result | None) -> bool:
    return result is not None and not result.is_near and bool(products_of(result))
