"""A working copy of the basket with the changes planned so far."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item, is_variant_word
from offline_model.policy import matching
from offline_model.policy.basket import Basket, Line
from offline_model.policy.measures import Measured, tidy
from offline_model.policy.naming import Product, contains_word, name_of, variants_of, words_of
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.variants import by_number, find_variants


@dataclass(frozen=True, slots=True)
class UnresolvedItem:
    """A requested item that is ambiguous or was not found."""

    item: Item
    resolved: matching.ProductChoice | matching.VariantChoice | None
    is_explicit: bool = True
    """The item was explicitly requested, not just mentioned."""
    source: str = ""
    """The sentence that named it."""

    @property
    def quantity(self) -> float:
        return self.item.quantity or 1

    @property
    def is_unknown(self) -> bool:
        """True if no product has the item's name."""
        is_near = isinstance(self.resolved, matching.ProductChoice) and self.resolved.is_near
        return bool(self.item.words) and (self.resolved is None or is_near)

    @property
    def is_small_talk(self) -> bool:
        """True if the item has no quantity and no exact match, so it is probably small talk."""
        return self.item.quantity is None and (self.resolved is None or self.is_unknown)


@dataclass(frozen=True, slots=True)
class Shortage:
    """A variant with less stock than requested."""

    chosen: matching.Match
    wanted: float


@dataclass(slots=True)
class Plan:
    """Target quantities by variant code, and the items that could not be planned."""

    targets: dict[str, float] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    open: list[UnresolvedItem] = field(default_factory=list)
    short: list[Shortage] = field(default_factory=list)
    unmeasured: list[Measured] = field(default_factory=list)
    """Goods by measure whose amount is missing, unclear or between their steps."""
    absent: list[Item] = field(default_factory=list)
    """Items that cannot be changed or removed because they are not in the basket."""


MIN_SIZE: Final = 20
"""From this value on, a number may be a size: 34 for trousers, 42 for shoes."""


def _begins(line: Line, item: Item) -> bool:
    """Check whether the line's name starts with the item's first word."""
    return contains_word(words_of(line.name)[:1], next(iter(item.words), ""))


class PlannedBasket:
    """A basket view that finds lines by the customer's words and records target quantities."""

    def __init__(self, plan: Plan, resolver: ItemResolver, before: Basket) -> None:
        self._plan = plan
        self._resolver = resolver
        self._catalogue = resolver.catalogue
        self.before = before
        self.last = ""
        """The code of the last line changed, to which "jadi 3" refers."""
        self.refused: float = 0
        """The quantity just removed, reused for a replacement: "jangan latte, cappuccino aja"."""
        self.products: dict[str, Product] = {}
        """The products selected in this turn, by variant code."""

    def line(self, item: Item) -> Line | None:
        """Find the existing or planned line that an item refers to."""
        current = {line.code: line for line in self.before.lines}
        for code, quantity in self._plan.targets.items():
            current[code] = Line(code, self._plan.names[code], quantity)
        if not (item.words or item.sizes or item.ordinal):
            topic = self._resolver.topic
            meant = [each for each in current.values() if topic and each.name == topic.name]
            if line := current.get(self.last) or next(iter(meant), None):
                return line
        found = Basket(tuple(each for each in current.values() if each.quantity)).named(item)
        # "cat" (paint) should not match a paint roller
        direct = [line for line in found if _begins(line, item)]
        if item.is_known and item.words and not found:  # "kopinya" is the basket's only coffee
            names = tuple(map(name_of, self._catalogue.found(item)))
            found = [line for line in self.before.lines if line.name.startswith(names)]
            return found[0] if len(found) == 1 else None
        return next(reversed(direct or found), None)

    def kind_line(self, item: Item) -> Line | None:
        """Find the line whose variant the item describes: "yang gede ga jadi"."""
        for line in self.before.lines if item.words else ():
            product = self._catalogue.product(line.name)
            kinds = find_variants(product, item) if product is not None else ()
            if len(kinds) == 1 and kinds[0].get("code") == line.code:
                return line
        return None

    def keep_kind(self, item: Item) -> bool:
        """Keep one variant and remove its siblings: "yang besar aja". Return true if any were."""
        kept_line = self.kind_line(item) if item.quantity is None else None
        product = self._catalogue.product(kept_line.name) if kept_line is not None else None
        if kept_line is None or product is None:
            return False
        codes = {each.get("code") for each in variants_of(product)} - {kept_line.code}
        others = [line for line in self.before.lines if line.code in codes]
        for line in others:
            self.put(line, 0)
        return bool(others)

    @property
    def targets(self) -> Mapping[str, float]:
        return self._plan.targets

    def quantity_of(self, code: str) -> float:
        return self._plan.targets.get(code, self.before.quantity(code))

    def set_target(self, code: str, name: str, quantity: float) -> None:
        self._plan.targets[code] = tidy(quantity)
        self._plan.names[code] = name
        self.last = code

    def put(self, line: Line, quantity: float) -> None:
        self.set_target(line.code, line.name, quantity)

    def keep(self, code: str, name: str) -> None:
        """Record a line with its current quantity, so that `clear_others` leaves it."""
        self.set_target(code, name, self.quantity_of(code))

    def clear_others(self) -> None:
        """Remove every line that this turn has not touched."""
        for line in self.before.lines:
            if line.code not in self._plan.targets:
                self.put(line, 0)

    def last_product(self) -> Product | None:
        """Return the last line's product, unless the shop has since spoken of others."""
        line = self.line(Item())
        last = self._resolver.last_answer
        shown = () if last is None or self.targets else last.names
        if line is None or (shown and not line.name.startswith(shown)):
            return None
        return self.products.get(line.code) or self._catalogue.product(line.name)

    def ordered(self, item: Item) -> Line | None:
        """Find the item's line if it was in the basket before this turn."""
        line = self.line(item) if item.words else None
        return line if line is not None and self.before.quantity(line.code) else None

    def similar_line(self, item: Item) -> Line | None:
        """Find a line by the item's first word: a double switch replaces a single switch."""
        return self.line(Item(words=item.words[:1])) if item.words else None

    def other_kind_of(self, resolved: matching.Resolution) -> Line | None:
        """Return the basket's only line of this product if it is a different variant."""
        if not isinstance(resolved, matching.Match):
            return None
        name = name_of(resolved.product)
        same = [line for line in self.before.lines if line.name.startswith(name)]
        return same[0] if len(same) == 1 and same[0].code != resolved.code else None

    def is_other_kind(self, item: Item) -> bool:
        """Check whether the item gives only a variant of the last product: "yang dingin"."""
        product = self.last_product() if item.quantity is None else None
        return (
            product is not None
            and bool(find_variants(product, item))
            and not matching.names_product(product, item)
        )

    def named_by_number(self, change: Change) -> Change:
        """Treat a number as a size if the product comes in it: "34 aja" for trousers."""
        item = change.item
        if not (item.quantity or item.ordinal) and all(map(is_variant_word, item.words)):
            self._comes_in(item)  # "ukuran 43 aja" selects the line with that size
            return change
        product = self.last_product() or self._resolver.shown
        if item.words and item.quantity and product is not None:
            numbered = by_number(product, item)
            if numbered != item and find_variants(product, numbered):
                return replace(change, item=numbered)
        number = item.ordinal or (0 if item.sizes else item.quantity) or 0
        if number < MIN_SIZE or (item.words and self._resolver.is_sold(item)):
            return change  # else "kakiku 42" is about shoes
        if not self._comes_in(Item(sizes=(str(number),))):
            return change
        quantity = item.quantity if item.ordinal else None
        kind = Item(sizes=(str(number),), quantity=quantity)
        return Change(Kind.ADD, kind, selects_variant=quantity is None, is_more=change.is_more)

    def named_by_counter(self, change: Change) -> Change:
        """Treat a counting unit as a product name if it is one: "3 tabung gas sama 2 galon"."""
        item = change.item
        product = self.last_product()
        is_next = change.is_more or bool(self._plan.targets)
        if not (item.is_bare_number and item.counter and is_next and product is not None):
            return change
        if matching.covers(product, Item(words=(item.counter,))):
            return change
        named = Item(words=(item.counter,), quantity=item.quantity)
        resolved = self._catalogue.search(named)
        is_name = isinstance(resolved, matching.Match | matching.VariantChoice) and matching.covers(
            resolved.product, named
        )
        return replace(change, item=named) if is_name else change

    def _comes_in(self, item: Item) -> bool:
        """Check whether the last product or a basket line has this size; select that line."""
        product = self.last_product() or self._resolver.shown
        if product is not None and find_variants(product, item):
            return True
        for line in reversed(self.before.lines):
            product = self._catalogue.product(line.name)
            if product is not None and find_variants(product, item):
                self.last = line.code
                return True
        return False
