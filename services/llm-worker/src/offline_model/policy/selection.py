"""Recording of matched items in the plan, and of ambiguous ones as open questions."""

from dataclasses import replace

from offline_model.parsing.items import Item
from offline_model.policy.basket_plan import Plan, Shortage, UnresolvedItem
from offline_model.policy.matching import (
    Match,
    ProductChoice,
    Resolution,
    VariantChoice,
    covers,
    names_product,
    select_variant,
)
from offline_model.policy.names import contains_word, words_of
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.products import name_of
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.variants import find_variants


class ItemSelector:
    """Recorder of the items selected in this turn, in order."""

    def __init__(
        self, plan: Plan, basket: PlannedBasket, resolver: ItemResolver, questions: OpenQuestions
    ) -> None:
        self._plan = plan
        self._basket = basket
        self._resolver = resolver
        self._questions = questions
        self._uncounted: Item | None = None
        """The previous item if it had no quantity; a following number supplies it."""

    def last_uncounted(self) -> Item | None:
        """Return and clear the previous item that has no quantity."""
        uncounted, self._uncounted = self._uncounted, None
        return uncounted

    def take(self, item: Item, resolved: Resolution, *, is_explicit: bool = True) -> None:
        """Add a match to the plan, or record it as unresolved or short of stock."""
        if item.quantity is None and self._questions.asked.sold_out and not self._plan.targets:
            wanted = self._resolver.count_of(self._questions.asked.sold_out[0])
            item = replace(item, quantity=wanted)  # reuse the sold-out item's quantity
        if item.quantity is None and resolved is not None:
            self._uncounted = item
        if not isinstance(resolved, Match):
            is_named = isinstance(resolved, VariantChoice) or (
                isinstance(resolved, ProductChoice)
                and any(covers(p, item) for p in resolved.products)
            )
            self._plan.open.append(UnresolvedItem(item, resolved, is_explicit or is_named))
            return
        self._basket.products[resolved.code] = resolved.product
        quantity = (1 if resolved.takes_number else item.quantity or 1) * resolved.times
        # "cappuccino aja, tetap yang regular 2"
        is_again = resolved.code == self._basket.last and not any(
            word for word in item.words if contains_word(words_of(name_of(resolved.product)), word)
        )
        target = quantity if is_again else self._basket.quantity_of(resolved.code) + quantity
        if resolved.stock is not None and target > resolved.stock:
            self._plan.short.append(Shortage(resolved, target))
            return
        self._basket.set_target(resolved.code, resolved.name, target)

    def count(self, item: Item) -> None:
        """Set the quantity of the previous item, which was added with a default of one."""
        if self._plan.open and self._plan.open[-1].item == replace(item, quantity=None):
            self._plan.open[-1] = replace(self._plan.open[-1], item=item)
        elif self._basket.last in self._plan.targets:
            more = (item.quantity or 1) - 1
            self._basket.set_target(
                self._basket.last,
                self._plan.names[self._basket.last],
                self._basket.quantity_of(self._basket.last) + more,
            )

    def restore(self, item: Item) -> None:
        """Restore a removed item with the quantity requested earlier."""
        resolved = self._resolver.of(item) if item.words else None
        if isinstance(resolved, Match):
            item = replace(item, quantity=item.quantity or self._resolver.count_of(resolved.name))
        if resolved is not None:
            self.take(item, resolved)

    def take_several(self, item: Item) -> None:
        """Add "both" ("keduanya"): two variants of the product shown, or two recent topics."""
        last = self._resolver.last_answer
        lines = self._basket.before.lines
        if last is not None and not last.names and len(last.lines) == len(lines) == item.several:
            for line in lines:  # both are in the basket that was just shown
                self._basket.keep(line.code, line.name)
            return
        each = replace(item, several=0)
        for resolved in self._resolver.several(item):
            self.take(each, resolved)

    def remainder(self) -> int | None:
        """Return the remainder of the requested quantity: "2 hitam, sisanya putih"."""
        asked, before = self._questions.asked, self._basket.before
        taken = sum(count - before.quantity(code) for code, count in self._plan.targets.items())
        wanted = [which.quantity for which in asked.which]
        wanted += [self._resolver.count_of(name) or 0 for name in asked.low_stock or ()]
        return next((each - taken for each in (*wanted, 0) if each > taken), None)

    def narrows(self, item: Item) -> bool:
        """Apply the item as a variant of the previous unresolved one. Return true if it is one."""
        if not (item.words or item.sizes) or not self._plan.open:
            return False
        before = self._plan.open[-1]
        if not isinstance(before.resolved, VariantChoice):
            return False
        kinds = find_variants(before.resolved.product, item, before.resolved.variants)
        if not kinds or names_product(before.resolved.product, item):
            return False
        self._plan.open.pop()
        if item.quantity is not None:  # "two cappuccinos, one regular and one large"
            self.take(item, select_variant(before.resolved.product, kinds, item))
            if (left := before.quantity - item.quantity) > 0:
                self._plan.open.append(replace(before, item=replace(before.item, quantity=left)))
            return True
        self.take(before.item, select_variant(before.resolved.product, kinds, before.item))
        return True
