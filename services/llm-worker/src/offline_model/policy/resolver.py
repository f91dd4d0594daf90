"""Resolution of a customer's words to products, using the conversation as context.

Word lists cannot tell names from variants, so words are tried against the open question, the recent
topics and the catalogue. "Rendang" is a variant of the boxed lunch that was just shown, and a
separate dish otherwise.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final

from offline_model.dialogue import Dialogue, Exchange, Result
from offline_model.parsing.changes import Kind
from offline_model.parsing.items import Item, is_variant_word
from offline_model.parsing.lexicon import SIZE_WORDS
from offline_model.policy import matching, naming
from offline_model.policy.lookups import SEARCH, STATUS, nth, only_product_in
from offline_model.policy.tools import Call, Tools
from offline_model.policy.topic import Topic, joined, topics
from offline_model.policy.variants import as_quantity, find_variants, hinted_variant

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

    def search(self, item: Item) -> matching.Resolution:
        """Resolve an item, retrying with a simpler query if no product name matches."""
        if not item.words:
            return None
        query = search_query(item)
        found = self._tools.ask(SEARCH, query=query)
        plain = " ".join(
            _SHORT_E.sub("a", naming.singular(w)) for w in item.words if not is_variant_word(w)
        )
        if plain and plain != query and not _is_named(found, plain):
            plainer = self._tools.ask(SEARCH, query=plain)
            if _is_named(plainer, plain) or (_is_found(plainer) and not _is_found(found)):
                found = plainer  # "es coklat" is iced chocolate, not coffee with chocolate
        return matching.find(item, found)

    def found(self, item: Item) -> Sequence[naming.Product]:
        return (
            naming.products_of(self._tools.ask(SEARCH, query=search_query(item)))
            if item.words
            else []
        )

    def product(self, name: str) -> naming.Product | None:
        """Find a product by a name that the shop has used."""
        query = naming.item_named(name).query
        found = naming.products_of(self._tools.ask(SEARCH, query=query)) if query else []
        named = [
            each
            for each in found
            if naming.matches_name(name, naming.item_named(naming.name_of(each)))
        ]
        return max(named, key=lambda each: len(naming.name_of(each)), default=None)

    def only_product(self) -> naming.Product | None:
        return only_product_in(self._tools.ask(SEARCH, query=""))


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


_MAX_RECENT: Final = 4


class ItemResolver:
    """Resolver of items to products and variants. Raises `MissingCalls` if a lookup is needed."""

    def __init__(self, dialogue: Dialogue, catalogue: Catalogue) -> None:
        self._dialogue = dialogue
        self.catalogue = catalogue

    @cached_property
    def topics(self) -> tuple[Topic, ...]:
        return tuple(topics(self._dialogue))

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
        if self.topics and any(
            item.words and all(map(is_variant_word, item.words)) for item in named
        ):
            queries.append(naming.item_named(self.topics[0].name).query)
        self.catalogue.look_up(queries, has_basket=has_basket)

    def of(self, item: Item, about: naming.Product | None = None) -> matching.Resolution:
        """Resolve an item, choosing its variant by a price, an age or a name in the text."""
        resolved = self._resolve(item, about)
        if isinstance(resolved, matching.VariantChoice):
            texts = (*self._dialogue.earlier_texts[-2:], *self._dialogue.texts)
            if (one := hinted_variant(resolved.variants, texts)) is not None:
                return matching.Match(resolved.product, one)
            names = [str(each.get("name") or "") for each in resolved.variants]
            matched = (
                None if item.words else naming.identify_name(names, " ".join(self._dialogue.texts))
            )
            if matched is not None:  # "buat avanza pak, 2"
                return matching.Match(resolved.product, resolved.variants[names.index(matched)])
        return resolved

    def _resolve(self, item: Item, about: naming.Product | None) -> matching.Resolution:
        """Resolve an item to a variant or a choice; ``None`` if nothing matches.

        ``about`` is the product mentioned just before in the same turn.
        """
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
            return self._resolve_pronoun(item)
        if (listed := self._listed(item)) is not None:
            item = joined(naming.item_named(listed), item)
        if self.was_shown and not item.ordinal and (kind := self._kind_of_topic(item)) is not None:
            return kind
        found = self._as_asked(self.catalogue.search(item), item)
        if isinstance(found, matching.Match | matching.VariantChoice) and matching.names_product(
            found.product, item
        ):
            return found
        if about is not None and (kinds := find_variants(about, item)):
            return matching.select_variant(about, kinds, item)
        return self._kind_of_topic(item) or found

    def several(self, item: Item) -> Iterator[matching.Resolution]:
        """Resolve "both" or "all three" to listed products, variants or recent topics."""
        number, named = item.several, self.catalogue.search(item) if item.words else None
        if named is None and len(self._dialogue.listed) == number:
            yield from (self.of(naming.item_named(name)) for name in self._dialogue.listed)
            return
        product = self.catalogue.product(self.topics[0].name) if self.topics else None
        if isinstance(named, matching.Match | matching.VariantChoice):
            product = named.product
        if product is not None and len(naming.variants_of(product)) == number:
            yield from (matching.Match(product, variant) for variant in naming.variants_of(product))
            return
        for topic in reversed(self.topics[:number]):
            yield self.of(topic.item)

    def description_of(self, name: str) -> Item | None:
        """Return the customer's words for the product with this name."""
        named = (
            topic.kinds
            for topic in self.topics
            if naming.matches_name(name, naming.item_named(topic.name))
        )
        return next(named, None)

    def count_of(self, name: str) -> int | None:
        """Return the last quantity that the customer gave for the product with this name."""
        mentions = (
            item for incoming in self._dialogue.earlier for item in incoming.purchase.mentions
        )
        counts = [
            item.quantity for item in mentions if item.words and naming.matches_name(name, item)
        ]
        return next(filter(None, reversed(counts)), None)

    def _as_asked(self, resolved: matching.Resolution, item: Item) -> matching.Resolution:
        """Prefer the product and variant asked about earlier: "isi 20 berapa?", "dimsumnya 2"."""
        if isinstance(resolved, matching.ProductChoice) and not resolved.is_near:
            mentions = [topic.name for topic in self.topics]
            known = [
                p
                for p in resolved.products
                if any(
                    naming.matches_name(t, naming.item_named(naming.name_of(p))) for t in mentions
                )
            ]
            resolved = matching.variant_of(known[0], item) if len(known) == 1 else resolved
        if not isinstance(resolved, matching.VariantChoice):
            return resolved
        for topic in self.topics:
            if naming.matches_name(topic.name, naming.item_named(naming.name_of(resolved.product))):
                kinds = find_variants(
                    resolved.product, topic.kinds, resolved.variants, loosely=True
                )
                return (
                    matching.select_variant(resolved.product, kinds, Item()) if kinds else resolved
                )
        return resolved

    def is_sold(self, item: Item, *, by_name: bool = False) -> bool:
        """Check whether the item matches a product or variant that the shop sells."""
        resolved = self.of(item)
        if isinstance(resolved, matching.ProductChoice):
            return not resolved.is_near and any(
                matching.covers(each, item) for each in resolved.products
            )
        return resolved is not None and (not by_name or matching.covers(resolved.product, item))

    def _topic_product(self, topic: Topic) -> naming.Product | None:
        """Find a topic's product by its name, else by its first word: "spreinya luntur ga?"."""
        if (product := self.catalogue.product(topic.name)) is not None or not topic.kinds.words:
            return product
        resolved = self.catalogue.search(Item(words=topic.kinds.words[:1]))
        return (
            resolved.product
            if isinstance(resolved, matching.Match | matching.VariantChoice)
            else None
        )

    def _listed(self, item: Item) -> str | None:
        """Return the only product in the last list that matches the item."""
        fitting = [name for name in self._dialogue.listed if naming.matches_name(name, item)]
        return fitting[0] if len(fitting) == 1 else None

    def _resolve_pronoun(self, item: Item) -> matching.Resolution:
        """Resolve "it" to the latest topic, in the variant that was asked about."""
        for topic in self.topics[:1]:
            if (product := self._topic_product(topic)) is not None:
                fitting = find_variants(product, topic.item, loosely=True)
                fitting = fitting or find_variants(product, Item(topic.kinds.beside), loosely=True)
                return matching.select_variant(
                    product, fitting or tuple(naming.variants_of(product)), item
                )
        only = None if self.topics else self.catalogue.only_product()
        return None if only is None else matching.variant_of(only, item)

    def _kind_of_topic(self, item: Item) -> matching.Resolution:
        """Resolve an item as a variant of a topic: after "yang hitam", "L" is a black L."""
        # with shoes and socks, "43" means the shoes
        tells_only_kind = all(map(is_variant_word, item.words))
        for topic in self.topics[: _MAX_RECENT if tells_only_kind else 1]:
            product = self._topic_product(topic)
            if product is not None and not item.words and as_quantity(product, item) != item:
                return matching.variant_of(product, item)  # "sekilo deh" of eggs
            if product is None or not (fitting := find_variants(product, item)):
                continue
            narrower = find_variants(product, topic.kinds, fitting, loosely=True)
            return matching.select_variant(product, narrower or fitting, item)
        for name in self._dialogue.past[-1].names[1:_MAX_RECENT] if self._dialogue.past else ():
            # "yang sudah digiling" of several that were shown
            product = self.catalogue.product(name)
            if product is not None and (fitting := find_variants(product, item)):
                return matching.select_variant(product, fitting, item)
        return None
