"""The planner, which applies a turn's changes in order to compute the target basket."""

from collections.abc import Sequence
from dataclasses import replace

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item
from offline_model.policy.additions import Additions, Replacements
from offline_model.policy.basket import Basket, Line
from offline_model.policy.compound_names import join_compound_names
from offline_model.policy.matching import Match, ProductChoice
from offline_model.policy.measures import Measured, measured
from offline_model.policy.naming import Product, item_named, name_of
from offline_model.policy.planned_basket import Plan, PlannedBasket
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.selection import ItemSelector, OpenQuestions
from offline_model.policy.variants import as_quantity, find_variants


class Planner:
    """Planner that resolves one turn's changes against the catalogue and the basket."""

    def __init__(self, resolver: ItemResolver, questions: OpenQuestions, before: Basket) -> None:
        self._resolver = resolver
        self._questions = questions
        self._plan = Plan()
        self._basket = PlannedBasket(self._plan, resolver, before)
        self._selector = ItemSelector(self._plan, self._basket, resolver, questions)
        self._replacements = Replacements(self._basket, resolver, questions, self._selector)
        self._additions = Additions(
            self._basket, resolver, questions, self._selector, self._replacements
        )

    def plan(self, changes: Sequence[Change], *, keeps_unknown: bool = False) -> Plan:
        """Fold the changes into one plan. ``keeps_unknown`` takes no unknown item for small talk.

        Raises:
            MissingCalls: something has to be looked up first.
        """
        for change in join_compound_names(changes, self._resolver.catalogue):
            if counted := self._with_measure(change):
                self._apply(counted)
        # if anything matched, unmatched words are small talk
        has_matches = bool(self._plan.targets) and not keeps_unknown
        self._plan.open = [
            each
            for each in self._plan.open
            if each.is_explicit and not (each.is_small_talk and has_matches)
        ]
        return self._plan

    def _with_measure(self, change: Change) -> Change | None:
        """Make "250 gram" a quantity of goods by the kilo. Without one, plan a question."""
        item = change.by or change.item
        if change.kind not in (Kind.ADD, Kind.SET, Kind.LESS, Kind.REPLACE) or not change.is_plain:
            return change
        goods = measured(self._product_to_measure(item, change.item), item)
        beside = [] if goods and goods.unit else self._goods_beside(item)
        if goods is None or beside:
            self._plan.unmeasured += beside
            return change
        counted = goods.counted(item)
        self._plan.unmeasured = [each for each in self._plan.unmeasured if each != goods]
        if counted is None:
            self._plan.unmeasured.append(goods)
            return None

        name = item_named(name_of(goods.product))
        counted = replace(counted, words=counted.words or name.words)
        if change.by is not None and item.words:
            return replace(change, by=counted)
        is_new_total = change.by is not None or (change.is_instead and change.kind is Kind.ADD)
        return replace(
            change, kind=Kind.SET if is_new_total else change.kind, item=counted, by=None
        )

    def _goods_beside(self, item: Item) -> list[Measured]:
        """Find goods whose weight ran into another item: "granola 250 gram croissant 2"."""
        if len(item.words) < 2 or not any(size.endswith("g") for size in item.sizes):
            return []
        found = self._resolver.catalogue.found(item)
        named = (each for each in found if set(item_named(name_of(each)).words) < set(item.words))
        return [goods for each in named if (goods := measured(each, item)) and goods.unit]

    def _product_to_measure(self, item: Item, replaced: Item) -> Product | None:
        """Find the item's product, with no further search unless it may be sold by measure."""
        named = item if item.words else replace(replaced, sizes=item.sizes)
        if not (item.words or item.sizes or self._plan.unmeasured):
            return None
        if not named.words and self._plan.unmeasured:
            return self._plan.unmeasured[-1].product
        if not named.words:
            shown = None if self._plan.targets else self._resolver.shown
            return shown or self._basket.last_product()
        if not any(measured(each, item) for each in self._resolver.catalogue.found(named)):
            return None
        resolved = self._resolver.of(replace(named, sizes=()))
        if isinstance(resolved, ProductChoice):
            return resolved.products[0] if len(resolved.products) == 1 else None
        return resolved.product if resolved else None

    def _apply(self, change: Change) -> None:
        change = self._basket.named_by_number(change)
        if change.applies_to_all and self._basket.before.lines:
            for line in self._basket.before.lines:
                self._put(change, line)
            return
        counted = self._selector.last_uncounted()
        change = change if counted is not None else self._basket.named_by_counter(change)
        item = change.item
        if counted is not None and item.sizes and not item.words:
            product = self._basket.last_product()
            item = item if product is None else as_quantity(product, item)
        if counted is not None and item.is_bare_number and change.kind in (Kind.ADD, Kind.SET):
            # "croissant", and then "2"
            self._selector.count(replace(counted, quantity=item.quantity))
            return
        match change.kind:
            case Kind.ADD:
                self._additions.apply(change)
            case Kind.REPLACE:
                self._replacements.apply(change)
            case Kind.KEEP | Kind.RESTORE if (kept_line := self._basket.line(item)) is not None:
                self._basket.put(
                    kept_line, item.quantity or self._basket.quantity_of(kept_line.code)
                )
            case Kind.KEEP:
                self._replacements.apply(Change(Kind.REPLACE, Item(), by=item))
            case Kind.RESTORE:
                self._selector.restore(item)
            case Kind.CLEAR:
                self._basket.clear_others()
            case _:
                self._alter(change)

    def _alter(self, change: Change) -> None:
        """Set, reduce or remove a line."""
        item = change.item
        line = self._basket.line(item) or self._basket.kind_line(item)
        if line is None and change.kind is Kind.SET:
            self._set_new(change)
            return
        if line is None:
            if (choice := self._questions.about(item)) is not None:
                self._questions.answered.add(choice)
            elif item.is_named and self._basket.before.lines:
                self._plan.absent.append(item)
            return
        self._basket.refused = (
            self._basket.quantity_of(line.code) if change.kind is Kind.REMOVE else 0
        )
        self._put(change, line)

    def _put(self, change: Change, line: Line) -> None:
        """Set a line to the quantity that results from the change."""
        count = change.item.quantity or 1
        current = self._basket.quantity_of(line.code)
        target = {
            Kind.ADD: current + count,
            Kind.SET: count,
            Kind.LESS: max(0, current - count),
            Kind.REMOVE: 0,
        }[change.kind]
        self._basket.put(line, target)

    def _set_new(self, change: Change) -> None:
        """Set a quantity ("2 aja") for an item that is not in the basket yet."""
        if self._selector.narrows(change.item):
            return
        item = self._questions.option(change.item) or change.item
        product = self._basket.last_product() if item.sizes and not item.words else None
        if product is not None and find_variants(product, item):  # "sekilo aja", all of it
            line = self._basket.line(Item())
            all_of_it = Item(
                quantity=self._basket.quantity_of(line.code) if line is not None else None
            )
            self._replacements.apply(Change(Kind.REPLACE, all_of_it, by=item))
            return
        if item.words and (choice := self._questions.about(item)) is not None:
            self._questions.answered.add(choice)  # the quantity is known now, the variant is not
            item = replace(item_named(choice.subject), quantity=item.quantity)
        elif not item.words and self._questions.asked.low_stock:
            item = replace(
                item_named(next(iter(self._questions.asked.low_stock))), quantity=item.quantity
            )
        elif (
            item.words and self._resolver.of(item) is None and self._basket.line(Item()) is not None
        ):
            self._alter(Change(Kind.SET, Item(quantity=item.quantity)))  # "temenku mau, jadi 4"
            return
        resolved = self._resolver.of(item)
        instead = self._basket.other_kind_of(resolved) if item.words else None
        if isinstance(resolved, Match) and instead is not None:  # "cheesecakenya yang potong aja"
            self._basket.put(instead, 0)
        if isinstance(resolved, Match) and item.words and self._basket.quantity_of(resolved.code):
            self._basket.set_target(resolved.code, resolved.name, item.quantity or 1)
            return
        self._selector.take(item, resolved)
