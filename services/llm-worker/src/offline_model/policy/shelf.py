"""Matching of an item to a product and variant in the search results."""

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

_MAX_WEAK_MATCH: Final = 2


@dataclass(frozen=True, slots=True)
class Chosen:
    """An unambiguous match: one variant of one product."""

    product: Product
    variant: Variant
    times: int = 1
    """A quantity multiplier: "2 kg" of a product sold by the kilo is two."""
    takes_number: bool = False
    """The number selected the variant: "12 roses" is one bouquet of twelve."""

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
    """The products are only approximate matches."""


@dataclass(frozen=True, slots=True)
class WhichVariant:
    product: Product
    variants: tuple[Variant, ...]


Meant: TypeAlias = Chosen | WhichProduct | WhichVariant | None
"""The result of resolving an item; ``None`` if the shop has nothing like it."""


def find(item: Item, result: Result | None) -> Meant:
    """Resolve ``item`` among the results of a search for its words."""
    products = products_of(result)
    if result is None or not products:
        return None
    scored = [_Score.of(item, product) for product in products]
    best = _best(item, scored, is_near=result.is_near)
    is_wanted = item.quantity is not None or len(item.words) > 1
    if is_wanted and len(products) == 1 and not (best or result.is_near):
        best = products  # the search matched a synonym
    if len(best) != 1:
        return WhichProduct(tuple(best or products), is_near=result.is_near and not best)
    return variant_of(best[0], item)


def variant_of(product: Product, item: Item) -> Chosen | WhichVariant:
    """Select the variant that the item's words and sizes name."""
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
    fitting = kinds_of(product, _without_name(product, item), loosely=True)
    if len(fitting) != 1 and sized is not None:
        return Chosen(product, sized, times=count)
    available = [each for each in fitting if each.get("available") is not False]
    if len(fitting) == 1 or len(available) == 1:
        return Chosen(product, (available or fitting)[0], times=1 if sized else count)
    by_context = kinds_of(product, Item(words=item.beside), fitting, loosely=True)
    if len(by_context) == 1:
        return Chosen(product, by_context[0])  # "sabun muka buat jerawat"
    return WhichVariant(product, fitting or tuple(variants))


def one_of_kinds(
    product: Product, variants: tuple[Variant, ...], item: Item
) -> Chosen | WhichVariant:
    """Select one of several variants by availability or pack size, else return the choice."""
    available = [each for each in variants if each.get("available") is not False]
    if len(variants) == 1 or len(available) == 1:
        return Chosen(product, (available or variants)[0])
    if item.quantity and (whole := holding(product, item.quantity)):
        return Chosen(product, whole, takes_number=True)
    return WhichVariant(product, variants)


def says_name(product: Product, item: Item) -> bool:
    """Check whether the item uses only words and sizes from the product's own name."""
    own = words_of(name_of(product))
    return bool(item.words) and all(
        (*(holds(own, word) for word in item.words), *(has_size(own, size) for size in item.sizes))
    )


def covers(product: Product, item: Item) -> bool:
    """Check whether the product and variant names contain every word of the item."""
    return _Score.of(item, product).said >= len(item.words)


@dataclass(frozen=True, slots=True)
class _Score:
    product: Product
    said: int
    """The number of the item's words and sizes found in the product and variant names."""
    unsaid: int
    """The number of words in the product name that the customer did not use."""
    beside: int
    """The number of those unused words found among the item's adjacent stop words."""
    told: int
    """The number of other item words found in the category and description."""

    @classmethod
    def of(cls, item: Item, product: Product) -> "_Score":
        own = words_of(name_of(product))
        kinds = [words_of(str(each.get("name") or "")) for each in variants_of(product)] or [()]
        beside = [word for word in item.words if not holds(own, word)]
        in_name = len(item.words) - len(beside)
        in_name += max(sum(holds(kind, word) for word in beside) for kind in kinds)
        left = [word for word in own if word.isalpha() and not holds(item.words, word)]
        if in_name:
            slips = {word for word in left if any(is_slip(each, word) for each in beside)}
            in_name += len(slips)
            left = [word for word in left if word not in slips]
        if in_name:  # a size alone names nothing
            names = (own, *kinds)
            in_name += sum(any(has_size(each, size) for each in names) for size in item.sizes)
        text = words_of(f"{product.get('category') or ''} {product.get('description') or ''}")
        in_description = sum(holds(text, word) for word in beside)
        return cls(product, in_name, len(left), sum(word in left for word in item.beside), in_description)


def _best(item: Item, scored: Sequence[_Score], *, is_near: bool) -> list[Product]:
    """Return the products whose names match the most words; an exact name wins a tie.

    An exact search result may match some words in its description. An approximate one must match
    its full name or most of the item's words.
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
        if known > _MAX_WEAK_MATCH and len(fullest) == 1:
            return fullest  # "dry food for an adult dog", where another is called "Adult"
    most = max((score.said for score in scored), default=0)
    if most == 0:  # only descriptions match, so accept only a clear winner
        most = max((score.told for score in scored), default=0)
        by_description = [score.product for score in scored if score.told == most > 1]
        return by_description if len(by_description) == 1 else []
    best = [score for score in scored if score.said == most]
    closest = max((score.beside, score.told) for score in best)
    best = [score for score in best if (score.beside, score.told) == closest]
    exact = [score for score in best if score.unsaid == 0]
    best = exact if len(exact) == 1 else best
    direct = [score.product for score in best if _is_direct_match(score.product, item)]
    return direct or [score.product for score in best]


def _is_direct_match(product: Product, item: Item) -> bool:
    """Check whether the name starts with an item word: "telur ayam" is eggs, not chicken."""
    return any(holds(words_of(name_of(product))[:1], word) for word in item.words)


def _without_name(product: Product, item: Item) -> Item:
    own = words_of(name_of(product))
    return replace(item, words=tuple(word for word in item.words if not holds(own, word)))
