"""Recent product topics, used to resolve "it", "both" and "the blue one"."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from offline_model.dialogue import Dialogue
from offline_model.parsing.items import Item, variant_part
from offline_model.policy.naming import alike, item_named, words_of


@dataclass(frozen=True, slots=True)
class Topic:
    name: str
    """The shop's name for the product."""
    kinds: Item
    """The customer's words about it: "hitam", "L"."""

    @property
    def item(self) -> Item:
        return joined(item_named(self.name), self.kinds)


def topics(dialogue: Dialogue) -> Iterator[Topic]:
    """Yield each product that was discussed once, newest first."""
    shown = [name for each in reversed(dialogue.past) for name in (*each.names, *each.lines)]
    seen: set[str] = set()
    found = (*_spoken_of(dialogue, shown), *_never_shown(dialogue))
    for topic in found:
        if topic.name not in seen:
            seen.add(topic.name)
            with_variant = (
                each
                for each in found
                if each.name == topic.name and variant_part(each.kinds) != Item()
            )
            yield next(with_variant, topic)  # "yang M", and then "bahannya apa?" of it


def _spoken_of(dialogue: Dialogue, shown: Sequence[str]) -> Iterator[Topic]:
    kinds = Item()  # variant words for a product named earlier: "yang L ada?"
    for exchange in reversed(dialogue.past):
        mentioned = [item for incoming in exchange.incoming for item in incoming.purchase.mentions]
        asked_most = any(
            incoming.product and incoming.product.wants_cheapest for incoming in exchange.incoming
        )
        if len(exchange.names) == 1 or (exchange.names and asked_most):
            for item in mentioned:
                kinds = joined(item, kinds)
            yield Topic(exchange.names[0], kinds)
            kinds = Item()
            continue
        for item in reversed(mentioned):
            if name := _best_name(item, shown):
                yield Topic(name, joined(item, kinds))
                kinds = Item()
            else:
                kinds = joined(item, kinds)


def _never_shown(dialogue: Dialogue) -> Iterator[Topic]:
    """Yield topics in the customer's own words, for products that no reply named."""
    for exchange in reversed(dialogue.past):
        for incoming in reversed(exchange.incoming):
            for item in reversed(incoming.purchase.mentions):
                if item.words:
                    yield Topic(" ".join(item.words), item)


def _best_name(item: Item, shown: Sequence[str]) -> str | None:
    """Return the name that matches the most words; the latest shown wins a tie."""
    best, best_count = None, 0
    for name in shown:
        own = words_of(name)
        count = sum(any(alike(word, other) for other in own) for word in item.words)
        if count > best_count:
            best, best_count = name, count
    return best


def joined(one: Item, other: Item) -> Item:
    """Merge two items' words and sizes. The quantity comes from ``other``."""
    return replace(
        other,
        words=tuple(dict.fromkeys((*one.words, *other.words))),
        sizes=tuple(dict.fromkeys((*one.sizes, *other.sizes))),
        ordinal=None,
        beside=(*one.beside, *other.beside),
    )
