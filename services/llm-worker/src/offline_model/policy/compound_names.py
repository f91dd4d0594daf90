"""Repair of product names that the parser split at an "and" or a number."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item
from offline_model.policy import naming
from offline_model.policy.matching import Match, ProductChoice, Resolution, names_product
from offline_model.policy.planned_basket import MIN_SIZE
from offline_model.policy.resolver import Catalogue
from offline_model.policy.topic import joined


def join_compound_names(changes: Sequence[Change], catalogue: Catalogue) -> Iterator[Change]:
    """Rejoin names split at "and": "Croissant Keju & Daging Asap" is one product."""
    previous: Change | None = None
    for change in _numbered(_reassign_quantities(changes, catalogue), catalogue):
        if previous is not None:
            whole = _merge(previous, change)
            if whole is not None and _is_one(previous, change, whole.item, catalogue):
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
    has_number = bool(items) and items[-1].quantity is not None
    if not is_list or has_number or not all(item.quantity for item in items[:-1]):
        return changes
    kinds = _names(catalogue.search(items[0]))
    whole = [
        joined(items[0], replace(item, quantity=before.quantity))
        for item, before in zip(items[1:], items, strict=False)
    ]
    if not all(any(naming.matches_name(kind, item) for kind in kinds) for item in whole):
        return changes
    return [replace(change, item=item) for change, item in zip(changes[1:], whole, strict=True)]


def _numbered(changes: Sequence[Change], catalogue: Catalogue) -> Iterator[Change]:
    """Treat a quantity as part of the name if a product has it: "SPF 50", "jilid 1 sama 2"."""
    before: Item | None = None
    for change in changes:
        item = change.item
        number = str(change.item.quantity)
        named = before if item.is_bare_number and before is not None else item
        if change.kind is not Kind.ADD or not (named.words and item.quantity) or item.counter:
            before = None
        elif not item.sizes and _is_in_name(item.quantity, named, catalogue):
            before = replace(named, sizes=(*item.sizes, number), quantity=None)
            change = replace(change, item=before)
        yield change


def _is_in_name(number: float, item: Item, catalogue: Catalogue) -> bool:
    """Check whether a name has a model number after the item's last word, or this as a size."""
    return any(
        (each == str(number) and number >= MIN_SIZE)
        or (each.isdigit() and word == item.words[-1] and (each == str(number) or number > 5))
        for name in _names(catalogue.search(item))
        for word, each in pairwise(naming.words_of(name))
    )


def _names(resolved: Resolution) -> list[str]:
    """Return the full name of each variant of the products found."""
    found = (
        ()
        if resolved is None
        else resolved.products
        if isinstance(resolved, ProductChoice)
        else (resolved.product,)
    )
    return [Match(each, kind).name for each in found for kind in naming.variants_of(each)]


def _merge(first: Change, second: Change) -> Change | None:
    """Merge two additions into one item, unless both have a quantity."""
    one = first.item
    other = second.item
    if not (first.kind is second.kind is Kind.ADD and one.words and other.words):
        return None
    if one.quantity is not None and other.quantity is not None:
        return None
    words = (*one.words, *other.words)
    sizes = (*one.sizes, *other.sizes)
    return replace(first, item=Item(words, sizes, one.quantity or other.quantity))


def _is_one(first: Change, second: Change, whole: Item, catalogue: Catalogue) -> bool:
    """Check for a product's full name, or a model number's suffix: "iphone 13", "mini"."""
    if any(naming.matches_name(name, whole) for name in _names(catalogue.search(first.item))):
        return True
    text = f"{''.join(first.item.sizes[-1:]) or '-'} {second.item.words[0]}"
    if first.item.quantity or text not in first.source.lower():
        return False
    return not any(
        names_product(each, Item(second.item.words[:1])) for each in catalogue.found(second.item)
    )
