"""The product under discussion, to which "it" and "the blue one" refer."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from offline_model.dialogue import Dialogue
from offline_model.parsing.items import Item
from offline_model.policy.naming import contains_word, item_named, words_of


@dataclass(frozen=True, slots=True)
class Topic:
    name: str
    """The shop's name for the product."""
    kinds: Item
    """The customer's words about it: "hitam", "L"."""

    @property
    def item(self) -> Item:
        return joined(item_named(self.name), self.kinds)


def current_topic(dialogue: Dialogue) -> Topic | None:
    """Return the product last discussed; ``None`` if the last reply about any named several."""
    kinds = Item()  # variant words for a product named earlier: "yang L ada?"
    for exchange in reversed(dialogue.past):
        names = exchange.names or tuple(dict.fromkeys(exchange.lines))
        name = names[0] if len(names) == 1 else None
        mentioned = [item for each in exchange.incoming for item in each.purchase.mentions]
        for item in reversed(mentioned):
            kinds = joined(item, kinds)
            if not exchange.names and (name := _best_name(item, names) or name):
                break
        if names:
            return None if name is None else Topic(name, kinds)
    return None


def _best_name(item: Item, names: Sequence[str]) -> str | None:
    """Return the one name that has most of the item's words."""
    counts = [sum(contains_word(words_of(name), word) for word in item.words) for name in names]
    max_count = max(counts, default=0)
    return names[counts.index(max_count)] if max_count and counts.count(max_count) == 1 else None


def joined(one: Item, other: Item) -> Item:
    """Merge two items' words and sizes. The quantity comes from ``other``."""
    return replace(
        other,
        words=tuple(dict.fromkeys((*one.words, *other.words))),
        sizes=tuple(dict.fromkeys((*one.sizes, *other.sizes))),
        ordinal=None,
        beside=(*one.beside, *other.beside),
    )
