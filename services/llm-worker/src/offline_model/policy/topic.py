"""A conversation's recent topics, used to resolve "it", "both" and "the blue one"."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from offline_model.dialogue import Dialogue
from offline_model.parsing.items import Item, only_kinds
from offline_model.policy.names import alike, item_named, words_of


@dataclass(frozen=True, slots=True)
class Topic:
    name: str
    """As the shop calls it."""
    kinds: Item
    """Everything the customer said of it: "hitam", "L"."""

    @property
    def item(self) -> Item:
        return joined(item_named(self.name), self.kinds)


def topics(dialogue: Dialogue) -> Iterator[Topic]:
    """Each product that the customer spoke of and the shop has shown, once."""
    shown = [name for each in reversed(dialogue.past) for name in (*each.names, *each.lines)]
    seen: set[str] = set()
    found = (*_spoken_of(dialogue, shown), *_never_shown(dialogue))
    for topic in found:
        if topic.name not in seen:
            seen.add(topic.name)
            told = (
                each
                for each in found
                if each.name == topic.name and only_kinds(each.kinds) != Item()
            )
            yield next(told, topic)  # "yang M", and then "bahannya apa?" of it


def _spoken_of(dialogue: Dialogue, shown: Sequence[str]) -> Iterator[Topic]:
    kinds = Item()  # said of something that was named before: "yang L ada?"
    for exchange in reversed(dialogue.past):
        said = [item for heard in exchange.heard for item in heard.purchase.spoken]
        asked_most = any(heard.product and heard.product.is_most for heard in exchange.heard)
        if len(exchange.names) == 1 or (exchange.names and asked_most):
            for item in said:
                kinds = joined(item, kinds)
            yield Topic(exchange.names[0], kinds)
            kinds = Item()
            continue
        for item in reversed(said):
            if name := _called(item, shown):
                yield Topic(name, joined(item, kinds))
                kinds = Item()
            else:
                kinds = joined(item, kinds)


def _never_shown(dialogue: Dialogue) -> Iterator[Topic]:
    """What the customer named and no answer did, by their own words: "mouse wireless garansi?"."""
    for exchange in reversed(dialogue.past):
        for heard in reversed(exchange.heard):
            for item in reversed(heard.purchase.spoken):
                if item.words:
                    yield Topic(" ".join(item.words), item)


def _called(item: Item, shown: Sequence[str]) -> str | None:
    """The name that most of the words are in; of equals the one that was shown last."""
    best, most = None, 0
    for name in shown:
        own = words_of(name)
        count = sum(any(alike(word, other) for other in own) for word in item.words)
        if count > most:
            best, most = name, count
    return best


def joined(one: Item, other: Item) -> Item:
    """Everything that was said of both; how many is the other's."""
    return replace(
        other,
        words=tuple(dict.fromkeys((*one.words, *other.words))),
        sizes=tuple(dict.fromkeys((*one.sizes, *other.sizes))),
        ordinal=None,
        beside=(*one.beside, *other.beside),
    )
