"""Resolution of a customer's words to products, using the conversation as context.

Word lists cannot tell names from variants, so words are tried against the open question, the recent
topics and the catalogue. "Rendang" is a variant of the boxed lunch that was just shown, and a
separate dish otherwise.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from typing import Final

from offline_model.dialogue import Dialogue, Exchange
from offline_model.parsing.changes import Kind
from offline_model.parsing.items import Item, is_variant_word
from offline_model.parsing.words import CHEAP
from offline_model.policy.catalogue import Catalogue, search_query
from offline_model.policy.lookups import nth
from offline_model.policy.matching import (
    Match,
    ProductChoice,
    Resolution,
    VariantChoice,
    covers,
    names_product,
    select_variant,
    variant_of,
)
from offline_model.policy.names import (
    contains_word,
    identify_name,
    item_named,
    matches_name,
    words_of,
)
from offline_model.policy.products import Product, is_available, lowest_price, name_of, variants_of
from offline_model.policy.topic import Topic, joined, topics
from offline_model.policy.variant_hints import hinted_variant
from offline_model.policy.variants import as_quantity, find_variants

_MAX_RECENT: Final = 4
_EXPENSIVE: Final = frozenset(("bagus", "mahal", "premium", "expensive", "better", "nicer"))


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
    def shown(self) -> Product | None:
        return self.catalogue.product(self._dialogue.past[-1].names[0]) if self.was_shown else None

    @property
    def has_just_removed(self) -> bool:
        """True if the previous turn ended with a removal, so "ganti bola" names its replacement."""
        past = self._dialogue.past[-1:]
        changes = [
            change
            for one in past
            for incoming in one.incoming
            for change in incoming.purchase.changes
        ]
        return bool(changes) and changes[-1].kind is Kind.REMOVE

    def look_up(self, items: Iterable[Item], *, has_basket: bool) -> None:
        """Request the searches for these items and the basket in one round of tool calls."""
        named = list(items)
        queries = [search_query(item) for item in named if item.words]
        if self.topics and any(
            item.words and all(map(is_variant_word, item.words)) for item in named
        ):
            queries.append(item_named(self.topics[0].name).query)
        self.catalogue.look_up(queries, has_basket=has_basket)

    def of(self, item: Item, about: Product | None = None) -> Resolution:
        """Resolve an item, using prices, ages and earlier topics to choose between variants."""
        resolved = self._resolve(item, about)
        if isinstance(resolved, VariantChoice):
            texts = (*self._dialogue.earlier_texts[-2:], *self._dialogue.texts)
            if (one := hinted_variant(resolved.variants, texts)) is not None:
                return Match(resolved.product, one)
            names = [str(each.get("name") or "") for each in resolved.variants]
            matched = None if item.words else identify_name(names, " ".join(self._dialogue.texts))
            if matched is not None:  # "buat avanza pak, 2"
                return Match(resolved.product, resolved.variants[names.index(matched)])
            return self._reuse_variant(resolved)
        return resolved

    def _reuse_variant(self, resolved: VariantChoice) -> Resolution:
        """Reuse a variant from an earlier topic, such as the phone model. Not sizes or colours."""
        for topic in self.topics[:_MAX_RECENT]:
            own = words_of(topic.name)
            words = tuple(
                word
                for word in topic.kinds.words
                if not (is_variant_word(word) or contains_word(own, word))
            )
            for word_item in (Item(words=(word,)) for word in words):
                if not find_variants(resolved.product, word_item, resolved.variants):
                    continue
                whole = replace(topic.kinds, words=words)
                kinds = find_variants(resolved.product, whole, resolved.variants, loosely=True)
                return Match(resolved.product, kinds[0]) if len(kinds) == 1 else resolved
        return resolved

    def _resolve(self, item: Item, about: Product | None) -> Resolution:
        """Resolve an item to a variant or a choice; ``None`` if nothing matches.

        ``about`` is the product mentioned just before in the same turn.
        """
        if item.ordinal is not None and item.words:  # "lip tint no 3"
            item = replace(item, ordinal=None, sizes=(*item.sizes, str(item.ordinal)))
        if item.ordinal is not None and about is not None:  # "hooks no 5 three, no 8 two"
            numbered = replace(item, ordinal=None, sizes=(*item.sizes, str(item.ordinal)))
            if kinds := find_variants(about, numbered):
                return select_variant(about, kinds, numbered)
        if item.ordinal is not None:
            name = nth(self._dialogue, item.ordinal)
            if name is None:
                return None
            item = joined(item_named(name), item)
        if (one := self._extreme(item)) is not None:
            return variant_of(one, item)
        if not (item.words or item.sizes):
            return self._resolve_pronoun(item)
        if (listed := self._listed(item)) is not None:
            item = joined(item_named(listed), item)
        if self.was_shown and not item.ordinal and (kind := self._kind_of_topic(item)) is not None:
            return kind
        found = self._as_asked(self.catalogue.search(item), item)
        if isinstance(found, Match | VariantChoice) and names_product(found.product, item):
            return found
        if about is not None and (kinds := find_variants(about, item)):
            return select_variant(about, kinds, item)
        return self._kind_of_topic(item) or found

    def several(self, item: Item) -> Iterator[Resolution]:
        """Resolve "both" or "all three" to listed products, variants or recent topics."""
        number, named = item.several, self.catalogue.search(item) if item.words else None
        if named is None and len(self._dialogue.listed) == number:
            yield from (self.of(item_named(name)) for name in self._dialogue.listed)
            return
        product = self.catalogue.product(self.topics[0].name) if self.topics else None
        if isinstance(named, Match | VariantChoice):
            product = named.product
        if product is not None and len(variants_of(product)) == number:
            yield from (Match(product, variant) for variant in variants_of(product))
            return
        past = self._dialogue.past[-1:]
        mentions = [
            each for one in past for incoming in one.incoming for each in incoming.purchase.mentions
        ]
        if len(mentions) == number:  # "biru M sama L ada?"
            yield from (self.of(replace(each, quantity=item.quantity)) for each in mentions)
            return
        for topic in reversed(self.topics[:number]):
            yield self.of(topic.item)

    def description_of(self, name: str) -> Item | None:
        """Return the customer's words for the product with this name."""
        named = (topic.kinds for topic in self.topics if matches_name(name, item_named(topic.name)))
        return next(named, None)

    def count_of(self, name: str) -> int | None:
        """Return the last quantity that the customer gave for the product with this name."""
        mentions = (
            item for incoming in self._dialogue.earlier for item in incoming.purchase.mentions
        )
        counts = [item.quantity for item in mentions if item.words and matches_name(name, item)]
        return next(filter(None, reversed(counts)), None)

    def _extreme(self, item: Item) -> Product | None:
        """Pick the cheapest or most expensive product shown: "yang murah aja", "yang bagus 1"."""
        names = self._dialogue.past[-1].names if self._dialogue.past else ()
        is_cheap = bool(item.words) and set(item.words) <= CHEAP
        is_expensive = not (item.words or item.sizes) and not _EXPENSIVE.isdisjoint(item.beside)
        if not ((is_cheap or is_expensive) and 1 < len(names) <= _MAX_RECENT):
            return None
        shown = [each for name in names if (each := self.catalogue.product(name)) is not None]
        return (max if is_expensive else min)(shown, key=lowest_price, default=None)

    def _as_asked(self, resolved: Resolution, item: Item) -> Resolution:
        """Prefer the product and variant asked about earlier: "isi 20 berapa?", "dimsumnya 2"."""
        if isinstance(resolved, ProductChoice) and not resolved.is_near:
            mentions = [topic.name for topic in self.topics]
            known = [
                p
                for p in resolved.products
                if any(matches_name(t, item_named(name_of(p))) for t in mentions)
            ]
            resolved = variant_of(known[0], item) if len(known) == 1 else resolved
        if not isinstance(resolved, VariantChoice):
            return resolved
        for topic in self.topics:
            if matches_name(topic.name, item_named(name_of(resolved.product))):
                kinds = find_variants(
                    resolved.product, topic.kinds, resolved.variants, loosely=True
                )
                return select_variant(resolved.product, kinds, Item()) if kinds else resolved
        return resolved

    def is_sold(self, item: Item) -> bool:
        """Check whether the item matches a product or variant that the shop sells."""
        resolved = self.of(item)
        if isinstance(resolved, ProductChoice):
            return not resolved.is_near and any(covers(each, item) for each in resolved.products)
        return resolved is not None

    def _topic_product(self, topic: Topic) -> Product | None:
        """Find a topic's product by its name, else by its first word: "spreinya luntur ga?"."""
        if (product := self.catalogue.product(topic.name)) is not None or not topic.kinds.words:
            return product
        resolved = self.catalogue.search(Item(words=topic.kinds.words[:1]))
        return resolved.product if isinstance(resolved, Match | VariantChoice) else None

    def _listed(self, item: Item) -> str | None:
        """Return the only product in the last list that matches the item."""
        fitting = [name for name in self._dialogue.listed if matches_name(name, item)]
        return fitting[0] if len(fitting) == 1 else None

    def _resolve_pronoun(self, item: Item) -> Resolution:
        """Resolve "it" to the latest topic, in the variant that was asked about."""
        for topic in self.topics[:1]:
            if (product := self._topic_product(topic)) is not None:
                if not is_available(product) and (other := self._listed_instead()) is not None:
                    return variant_of(other, item)
                fitting = find_variants(product, topic.item, loosely=True)
                fitting = fitting or find_variants(product, Item(topic.kinds.beside), loosely=True)
                return select_variant(product, fitting or tuple(variants_of(product)), item)
        if "itu" in item.beside and self._dialogue.listed:  # the first that was recommended
            return self.of(replace(item_named(self._dialogue.listed[0]), quantity=item.quantity))
        only = None if self.topics else self.catalogue.only_product()
        return None if only is None else variant_of(only, item)

    def _listed_instead(self) -> Product | None:
        """Return the first available product listed as an alternative to a sold-out one."""
        shown = (self.catalogue.product(name) for name in self._dialogue.listed)
        return next((each for each in shown if each is not None and is_available(each)), None)

    def _kind_of_topic(self, item: Item) -> Resolution:
        """Resolve an item as a variant of a topic: after "yang hitam", "L" is a black L."""
        # with shoes and socks, "43" means the shoes
        tells_only_kind = all(map(is_variant_word, item.words))
        for topic in self.topics[: _MAX_RECENT if tells_only_kind else 1]:
            product = self._topic_product(topic)
            if product is not None and not item.words and as_quantity(product, item) != item:
                return variant_of(product, item)  # "sekilo deh" of eggs
            if product is None or not (fitting := find_variants(product, item)):
                continue
            narrower = find_variants(product, topic.kinds, fitting, loosely=True)
            return select_variant(product, narrower or fitting, item)
        for name in self._dialogue.past[-1].names[1:_MAX_RECENT] if self._dialogue.past else ():
            # "yang sudah digiling" of several that were shown
            product = self.catalogue.product(name)
            if product is not None and (fitting := find_variants(product, item)):
                return select_variant(product, fitting, item)
        return None
