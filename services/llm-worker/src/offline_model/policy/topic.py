"""The product under discussion, to which "it" and "the blue one" refer."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from offline_model.dialogue import Dialogue
from offline_model.parsing.items import Item, variant_part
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
    found = list(_spoken_of(dialogue))
    same = (each for each in found if each.name == found[0].name)
    # "yang M", and then "bahannya apa?" of it
    return next((each for each in same if variant_part(each.kinds) != Item()), [*found, None][0])


def _spoken_of(dialogue: Dialogue) -> Iterator[Topic]:
    kinds = Item()  # variant words for a product named earlier: "yang L ada?"
    for exchange in reversed(dialogue.past):
        mentioned = [item for incoming in exchange.incoming for item in incoming.purchase.mentions]
        names = exchange.names or exchange.lines
        for item in reversed(mentioned):
            kinds = joined(item, kinds)
            if len(exchange.names) != 1 and (name := _best_name(item, names)):
                break
        else:
            name = names[0] if len(names) == 1 else None
        if name is not None:
            yield Topic(name, kinds)
            kinds = Item()
        elif names:
            return


def _best_name(item: Item, names: Sequence[str]) -> str | None:
    """Return the one name that has most of the item's words."""
    counts = [sum(contains_word(words_of(name), word) for word in item.words) for name in names]
    most = max(counts, default=0)
    return names[counts.index(most)] if most and counts.count(most) == 1 else None


def joined(one: Item, other: Item) -> Item:
    """Merge two items' words and sizes. The quantity comes from ``other``."""
    return replace(
        other,
        words=tuple(dict.fromkeys((*one.words, *other.words))),
        sizes=tuple(dict.fromkeys((*one.sizes, *other.sizes))),
        ordinal=None,
        beside=(*one.beside, *other.beside),
    )
