"""Recording of matched items in the plan, and of ambiguous ones as open questions."""

from dataclasses import replace

from offline_model.parsing.items import Item
from offline_model.policy.kinds import kinds_of
from offline_model.policy.meaning import Meaning
from offline_model.policy.names import holds, words_of
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned import Open, Plan, Short
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.products import name_of
from offline_model.policy.shelf import (
    Chosen,
    Meant,
    WhichProduct,
    WhichVariant,
    covers,
    one_of_kinds,
    says_name,
)


class Taking:
    """Recorder of the items selected in this turn, in order."""

    def __init__(
        self, plan: Plan, basket: PlannedBasket, meaning: Meaning, questions: OpenQuestions
    ) -> None:
        self._plan = plan
        self._basket = basket
        self._meaning = meaning
        self._questions = questions
        self._uncounted: Item | None = None
        """The previous item if it had no quantity; a following number supplies it."""

    def last_uncounted(self) -> Item | None:
        """Return and clear the previous item that has no quantity."""
        uncounted, self._uncounted = self._uncounted, None
        return uncounted

    def take(self, item: Item, meant: Meant, *, is_clear: bool = True) -> None:
        """Add a match to the plan, or record it as unresolved or short of stock."""
        if item.quantity is None and self._questions.asked.sold_out and not self._plan.targets:
            wanted = self._meaning.count_of(self._questions.asked.sold_out[0])
            item = replace(item, quantity=wanted)  # reuse the sold-out item's quantity
        if item.quantity is None and meant is not None:
            self._uncounted = item
        if not isinstance(meant, Chosen):
            is_named = isinstance(meant, WhichVariant) or (
                isinstance(meant, WhichProduct) and any(covers(p, item) for p in meant.products)
            )
            self._plan.open.append(Open(item, meant, is_clear or is_named))
            return
        self._basket.products[meant.code] = meant.product
        quantity = (1 if meant.takes_number else item.quantity or 1) * meant.times
        is_again = meant.code == self._basket.last and not any(
            word for word in item.words if holds(words_of(name_of(meant.product)), word)
        )  # "cappuccino aja, tetap yang regular 2"
        target = quantity if is_again else self._basket.standing(meant.code) + quantity
        if meant.stock is not None and target > meant.stock:
            self._plan.short.append(Short(meant, target))
            return
        self._basket.aim(meant.code, meant.name, target)

    def count(self, item: Item) -> None:
        """Set the quantity of the previous item, which was added with a default of one."""
        if self._plan.open and self._plan.open[-1].item == replace(item, quantity=None):
            self._plan.open[-1] = replace(self._plan.open[-1], item=item)
        elif self._basket.last in self._plan.targets:
            more = (item.quantity or 1) - 1
            self._basket.aim(
                self._basket.last,
                self._plan.names[self._basket.last],
                self._basket.standing(self._basket.last) + more,
            )

    def take_back(self, item: Item) -> None:
        """Restore a removed item with the quantity requested earlier."""
        meant = self._meaning.of(item) if item.words else None
        if isinstance(meant, Chosen):
            item = replace(item, quantity=item.quantity or self._meaning.count_of(meant.name))
        if meant is not None:
            self.take(item, meant)

    def take_several(self, item: Item) -> None:
        """Add "both" ("keduanya"): two variants of the product shown, or two recent topics."""
        last = self._meaning.last_answer
        lines = self._basket.before.lines
        if last is not None and not last.names and len(last.lines) == len(lines) == item.several:
            for line in lines:  # both are in the basket that was just shown
                self._basket.keep(line.code, line.name)
            return
        each = replace(item, several=0)
        for meant in self._meaning.several(item):
            self.take(each, meant)

    def left_over(self) -> int | None:
        """Return the remainder of the requested quantity: "2 hitam, sisanya putih"."""
        asked, before = self._questions.asked, self._basket.before
        taken = sum(count - before.quantity(code) for code, count in self._plan.targets.items())
        wanted = [which.quantity for which in asked.which]
        wanted += [self._meaning.count_of(name) or 0 for name in asked.fewer or ()]
        return next((each - taken for each in (*wanted, 0) if each > taken), None)

    def narrows(self, item: Item) -> bool:
        """Apply the item as a variant of the previous unresolved one. Return true if it is one."""
        if not (item.words or item.sizes) or not self._plan.open:
            return False
        before = self._plan.open[-1]
        if not isinstance(before.meant, WhichVariant):
            return False
        kinds = kinds_of(before.meant.product, item, before.meant.variants)
        if not kinds or says_name(before.meant.product, item):
            return False
        self._plan.open.pop()
        if item.quantity is not None:  # "two cappuccinos, one regular and one large"
            self.take(item, one_of_kinds(before.meant.product, kinds, item))
            if (left := before.quantity - item.quantity) > 0:
                self._plan.open.append(replace(before, item=replace(before.item, quantity=left)))
            return True
        self.take(before.item, one_of_kinds(before.meant.product, kinds, before.item))
        return True
