"""Selection of the intended product and variant among search results."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from offline_model.dialogue import Result
from offline_model.parsing.items import Item
from offline_model.policy.kinds import holding, kinds_of, times, weighed
from offline_model.policy.names import has_size, holds, is_slip, words_of
from offline_model.policy.products import (
    Product,
    Variant,
    name_of,
    products_of,
    variants_of,
)

_FEW_WORDS: Final = 2


@dataclass(frozen=True, slots=True)
class Chosen:
    """An unambiguously selected product variant."""

    product: Product
    variant: Variant
    times: int = 1
    """"2 kg" of what comes by the kilo is two of it."""
    takes_number: bool = False
    """"12 roses" is one bouquet of twelve, where there is such a one."""

    @property
    def code(self) -> str:
        return str(self.variant.get("code") or self.product.get("code"))

    @property
    def name(self) -> str:
        return f"{name_of(self.product)} {self.variant.get('name') or ''}".strip()

    @property
    def stock(self) -> int | None:
        stock = self.variant.get("stock")
        return stock if isinstance(stock, int) else None


@dataclass(frozen=True, slots=True)
class WhichProduct:
    products: tuple[Product, ...]
    is_near: bool = False
    """None of them is quite what was asked for."""


@dataclass(frozen=True, slots=True)
class WhichVariant:
    product: Product
    variants: tuple[Variant, ...]


Meant: TypeAlias = Chosen | WhichProduct | WhichVariant | None
"""``None``: the shop has nothing like it."""


def find(item: Item, result: Result | None) -> Meant:
    """What ``item`` means among what a search for its words has found."""
    products = products_of(result)
    if result is None or not products:
        return None
    scored = [_Score.of(item, product) for product in products]
    best = _best(item, scored, is_near=result.is_near)
    is_wanted = item.quantity is not None or len(item.words) > 1
    if is_wanted and len(products) == 1 and not (best or result.is_near):
        best = products  # the catalogue knows another word for it
    if len(best) != 1:
        return WhichProduct(tuple(best or products), is_near=result.is_near and not best)
    return variant_of(best[0], item)


def variant_of(product: Product, item: Item) -> Chosen | WhichVariant:
    """The variant of a product that the words and sizes of ``item`` name."""
    variants = variants_of(product)
    if not variants:
        return Chosen(product, {})
    count, sized = times(product, item)
    if item.quantity is None and (weight := weighed(product, item)) != item:
        item, count = replace(weight, quantity=None), weight.quantity or 1
    if len(variants) == 1:
        return Chosen(product, variants[0], times=count)
    if item.quantity and not item.sizes and (whole := holding(product, item.quantity)):
        return Chosen(product, whole, takes_number=True)
    if item.counter:
        item = replace(item, words=(*item.words, item.counter))
    fitting = kinds_of(product, _besides_name(product, item), loosely=True)
    if len(fitting) != 1 and sized is not None:
        return Chosen(product, sized, times=count)
    there = [each for each in fitting if each.get("available") is not False]
    if len(fitting) == 1 or len(there) == 1:
        return Chosen(product, (there or fitting)[0], times=1 if sized else count)
    told = kinds_of(product, Item(words=item.beside), fitting, loosely=True)
    if len(told) == 1:
        return Chosen(product, told[0])  # "sabun muka buat jerawat"
    return WhichVariant(product, fitting or tuple(variants))


def one_of_kinds(
    product: Product, variants: tuple[Variant, ...], item: Item
) -> Chosen | WhichVariant:
    """One of several kinds, as far as stock and number tell."""
    there = [each for each in variants if each.get("available") is not False]
    if len(variants) == 1 or len(there) == 1:
        return Chosen(product, (there or variants)[0])
    if item.quantity and (whole := holding(product, item.quantity)):
        return Chosen(product, whole, takes_number=True)
    return WhichVariant(product, variants)


def says_name(product: Product, item: Item) -> bool:
    """Whether an item is called by words of the product's own name, and not by its kind alone."""
    own = words_of(name_of(product))
    return bool(item.words) and all(
        (*(holds(own, word) for word in item.words), *(has_size(own, size) for size in item.sizes))
    )


def covers(product: Product, item: Item) -> bool:
    """Whether the names of a product and its variants hold every word of an item."""
    return _Score.of(item, product).said >= len(item.words)


@dataclass(frozen=True, slots=True)
class _Score:
    product: Product
    said: int
    """How many of the words and sizes its names hold."""
    unsaid: int
    """How many words of its name were not said."""
    beside: int
    """How many of them are among the small talk next to what was said."""
    told: int
    """How many of the other words its category and description hold: "untuk kulit berminyak"."""

    @classmethod
    def of(cls, item: Item, product: Product) -> "_Score":
        own = words_of(name_of(product))
        kinds = [words_of(str(each.get("name") or "")) for each in variants_of(product)] or [()]
        beside = [word for word in item.words if not holds(own, word)]
        said = len(item.words) - len(beside)
        said += max(sum(holds(kind, word) for word in beside) for kind in kinds)
        left = [word for word in own if word.isalpha() and not holds(item.words, word)]
        if said:
            slips = {word for word in left if any(is_slip(each, word) for each in beside)}
            said += len(slips)
            left = [word for word in left if word not in slips]
        if said:  # a size alone names nothing
            names = (own, *kinds)
            said += sum(any(has_size(each, size) for each in names) for size in item.sizes)
        text = words_of(f"{product.get('category') or ''} {product.get('description') or ''}")
        told = sum(holds(text, word) for word in beside)
        return cls(product, said, len(left), sum(word in left for word in item.beside), told)


def _best(item: Item, scored: Sequence[_Score], *, is_near: bool) -> list[Product]:
    """Those whose names hold most of the words; of equals the one with no other word.

    What the catalogue found by all words may say some of them in its description. Of what is only
    near, a name must be said in full, or most of what was said must be in it.
    """
    if is_near:
        unknown = len(item.words) - max(score.said + score.told for score in scored)
        scored = [
            score
            for score in scored
            if (score.said and score.unsaid == 0)
            or score.said + score.told >= max(2, unknown)
            or (score.said and unknown <= 0)
        ]
        known = max((score.said + score.told for score in scored), default=0)
        fullest = [score.product for score in scored if score.said + score.told == known]
        if known > _FEW_WORDS and len(fullest) == 1:
            return fullest  # "dry food for an adult dog", where another is called "Adult"
    most = max((score.said for score in scored), default=0)
    if most == 0:  # said in descriptions only: the customer should see what that is
        most = max((score.told for score in scored), default=0)
        told = [score.product for score in scored if score.told == most > 1]
        return told if len(told) == 1 else []
    best = [score for score in scored if score.said == most]
    closest = max((score.beside, score.told) for score in best)
    best = [score for score in best if (score.beside, score.told) == closest]
    exact = [score for score in best if score.unsaid == 0]
    best = exact if len(exact) == 1 else best
    itself = [score.product for score in best if _is_itself(score.product, item)]
    return itself or [score.product for score in best]


def _is_itself(product: Product, item: Item) -> bool:
    """Whether its name begins with what was said: "telur ayam" is eggs and no chicken."""
    return any(holds(words_of(name_of(product))[:1], word) for word in item.words)


def _besides_name(product: Product, item: Item) -> Item:
    own = words_of(name_of(product))
    return replace(item, words=tuple(word for word in item.words if not holds(own, word)))
