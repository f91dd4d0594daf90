"""Matching of an item to a product and variant in the search results."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from offline_model.dialogue import Result
from offline_model.parsing.items import Item, is_variant_word
from offline_model.parsing.lexicon import COLOURS, SIZE_WORDS
from offline_model.parsing.quantities import sizes_in
from offline_model.policy import naming
from offline_model.policy.variants import as_quantity, find_variants, times, variant_by_pack_size

_DESCRIBING_KEYS: Final = ("category", "description", "options")


@dataclass(frozen=True, slots=True)
class Match:
    """An unambiguous match: one variant of one product."""

    product: naming.Product
    variant: naming.Variant
    times: float = 1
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
        return int(stock) if isinstance(stock, int | float) else None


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
        item = replace(weight, quantity=None)
        count = weight.quantity or 1
    if len(variants) == 1:
        return Match(product, variants[0], times=count)
    if item.counter:
        item = replace(item, words=(*item.words, item.counter))
    fitting = find_variants(product, _without_name(product, item), loosely=True)
    whole = None if item.sizes else variant_by_pack_size(product, item.quantity or 0)
    if whole is not None and whole in (fitting or variants):
        return Match(product, whole, takes_number=True)
    if len(fitting) != 1 and sized is not None:
        return Match(product, sized, times=count)
    if len(fitting) != 1:  # "sabun muka buat kulit kering"
        fitting = find_variants(product, Item(item.beside), fitting, loosely=True) or fitting
    if len(fitting) == 1:
        return Match(product, fitting[0], times=1 if sized else count)
    return VariantChoice(product, fitting or tuple(variants))


def select_variant(
    product: naming.Product, variants: tuple[naming.Variant, ...], item: Item
) -> Match | VariantChoice:
    """Select the only variant, or the one whose pack size is the item's number."""
    if len(variants) == 1:
        return Match(product, variants[0])
    if item.quantity and (whole := variant_by_pack_size(product, item.quantity)) in variants:
        return Match(product, whole or {}, takes_number=True)
    return VariantChoice(product, variants)


def unless_unsure(found: Resolution, item: Item) -> Resolution:
    """Turn a match into a question unless the item names it and nothing that it lacks."""
    if not isinstance(found, Match):
        return found
    product = found.product
    names = naming.words_of(found.name)
    own = naming.words_of(naming.name_of(product))
    about = naming.words_of(" ".join(str(product.get(key)) for key in _DESCRIBING_KEYS))
    rest = [
        word
        for word in item.words
        if not (naming.contains_word(names, word) or find_variants(product, Item((word,))))
    ]
    is_amount = times(product, item)[1] is not None or as_quantity(product, item) != item
    has_sizes = is_amount or all(naming.has_size(names, size) for size in item.sizes)
    is_other_kind = (sizes_in(names) and not has_sizes) or (COLOURS | SIZE_WORDS) & set(rest)
    used = [any(naming.alike(typed, word) for typed in item.words) for word in own]
    # A stray word may name another product ("gamis zahra") or model ("iphone 11 pro").
    is_stray = any(not naming.contains_word(about, word) for word in rest)
    is_other = is_stray and (not all(used) or any(map(str.isdigit, names)))
    if any(used) and not (is_other_kind or is_other):
        return found
    if not found.variant.get("name"):
        return ProductChoice((product,))
    kinds = naming.variants_of(product) if is_other_kind else [found.variant]
    return VariantChoice(product, tuple(kinds))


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
    def of(cls, item: Item, product: naming.Product) -> _Score:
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
    max_matched = max((score.matched for score in scored), default=0)
    if max_matched == 0:
        return []
    best = [score for score in scored if score.matched == max_matched]
    closest = max(score.beside for score in best)
    best = [score for score in best if score.beside == closest]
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
