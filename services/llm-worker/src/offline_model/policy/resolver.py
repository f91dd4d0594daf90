"""Resolution of a customer's words to products, using the conversation as context.

Word lists cannot tell names from variants, so words are tried against the open question, the recent
topics and the catalogue. "Rendang" is a variant of the boxed lunch that was just shown, and a
separate dish otherwise.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final

from offline_model.dialogue import Dialogue, Exchange, Result
from offline_model.parsing.changes import Kind
from offline_model.parsing.items import Item, is_variant_word
from offline_model.parsing.lexicon import CHEAP, SIZE_WORDS, SUPERLATIVES
from offline_model.policy import matching, naming
from offline_model.policy.lookups import DETAILS, SEARCH, STATUS, listed_name, nth, only_product_in
from offline_model.policy.tools import Call, Tools
from offline_model.policy.topic import Topic, current_topic, joined
from offline_model.policy.variants import as_quantity, find_variants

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

    def search(self, item: Item) -> matching.Resolution:
        """Resolve an item, retrying with a simpler query if no product name matches."""
        if not item.words:
            return None
        query = search_query(item)
        found = self._tools.ask(SEARCH, query=query)
        plain = " ".join(naming.singular(w) for w in item.words if not is_variant_word(w))
        if plain and plain != query and not _is_named(found, plain):
            plainer = self._tools.ask(SEARCH, query=plain)
            if _is_named(plainer, plain) or (_is_found(plainer) and not _is_found(found)):
                found = plainer  # "es coklat" is iced chocolate, not coffee with chocolate
        resolved = matching.find(item, found)
        if isinstance(resolved, matching.Match | matching.VariantChoice):
            return matching.variant_of(self.whole(resolved.product), item)
        return resolved

    def cheapest(self, item: Item) -> matching.Resolution:
        """Resolve "the cheapest pastry". ``None`` if the item asks for no such thing."""
        words = tuple(word for word in item.words if word not in CHEAP)
        if words in ((), item.words) or SUPERLATIVES.isdisjoint((*item.words, *item.beside)):
            return None
        kind = replace(item, words=words)
        found = self._tools.ask(SEARCH, query=f"{search_query(kind)} termurah")
        if not _is_found(found):
            return None
        resolved = matching.variant_of(self.whole(naming.products_of(found)[0]), kind)
        if isinstance(resolved, matching.Match):
            return resolved
        lowest = min(map(naming.price_of, resolved.variants))
        variants = tuple(each for each in resolved.variants if naming.price_of(each) == lowest)
        return matching.select_variant(resolved.product, variants, Item())

    def whole(self, product: naming.Product) -> naming.Product:
        """Return the product with all its variants, of which a search lists only some."""
        found = (
            self._tools.ask(DETAILS, product=product["code"]) if naming.is_cut(product) else None
        )
        return found.data.get("product", product) if found else product

    def found(self, item: Item) -> Sequence[naming.Product]:
        return naming.products_of(self._tools.ask(SEARCH, query=search_query(item)))

    def product(self, name: str) -> naming.Product | None:
        """Find a product by a name that the shop has used."""
        return next(iter(self.products([name])), None)

    def products(self, names: Sequence[str]) -> list[naming.Product]:
        """Find products by name, with all their variants, in two rounds of tool calls at most."""
        # a code in brackets is all that tells namesakes apart
        texts = (name if name.endswith(")") else naming.item_named(name).query for name in names)
        queries = [Call(SEARCH, {"query": text}) for text in texts]
        found = {}
        for name, result in zip(names, self._tools.ask_all(queries), strict=True):
            named = [
                each
                for each in naming.products_of(result)
                if naming.matches_name(name, naming.item_named(naming.name_of(each)))
            ]
            named = [each for each in named if naming.name_of(each) == name] or named
            if longest := max(named, key=lambda each: len(naming.name_of(each)), default=None):
                found[longest["code"]] = longest
        cut = (code for code, each in found.items() if naming.is_cut(each))
        self._tools.ask_all([Call(DETAILS, {"product": code}) for code in cut])
        return list(map(self.whole, found.values()))

    def only_product(self) -> naming.Product | None:
        only = only_product_in(self._tools.ask(SEARCH, query=""))
        return only and self.whole(only)


def search_query(item: Item) -> str:
    """Build the search query, without size words such as "XL", which only select a variant."""
    words = [word for word in item.words if word not in SIZE_WORDS] or item.words
    return " ".join(words)


def _is_named(result: Result | None, plain: str) -> bool:
    """Check whether the name of an exact search result contains all these words."""
    names = (
        [naming.words_of(naming.name_of(each)) for each in naming.products_of(result)]
        if _is_found(result)
        else []
    )
    return any(all(naming.contains_word(name, word) for word in plain.split()) for name in names)


def _is_found(result: Result | None) -> bool:
    return result is not None and not result.is_near and bool(naming.products_of(result))


_MAX_CANDIDATES: Final = 4
"""After a longer list, the customer is asked for the product's name."""


class ItemResolver:
    """Resolver of items to products and variants. Raises `MissingCalls` if a lookup is needed."""

    def __init__(self, dialogue: Dialogue, catalogue: Catalogue) -> None:
        self._dialogue = dialogue
        self.catalogue = catalogue

    @cached_property
    def topic(self) -> Topic | None:
        return current_topic(self._dialogue)

    @property
    def last_answer(self) -> Exchange | None:
        return self._dialogue.past[-1] if self._dialogue.past else None

    @property
    def was_shown(self) -> bool:
        """True if the last reply showed exactly one product, to which a bare "2" then refers."""
        past = self._dialogue.past
        return bool(past) and len(past[-1].names) == 1 and not self._dialogue.asked.which

    @property
    def shown(self) -> naming.Product | None:
        return self.catalogue.product(self._dialogue.past[-1].names[0]) if self.was_shown else None

    @property
    def has_just_removed(self) -> bool:
        """True if the previous turn ended with a removal, so "ganti bola" names its replacement."""
        changes = self.last_answer.changes if self.last_answer else []
        return bool(changes) and changes[-1].kind is Kind.REMOVE

    def look_up(self, items: Iterable[Item], *, has_basket: bool) -> None:
        """Request the searches for these items and the basket in one round of tool calls."""
        named = list(items)
        queries = [search_query(item) for item in named if item.words]
        if self.topic and any(
            item.words and all(map(is_variant_word, item.words)) for item in named
        ):
            queries.append(naming.item_named(self.topic.name).query)
        self.catalogue.look_up(queries, has_basket=has_basket)

    def of(self, item: Item, about: naming.Product | None = None) -> matching.Resolution:
        """Resolve an item to a variant or a choice; ``None`` if nothing matches.

        ``about`` is the product mentioned just before in the same turn.
        """
        if item.chosen and (product := self.catalogue.product(item.chosen[0])) is not None:
            values = set(item.chosen[1:])
            variants = naming.variants_of(product)
            kinds = tuple(each for each in variants if values <= set(naming.values_of(each)))
            if values and kinds:
                return matching.select_variant(product, kinds, Item())
            return matching.variant_of(product, replace(item, quantity=1))
        if item.ordinal is not None and not all(
            map(is_variant_word, item.words)
        ):  # "lip tint no 3"
            item = replace(item, ordinal=None, sizes=(*item.sizes, str(item.ordinal)))
        if item.ordinal is not None and about is not None:  # "hooks no 5 three, no 8 two"
            numbered = replace(item, ordinal=None, sizes=(*item.sizes, str(item.ordinal)))
            if kinds := find_variants(about, numbered):
                return matching.select_variant(about, kinds, numbered)
        if item.ordinal is not None:
            name = nth(self._dialogue, item.ordinal)
            if name is None:
                return None
            item = joined(naming.item_named(name), item)
        if not (item.words or item.sizes):
            return self._of_topic(item) or self._of_list(item)
        if (listed := listed_name(self._dialogue, item)) is not None:
            item = joined(naming.item_named(listed), item)
        if self.was_shown and (kind := self._of_topic(item)) is not None:
            return kind
        if (cheapest := self.catalogue.cheapest(item)) is not None:
            return cheapest
        found = self._as_asked(self.catalogue.search(item), item)
        if isinstance(found, matching.Match | matching.VariantChoice) and matching.names_product(
            found.product, item
        ):
            return found
        if about is not None and (kinds := find_variants(about, item)):
            return matching.select_variant(about, kinds, item)
        is_vague = isinstance(found, matching.ProductChoice) and (
            found.is_near or all(map(is_variant_word, item.words))
        )
        asked = self._of_list(item) if found is None or is_vague else None
        return self._of_topic(item) or asked or matching.unless_unsure(found, item)

    def _as_asked(self, found: matching.Resolution, item: Item) -> matching.Resolution:
        """Keep the product and variant under discussion: "isi 20 berapa?", "dimsumnya 2"."""
        product = None if isinstance(found, matching.Match | None) else self.topic_product
        if self.topic is None or product is None or not (item.is_known or self.was_shown):
            return found
        code = product["code"]
        if isinstance(found, matching.ProductChoice) and item.is_known:
            is_meant = matching.names_product(product, Item(item.words))
            found = matching.variant_of(product, item) if is_meant else found
        if not isinstance(found, matching.VariantChoice) or found.product["code"] != code:
            return found
        kinds = find_variants(product, self.topic.kinds, found.variants, loosely=True)
        return matching.select_variant(product, kinds or found.variants, Item())

    @property
    def topic_product(self) -> naming.Product | None:
        return self.catalogue.product(self.topic.name) if self.topic else None

    def count_of(self, name: str) -> float | None:
        """Return the last quantity that the customer gave for the product with this name."""
        mentions = (
            item for incoming in self._dialogue.earlier for item in incoming.purchase.mentions
        )
        counts = [
            item.quantity for item in mentions if item.words and naming.matches_name(name, item)
        ]
        return next(filter(None, reversed(counts)), None)

    def is_sold(self, item: Item, *, by_name: bool = False) -> bool:
        """Check whether the item matches a product or variant that the shop sells."""
        resolved = self.of(item)
        if isinstance(resolved, matching.ProductChoice):
            return not resolved.is_near and any(
                matching.covers(each, item) for each in resolved.products
            )
        return resolved is not None and (not by_name or matching.covers(resolved.product, item))

    def _of_topic(self, item: Item) -> matching.Resolution:
        """Resolve "it" or a variant of the topic: after "yang hitam", "L" is a black L."""
        product = self.topic_product
        if self.topic is None or product is None:
            return None
        if not item.words and as_quantity(product, item) != item:
            return matching.variant_of(product, item)  # "sekilo deh" of eggs
        is_it = not (item.words or item.sizes)
        fitting = tuple(naming.variants_of(product)) if is_it else find_variants(product, item)
        if not fitting:
            return None
        narrower = find_variants(product, self.topic.item, fitting, loosely=True)
        return matching.select_variant(product, narrower or fitting, item)

    def _of_list(self, item: Item) -> matching.Resolution:
        """Ask which product of the last reply an item without a known name is about."""
        last = self.last_answer
        topic = self.topic_product
        names = (*last.names, *last.lines) if last else ()
        products = self.catalogue.products(names if len(names) <= _MAX_CANDIDATES else ())
        products = products or ([topic] if topic else [])
        fitting = [(each, find_variants(each, item, loosely=True)) for each in products]
        if len(having := [each for each in fitting if each[1]]) == 1:
            return matching.VariantChoice(*having[0])
        if not all(map(is_variant_word, item.words)):
            return None
        if topic is not None and len(naming.variants_of(topic)) > 1:
            return matching.VariantChoice(topic, tuple(naming.variants_of(topic)))
        if products:
            offered = [each for each, _ in having] if item.words or item.sizes else products
            return matching.ProductChoice(tuple(offered)) if offered else None
        recent = (message.purchase.mentions for message in self._dialogue.earlier[-2:])
        said = [each for mentions in recent for each in mentions if each.words]
        if said and (found := self.catalogue.search(about := joined(said[-1], item))):
            return matching.unless_unsure(found, about)  # the reply did not repeat the name
        only = self.catalogue.only_product()
        return None if only is None else matching.variant_of(only, item)
