"""The planner, which applies a turn's changes in order to compute the target basket."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item, only_kinds
from offline_model.policy.additions import Additions
from offline_model.policy.basket import Basket, Line
from offline_model.policy.exchanges import Exchanges
from offline_model.policy.kinds import kinds_of, weighed
from offline_model.policy.meaning import Meaning
from offline_model.policy.names import (
    item_named,
)
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned import Plan
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.shelf import (
    Chosen,
    WhichVariant,
)
from offline_model.policy.taking import Taking
from offline_model.policy.whole_names import whole_names


class Planner:
    """Planner that resolves one turn's changes against the catalogue and the basket."""

    def __init__(self, meaning: Meaning, questions: OpenQuestions, before: Basket) -> None:
        self._meaning = meaning
        self._questions = questions
        self._plan = Plan()
        self._basket = PlannedBasket(self._plan, meaning, before)
        self._taking = Taking(self._plan, self._basket, meaning, questions)
        self._exchanges = Exchanges(self._basket, meaning, questions, self._taking)
        self._additions = Additions(self._basket, meaning, questions, self._taking, self._exchanges)

    def plan(self, changes: Iterable[Change]) -> Plan:
        """Fold the changes into one plan.

        Raises:
            Missing: something has to be looked up first.
        """
        changes = list(changes)
        for change in whole_names(changes, self._meaning.catalogue):
            self._apply(change)
        self._share_kinds([change.item for change in changes])
        has_matches = bool(self._plan.targets)  # if anything matched, unmatched words are small talk
        self._plan.open = [
            each for each in self._plan.open if each.is_clear and not (each.is_talk and has_matches)
        ]
        return self._plan

    def _share_kinds(self, items: Sequence[Item]) -> None:
        """Apply one item's variant to unresolved ones: "kastengel sama putri salju yang kecil"."""
        waiting, self._plan.open = self._plan.open, []
        for each in waiting:
            product = each.meant.product if isinstance(each.meant, WhichVariant) else None
            found = [
                kinds
                for item in items
                if product is not None and (kinds := kinds_of(product, only_kinds(item)))
            ]
            if product is not None and found and len(found[0]) == 1:
                self._taking.take(each.item, Chosen(product, found[0][0]))
            else:
                self._plan.open.append(each)

    def _apply(self, change: Change) -> None:
        change = self._basket.named_by_number(change)
        if change.is_of_all and self._basket.before.lines:
            for line in self._basket.before.lines:
                self._put(change, line)
            return
        counted = self._taking.last_uncounted()
        change = change if counted is not None else self._basket.named_by_counter(change)
        item = change.item
        if counted is not None and item.sizes and not item.words:
            product = self._basket.last_product()
            item = item if product is None else weighed(product, item)
        if counted is not None and item.is_bare_number and change.kind in (Kind.ADD, Kind.SET):
            self._taking.count(
                replace(counted, quantity=item.quantity)
            )  # "croissant", and then "2"
            return
        match change.kind:
            case Kind.ADD:
                self._additions.make(change)
            case Kind.REPLACE:
                self._exchanges.make(change)
            case Kind.KEEP | Kind.RESTORE if (kept := self._basket.line(item)) is not None:
                self._basket.put(kept, item.quantity or self._basket.standing(kept.code))
            case Kind.KEEP:
                self._exchanges.make(Change(Kind.REPLACE, Item(), by=item))
            case Kind.RESTORE:
                self._taking.take_back(item)
            case Kind.CLEAR:
                self._basket.clear_others()
            case _:
                self._alter(change)

    def _alter(self, change: Change) -> None:
        """Set, reduce, halve, double or remove a line."""
        item = change.item
        line = self._basket.line(item) or self._basket.kind_line(item)
        if line is None and change.kind is Kind.SET:
            self._set_new(change)
            return
        if line is None:
            if (which := self._questions.about(item)) is not None:
                self._questions.answered.add(which)
            elif item.is_named and self._basket.before.lines:
                self._plan.absent.append(item)
            return
        self._basket.refused = self._basket.standing(line.code) if change.kind is Kind.REMOVE else 0
        self._put(change, line)

    def _put(self, change: Change, line: Line) -> None:
        """Set a line to the quantity that results from the change."""
        count, standing = change.item.quantity or 1, self._basket.standing(line.code)
        target = {
            Kind.ADD: standing + count,
            Kind.SET: count,
            Kind.LESS: max(0, standing - count),
            Kind.REMOVE: 0,
            Kind.HALF: (standing + 1) // 2,
            Kind.DOUBLE: standing * 2,
        }[change.kind]
        self._basket.put(line, target)

    def _set_new(self, change: Change) -> None:
        """Set a quantity ("2 aja") for an item that is not in the basket yet."""
        if self._taking.narrows(change.item):  # "monstera 2, satu besar satunya kecil"
            return
        item = self._questions.option(change.item) or change.item
        product = self._basket.last_product() if item.sizes and not item.words else None
        if product is not None and kinds_of(product, item):  # "sekilo aja", all of it
            line = self._basket.line(Item())
            all_of_it = Item(
                quantity=self._basket.standing(line.code) if line is not None else None
            )
            self._exchanges.make(Change(Kind.REPLACE, all_of_it, by=item))
            return
        if product is not None and (other := self._basket.other_such(item)) is not None:
            self._exchanges.make(Change(Kind.REPLACE, Item(), by=other))  # "yang 32 aja 2"
            return
        if item.words and (which := self._questions.about(item)) is not None:
            self._questions.answered.add(which)  # the quantity is known now, the variant is not
            item = replace(item_named(which.subject), quantity=item.quantity)
        elif not item.words and self._questions.asked.fewer:
            item = replace(
                item_named(next(iter(self._questions.asked.fewer))), quantity=item.quantity
            )
        elif (
            item.words and self._meaning.of(item) is None and self._basket.line(Item()) is not None
        ):
            self._alter(Change(Kind.SET, Item(quantity=item.quantity)))  # "temenku mau, jadi 4"
            return
        meant = self._meaning.of(item)
        instead = self._basket.other_kind_of(meant) if item.words else None
        if isinstance(meant, Chosen) and instead is not None:  # "cheesecakenya yang potong aja"
            self._basket.put(instead, 0)
        if isinstance(meant, Chosen) and item.words and self._basket.standing(meant.code):
            self._basket.aim(meant.code, meant.name, item.quantity or 1)
            return
        self._taking.take(item, meant)
