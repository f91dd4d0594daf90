"""Repair of product names that the parser split at an "and" or a number."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item
from offline_model.policy import naming
from offline_model.policy.matching import ProductChoice, Resolution
from offline_model.policy.resolver import Catalogue
from offline_model.policy.topic import joined
from offline_model.policy.variants import counts


def join_compound_names(changes: Sequence[Change], catalogue: Catalogue) -> Iterator[Change]:
    """Rejoin names split at "and": "Croissant Keju & Daging Asap" is one product."""
    previous: Change | None = None
    for change in _numbered(_reassign_quantities(changes, catalogue), catalogue):
        if previous is not None:
            if (kind := _kind_by_number(previous, change, catalogue)) is not None:
                previous = kind
                continue
            whole = _merge(previous, change)
            if whole is not None and _is_name(catalogue.search(previous.item), whole.item):
                previous = whole
                continue
            yield previous
        previous = change
    if previous is not None:
        yield previous


def _reassign_quantities(changes: Sequence[Change], catalogue: Catalogue) -> Sequence[Change]:
    """Reassign numbers to the variants after them: "nasi kotak 5 ayam bakar 5 rendang".

    This applies only if it leaves no item uncounted and all are variants of the first product.
    """
    items = [change.item for change in changes]
    is_list = len(items) > 1 and all(
        change.kind is Kind.ADD and change.item.words and not change.by for change in changes
    )
    has_number = bool(items) and (items[-1].quantity is not None or items[-1].is_rest)
    if not is_list or has_number or not all(item.quantity for item in items[:-1]):
        return changes
    found = _products(catalogue.search(items[0]))
    whole = [
        joined(items[0], replace(item, quantity=before.quantity))
        for item, before in zip(items[1:], items, strict=False)
    ]
    kinds = [
        f"{naming.name_of(each)} {kind.get('name')}"
        for each in found
        for kind in naming.variants_of(each)
    ]
    if not all(any(naming.matches_name(kind, item) for kind in kinds) for item in whole):
        return changes
    return [replace(change, item=item) for change, item in zip(changes[1:], whole, strict=True)]


def _numbered(changes: Sequence[Change], catalogue: Catalogue) -> Iterator[Change]:
    """Treat a quantity as part of the name if a product has it: "SPF 50", "jilid 1 sama 2"."""
    before: Item | None = None
    for change in changes:
        item, number = change.item, str(change.item.quantity)
        named = before if item.is_bare_number and before is not None else item
        if change.kind is not Kind.ADD or not (named.words and item.quantity) or item.counter:
            before = None
        elif _is_in_name(number, named, catalogue):
            before = replace(named, sizes=(*item.sizes, number), quantity=None)
            change = replace(change, item=before)
        yield change


def _is_in_name(number: str, item: Item, catalogue: Catalogue) -> bool:
    """Check whether a name has this number directly after one of the item's words."""
    found = _products(catalogue.search(item))
    kinds = (
        str(kind.get("name") or "") for product in found for kind in naming.variants_of(product)
    )
    return any(
        each == number and naming.contains_word(item.words, word)
        for name in (*map(naming.name_of, found), *kinds)
        for word, each in pairwise(naming.words_of(name))
    )


def _products(resolved: Resolution) -> Sequence[naming.Product]:
    if isinstance(resolved, ProductChoice):
        return resolved.products
    return [] if resolved is None else [resolved.product]


def _kind_by_number(first: Change, second: Change, catalogue: Catalogue) -> Change | None:
    """Merge a numbered variant into its product: "meja makan 6 kursi 1" is one table."""
    one, other = first.item, second.item
    if not (first.kind is second.kind is Kind.ADD and one.words and one.quantity and other.words):
        return None
    product = getattr(catalogue.search(one), "product", None)
    kind = Item(other.words, (str(one.quantity),))
    names = [str(variant.get("name") or "") for variant in naming.variants_of(product or {})]
    if not any(
        naming.matches_name(name, kind) and counts(name, replace(other, quantity=one.quantity))
        for name in names
    ):
        return None
    sizes = (*one.sizes, *kind.sizes)
    item = Item((*one.words, *other.words), sizes, other.quantity, other.counter)
    return replace(first, item=item)


def _merge(first: Change, second: Change) -> Change | None:
    """Merge two additions into one item, unless both have a quantity."""
    one, other = first.item, second.item
    if not (first.kind is second.kind is Kind.ADD and one.words and other.words):
        return None
    if one.quantity is not None and other.quantity is not None:
        return None
    words, sizes = (*one.words, *other.words), (*one.sizes, *other.sizes)
    return replace(first, item=Item(words, sizes, one.quantity or other.quantity))


def _is_name(resolved: Resolution, item: Item) -> bool:
    if isinstance(resolved, ProductChoice):
        return any(
            naming.matches_name(naming.name_of(product), item) for product in resolved.products
        )
    return resolved is not None and naming.matches_name(naming.name_of(resolved.product), item)
