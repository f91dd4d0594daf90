"""Planning of additions to the basket."""

from dataclasses import replace

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item
from offline_model.policy.matching import Match, Resolution, names_product, variant_of
from offline_model.policy.names import matches_name
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.replacements import Replacements
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.selection import ItemSelector
from offline_model.policy.variants import as_quantity


class Additions:
    """Handler for additions, which may instead refer to a line already in the basket."""

    def __init__(
        self,
        basket: PlannedBasket,
        resolver: ItemResolver,
        questions: OpenQuestions,
        selector: ItemSelector,
        replacements: Replacements,
    ) -> None:
        self._basket = basket
        self._catalogue = resolver.catalogue
        self._resolver = resolver
        self._questions = questions
        self._selector = selector
        self._replacements = replacements

    def apply(self, change: Change) -> None:
        """Add the item to the plan, or adjust the basket line that it refers to."""
        if change.item.is_rest:
            change = replace(change, item=replace(change.item, quantity=self._selector.remainder()))
        item = self._questions.option(change.item) or change.item
        if item.words == ("teh",) and not self._resolver.is_sold(item):
            if item.quantity is None:
                return  # in "dodol 1 teh", "teh" is a form of address
            item = replace(item, words=())  # likewise in "hoyong 2 teh"
        if item.several:
            self._selector.take_several(item)
            return
        if item == change.item and (narrowed := self._questions.narrowed(item)) is not None:
            which, kinds = narrowed
            self._selector.take(replace(item, quantity=item.quantity or which.quantity), kinds)
            return
        if item.sizes and not item.words and (product := self._basket.last_product()) is not None:
            item = as_quantity(product, item)  # "yang 5 cm sekilo"
        if self._selector.narrows(item):
            return
        if self._apply_to_existing(change, item):
            return
        if item.quantity is None and change.is_instead and self._basket.refused:
            item, self._basket.refused = replace(item, quantity=self._basket.refused), 0
        about = self._basket.last_product() if self._basket.targets else None
        resolved = self._resolver.of(item, about)
        if (
            resolved is None
            and item.ordinal
            and (product := self._basket.last_product()) is not None
        ):
            resolved = self._resolver.of(item, product)  # "eh no 1 nya juga satu"
        if (
            isinstance(resolved, Match)
            and not change.is_more
            and (item.words and (item.sizes or (item.is_known and item.quantity)))
            and self._basket.before.quantity(resolved.code)
        ):
            count = (
                item.quantity or 1
            ) * resolved.times  # "mangganya 3 kilo" replaces the quantity
            self._basket.set_target(resolved.code, resolved.name, count)
            return
        says_nothing_new = change.selects_variant and not (change.is_more or item.quantity)
        if (
            says_nothing_new
            and isinstance(resolved, Match)
            and self._basket.quantity_of(resolved.code)
        ):
            self._basket.keep(resolved.code, resolved.name)  # "yang dingin ya" of iced tea
            return
        if change.applies_to_all and isinstance(resolved, Match) and resolved.stock:
            item = replace(item, quantity=resolved.stock)  # "four are left" – "all of them"
        self._selector.take(item, resolved, is_explicit=change.is_explicit)

    def _apply_to_existing(self, change: Change, item: Item) -> bool:
        """Apply the change to an existing line if it refers to one. Return true if it did."""
        if not (item.words or item.sizes or item.ordinal):
            line = None if self._resolver.was_shown else self._basket.line(item)
            if line is not None:
                is_new = item.is_bare_number and not change.is_more  # "eh 4 deh", not "tambah 1"
                current = 0 if is_new else self._basket.quantity_of(line.code)
                self._basket.put(line, current + (item.quantity or 1))
                return True
        elif change.is_instead and (
            (change.selects_variant and self._basket.keep_kind(item))
            or (item.words and self._apply_only(item))
        ):
            return True
        elif not change.is_more and self._basket.is_other_kind(item):
            self._replacements.apply(Change(Kind.REPLACE, Item(), by=item))
            return True
        elif (
            not change.is_more
            and item.quantity
            and (line := self._basket.ordered(item)) is not None
        ):
            self._basket.put(line, item.quantity)  # "croissantnya 2"
            return True
        if (
            change.selects_variant
            and not (change.is_more or item.quantity)
            and (other := self._basket.refined_item(item))
        ):
            self._replacements.apply(Change(Kind.REPLACE, Item(), by=other))
            return True
        return False

    def _apply_only(self, item: Item) -> bool:
        """Apply an "only" request to an existing line: "gulanya sekilo aja"."""
        line = self._basket.similar_line(item) if item.quantity is None else None
        product = self._catalogue.product(line.name) if line is not None else None
        if (
            line is not None
            and product is not None
            and matches_name(line.name, replace(item, sizes=()))
        ):
            resolved: Resolution = variant_of(product, item)
        else:
            resolved = self._resolver.of(item) if line is not None else None
        if line is None or not self._basket.before.quantity(line.code):
            return False
        if product is not None and not item.sizes and names_product(product, item):
            self._basket.keep(line.code, line.name)  # "maskernya aja", and nothing else
            return True
        if not isinstance(resolved, Match):
            return False
        if resolved.code != line.code:
            self._basket.put(line, 0)
            self._selector.take(
                replace(item, quantity=self._basket.before.quantity(line.code)), resolved
            )
        else:
            current = self._basket.quantity_of(line.code)
            self._basket.put(line, resolved.times if item.sizes else current)
        return True
