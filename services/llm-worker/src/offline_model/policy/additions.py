"""Planning of additions to the basket."""

from dataclasses import replace

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item
from offline_model.policy.exchanges import Exchanges
from offline_model.policy.kinds import weighed
from offline_model.policy.meaning import Meaning
from offline_model.policy.names import is_called
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.shelf import (
    Chosen,
    Meant,
    says_name,
    variant_of,
)
from offline_model.policy.taking import Taking


class Additions:
    """Handler for additions, which may instead refer to a line already in the basket."""

    def __init__(
        self,
        basket: PlannedBasket,
        meaning: Meaning,
        questions: OpenQuestions,
        taking: Taking,
        exchanges: Exchanges,
    ) -> None:
        self._basket = basket
        self._catalogue = meaning.catalogue
        self._meaning = meaning
        self._questions = questions
        self._taking = taking
        self._exchanges = exchanges

    def make(self, change: Change) -> None:
        """Add the item to the plan, or adjust the basket line that it refers to."""
        if change.item.is_rest:
            change = replace(change, item=replace(change.item, quantity=self._taking.left_over()))
        item = self._questions.option(change.item) or change.item
        if item.words == ("teh",) and not self._meaning.is_sold(item):
            if item.quantity is None:
                return  # in "dodol 1 teh", "teh" is a form of address
            item = replace(item, words=())  # likewise in "hoyong 2 teh"
        if item.several:
            self._taking.take_several(item)
            return
        if item == change.item and (narrowed := self._questions.narrowed(item)) is not None:
            which, kinds = narrowed
            self._taking.take(replace(item, quantity=item.quantity or which.quantity), kinds)
            return
        if item.sizes and not item.words and (product := self._basket.last_product()) is not None:
            item = weighed(product, item)  # "yang 5 cm sekilo"
        if self._taking.narrows(item):
            return
        if self._apply_to_existing(change, item):
            return
        if item.quantity is None and change.is_instead and self._basket.refused:
            item, self._basket.refused = replace(item, quantity=self._basket.refused), 0
        about = self._basket.last_product() if self._basket.targets else None
        meant = self._meaning.of(item, about)
        if meant is None and item.ordinal and (product := self._basket.last_product()) is not None:
            meant = self._meaning.of(item, product)  # "eh no 1 nya juga satu"
        if (
            isinstance(meant, Chosen)
            and not change.is_more
            and (item.words and (item.sizes or (item.is_known and item.quantity)))
            and self._basket.before.quantity(meant.code)
        ):
            count = (item.quantity or 1) * meant.times  # "mangganya 3 kilo" replaces the quantity
            self._basket.aim(meant.code, meant.name, count)
            return
        says_nothing_new = change.is_which and not (change.is_more or item.quantity)
        if says_nothing_new and isinstance(meant, Chosen) and self._basket.standing(meant.code):
            self._basket.keep(meant.code, meant.name)  # "yang dingin ya" of iced tea
            return
        if change.is_of_all and isinstance(meant, Chosen) and meant.stock:
            item = replace(item, quantity=meant.stock)  # "four are left" – "all of them"
        self._taking.take(item, meant, is_clear=change.is_clear)

    def _apply_to_existing(self, change: Change, item: Item) -> bool:
        """Apply the change to an existing line if it refers to one. Return true if it did."""
        if not (item.words or item.sizes or item.ordinal):
            line = None if self._meaning.was_shown else self._basket.line(item)
            if line is not None:
                is_new = item.is_bare_number and not change.is_more  # "eh 4 deh", not "tambah 1"
                standing = 0 if is_new else self._basket.standing(line.code)
                self._basket.put(line, standing + (item.quantity or 1))
                return True
        elif change.is_instead and (
            (change.is_which and self._basket.keep_kind(item)) or (item.words and self._apply_only(item))
        ):
            return True
        elif not change.is_more and self._basket.is_other_kind(item):
            self._exchanges.make(Change(Kind.REPLACE, Item(), by=item))
            return True
        elif (
            not change.is_more
            and item.quantity
            and (line := self._basket.ordered(item)) is not None
        ):
            self._basket.put(line, item.quantity)  # "croissantnya 2"
            return True
        if (
            change.is_which
            and not (change.is_more or item.quantity)
            and (other := self._basket.other_such(item))
        ):
            self._exchanges.make(Change(Kind.REPLACE, Item(), by=other))
            return True
        return False

    def _apply_only(self, item: Item) -> bool:
        """Apply an "only" request to an existing line: "gulanya sekilo aja"."""
        line = self._basket.such(item) if item.quantity is None else None
        product = self._catalogue.product(line.name) if line is not None else None
        if (
            line is not None
            and product is not None
            and is_called(line.name, replace(item, sizes=()))
        ):
            meant: Meant = variant_of(product, item)
        else:
            meant = self._meaning.of(item) if line is not None else None
        if line is None or not self._basket.before.quantity(line.code):
            return False
        if product is not None and not item.sizes and says_name(product, item):
            self._basket.keep(line.code, line.name)  # "maskernya aja", and nothing else
            return True
        if not isinstance(meant, Chosen):
            return False
        if meant.code != line.code:
            self._basket.put(line, 0)
            self._taking.take(
                replace(item, quantity=self._basket.before.quantity(line.code)), meant
            )
        else:
            standing = self._basket.standing(line.code)
            self._basket.put(line, meant.times if item.sizes else standing)
        return True
