"""Matching of a customer's answer to the options of a pending question."""

from dataclasses import replace

from offline_model.parsing.items import Item
from offline_model.pending_questions import Choice, PendingQuestions
from offline_model.policy.catalogue import Catalogue
from offline_model.policy.matching import Resolution, names_product, select_variant
from offline_model.policy.names import has_size, identify_name, item_named, matches_name, words_of
from offline_model.policy.products import variants_of
from offline_model.policy.variant_hints import hinted_variant
from offline_model.policy.variants import find_variants


class OpenQuestions:
    """Tracker for the choice questions in the shop's last reply."""

    def __init__(self, asked: PendingQuestions, catalogue: Catalogue) -> None:
        self.asked = asked
        self._catalogue = catalogue
        self.answered: set[Choice] = set()
        """The questions that the customer has addressed in this turn."""

    def about(self, item: Item) -> Choice | None:
        """Find the pending question about this item."""
        if not item.words:
            return None
        return next(
            (which for which in self.asked.which if matches_name(which.subject, item)), None
        )

    def option(self, item: Item) -> Item | None:
        """Return the option that the item selects, by default in the question's quantity."""
        for which in self.asked.which:
            item = _sized(which, item)
            chosen = chosen_option(which, item)
            if chosen is None:
                continue
            self.answered.add(which)
            named = item_named(chosen if which.are_products else f"{which.subject} {chosen}")
            return replace(named, quantity=item.quantity or which.quantity)
        return None

    def narrowed(self, item: Item) -> tuple[Choice, Resolution] | None:
        """Narrow a question's options by a partial answer: "yang bubuk" may leave two sizes."""
        for which in self.asked.which:
            product = None if which.are_products else self._catalogue.product(which.subject)
            if product is None or names_product(product, item):
                continue
            open_ones = [each for each in variants_of(product) if each.get("name") in which.options]
            kinds = find_variants(product, item, open_ones)
            if 0 < len(kinds) < len(open_ones):
                self.answered.add(which)
                return which, select_variant(product, kinds, item)
        return None

    def option_in(self, text: str) -> Item | None:
        """Select an option by a price, an age or a word unique to it: "buat vario bang"."""
        for which in self.asked.which:
            one = hinted_variant([{"name": option} for option in which.options], [text])
            if one is not None:
                return self.option(item_named(str(one["name"])))
        for which in self.asked.which:
            if (named := identify_name(which.options, text)) is not None:
                return self.option(item_named(named))
        return None


def chosen_option(which: Choice, item: Item) -> str | None:
    """Return the option that the item selects by position or by a unique match."""
    if item.ordinal is not None:
        at = item.ordinal if item.ordinal < 0 else item.ordinal - 1
        return which.options[at] if -1 <= at < len(which.options) else None
    if not (item.words or item.sizes):
        return None
    besides = "" if which.are_products else which.subject
    fitting = [option for option in which.options if matches_name(option, item, besides)]
    return fitting[0] if len(fitting) == 1 else None


def _sized(which: Choice, item: Item) -> Item:
    """Treat a bare number as a size if an option has that size: "42" for shoes."""
    number = item.quantity if item.is_bare_number and not item.counter else 0
    is_size = any(has_size(words_of(option), str(number)) for option in which.options)
    if not number or number <= len(which.options) or not is_size:
        return item
    return replace(item, quantity=None, sizes=(str(number),))
