"""Matching of an item to a product and variant in the search results."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from offline_model.dialogue import Result
from offline_model.parsing.items import Item, is_variant_word
from offline_model.policy import naming
from offline_model.policy.variants import as_quantity, find_variants, times, variant_by_pack_size

_MAX_WEAK_MATCH: Final = 2


@dataclass(frozen=True, slots=True)
class Match:
    """An unambiguous match: one variant of one product."""

    product: naming.Product
    variant: naming.Variant
    times: int = 1
    """A quantity multiplier: "2 kg" of a product sold by the kilo is two."""
    takes_number: bool = False
    """The number selected the variant: "12 roses" is one bouquet of twelve."""

    @property
    def code(self) -> str:
        return str(self.variant.get("code") or self.product.get("code"))

    @property
    def name(self) -> str:
        return f"{naming.name_of(self.product)} {self.variant.get('name') or ''}".strip()

    @property
    def stock(self) -> int | None:
        stock = self.variant.get("stock")
        return stock if isinstance(stock, int) else None


@dataclass(frozen=True, slots=True)
class ProductChoice:
    products: tuple[naming.Product, ...]
    is_near: bool = False
    """The products are only approximate matches."""


@dataclass(frozen=True, slots=True)
class VariantChoice:
    product: naming.Product
    variants: tuple[naming.Variant, ...]


Resolution: TypeAlias = Match | ProductChoice | VariantChoice | None
"""The result of resolving an item; ``None`` if the shop has nothing like it."""


def find(item: Item, result: Result | None) -> Resolution:
    """Resolve ``item`` among the results of a search for its words."""
    products = naming.products_of(result)
    if result is None or not products:
        return None
    scored = [_Score.of(item, product) for product in products]
    best = _best(item, scored, is_near=result.is_near)
    is_wanted = item.quantity is not None or len(item.words) > 1
    if is_wanted and len(products) == 1 and not (best or result.is_near):
        best = products  # the search matched a synonym
    is_only_variant = all(map(is_variant_word, item.words))  # "regular" names no product
    if is_only_variant and not any(names_product(each, Item(item.words)) for each in best):
        best = []
    if result.is_near and len(best) == 1:  # "donat cinnamon roll" names two
        own = naming.words_of(" ".join(map(str, best[0].values())))
        rest = Item(tuple(word for word in item.words if not naming.contains_word(own, word)))
        best += [each for each in products if _is_direct_match(each, rest)]
    if len(best) != 1:
        return ProductChoice(tuple(best or products), is_near=result.is_near and not best)
    return variant_of(best[0], item)


def variant_of(product: naming.Product, item: Item) -> Match | VariantChoice:
    """Select the variant that the item's words and sizes name."""
    variants = naming.variants_of(product)
    if not variants:
        return Match(product, {})
    count, sized = times(product, item)
    if item.quantity is None and (weight := as_quantity(product, item)) != item:
        item, count = replace(weight, quantity=None), weight.quantity or 1
    if len(variants) == 1:
        return Match(product, variants[0], times=count)
    if item.quantity and not item.sizes and (whole := variant_by_pack_size(product, item.quantity)):
        return Match(product, whole, takes_number=True)
    if item.counter:
        item = replace(item, words=(*item.words, item.counter))
    fitting = find_variants(product, _without_name(product, item), loosely=True)
    if len(fitting) != 1 and sized is not None:
        return Match(product, sized, times=count)
    available = [each for each in fitting if each.get("available") is not False]
    if len(fitting) == 1 or len(available) == 1:
        return Match(product, (available or fitting)[0], times=1 if sized else count)
    by_context = find_variants(product, Item(words=item.beside), fitting, loosely=True)
    if len(by_context) == 1:
        return Match(product, by_context[0])  # "sabun muka buat jerawat"
    return VariantChoice(product, fitting or tuple(variants))


def select_variant(
    product: naming.Product, variants: tuple[naming.Variant, ...], item: Item
) -> Match | VariantChoice:
    """Select one of several variants by availability or pack size, else return the choice."""
    available = [each for each in variants if each.get("available") is not False]
    if len(variants) == 1 or len(available) == 1:
        return Match(product, (available or variants)[0])
    if item.quantity and (whole := variant_by_pack_size(product, item.quantity)):
        return Match(product, whole, takes_number=True)
    return VariantChoice(product, variants)


def names_product(product: naming.Product, item: Item) -> bool:
    """Check whether the item uses only words and sizes from the product's own name."""
    own = naming.words_of(naming.name_of(product))
    return bool(item.words) and all(
        (
            *(naming.contains_word(own, word) for word in item.words),
            *(naming.has_size(own, size) for size in item.sizes),
        )
    )


def covers(product: naming.Product, item: Item) -> bool:
    """Check whether the product and variant names contain every word of the item."""
    return _Score.of(item, product).matched >= len(item.words)


@dataclass(frozen=True, slots=True)
class _Score:
    product: naming.Product
    matched: int
    """The number of the item's words and sizes found in the product and variant names."""
    unused: int
    """The number of words in the product name that the customer did not use."""
    beside: int
    """The number of those unused words found among the item's adjacent stop words."""
    described: int
    """The number of other item words found in the category and description."""

    @classmethod
    def of(cls, item: Item, product: naming.Product) -> "_Score":
        own = naming.words_of(naming.name_of(product))
        kinds = [
            naming.words_of(str(each.get("name") or "")) for each in naming.variants_of(product)
        ] or [()]
        beside = [word for word in item.words if not naming.contains_word(own, word)]
        in_name = len(item.words) - len(beside)
        in_name += max(sum(naming.contains_word(kind, word) for word in beside) for kind in kinds)
        left = [
            word for word in own if word.isalpha() and not naming.contains_word(item.words, word)
        ]
        if in_name:
            typos = {word for word in left if any(naming.is_typo(each, word) for each in beside)}
            in_name += len(typos)
            left = [word for word in left if word not in typos]
        if in_name:  # a size alone names nothing
            names = (own, *kinds)
            in_name += sum(
                any(naming.has_size(each, size) for each in names) for size in item.sizes
            )
        text = naming.words_of(
            f"{product.get('category') or ''} {product.get('description') or ''}"
        )
        in_description = sum(naming.contains_word(text, word) for word in beside)
        return cls(
            product, in_name, len(left), sum(word in left for word in item.beside), in_description
        )


def _best(item: Item, scored: Sequence[_Score], *, is_near: bool) -> list[naming.Product]:
    """Return the products whose names match the most words; an exact name wins a tie.

    An exact search result may match some words in its description. An approximate one must match
    its full name or most of the item's words.
    """
    if is_near:
        unknown = len(item.words) - max(score.matched + score.described for score in scored)
        scored = [
            score
            for score in scored
            if (score.matched and score.unused == 0)
            or score.matched + score.described >= max(2, unknown)
            or (score.matched and unknown <= 0)
        ]
        known = max((score.matched + score.described for score in scored), default=0)
        fullest = [score.product for score in scored if score.matched + score.described == known]
        if known > _MAX_WEAK_MATCH and len(fullest) == 1:
            return fullest  # "dry food for an adult dog", where another is called "Adult"
    max_matched = max((score.matched for score in scored), default=0)
    if max_matched == 0:  # only descriptions match, so accept only a clear winner
        max_matched = max((score.described for score in scored), default=0)
        by_description = [score.product for score in scored if score.described == max_matched > 1]
        return by_description if len(by_description) == 1 else []
    best = [score for score in scored if score.matched == max_matched]
    closest = max((score.beside, score.described) for score in best)
    best = [score for score in best if (score.beside, score.described) == closest]
    exact = [score for score in best if score.unused == 0]
    best = exact if len(exact) == 1 else best
    direct = [score.product for score in best if _is_direct_match(score.product, item)]
    return direct or [score.product for score in best]


def _is_direct_match(product: naming.Product, item: Item) -> bool:
    """Check whether the name starts with an item word: "telur ayam" is eggs, not chicken."""
    return any(
        naming.contains_word(naming.words_of(naming.name_of(product))[:1], word)
        for word in item.words
    )


def _without_name(product: naming.Product, item: Item) -> Item:
    own = naming.words_of(naming.name_of(product))
    return replace(
        item, words=tuple(word for word in item.words if not naming.contains_word(own, word))
    )
