"""Planning of product and variant replacements: "ganti donat", "yang merah aja"."""

from dataclasses import replace

from offline_model.parsing.changes import Change
from offline_model.policy.kinds import kinds_of, weighed
from offline_model.policy.meaning import Meaning
from offline_model.policy.names import item_named
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.products import variants_of
from offline_model.policy.shelf import Chosen, Meant, WhichVariant
from offline_model.policy.taking import Taking
from offline_model.policy.topic import joined


class Exchanges:
    """Handler for replacements. The old line is reduced only if the new item is in stock."""

    def __init__(
        self, basket: PlannedBasket, meaning: Meaning, questions: OpenQuestions, taking: Taking
    ) -> None:
        self._basket = basket
        self._catalogue = meaning.catalogue
        self._meaning = meaning
        self._questions = questions
        self._taking = taking

    def make(self, change: Change) -> None:
        """Replace `Change.item` with `Change.by` in the plan."""
        assert change.by is not None
        old = replace(change.item, quantity=None)
        line, by = self._basket.line(old), self._questions.option(change.by) or change.by
        has_any = bool(
            self._basket.before.lines or self._basket.targets or self._questions.asked.sold_out
        )
        if not has_any and by == change.by and by.quantity is None:
            return  # "bisa tukar L?" is about an earlier purchase
        if line is None and old.words and not by.words:  # "telurnya jadi 2 kilo"
            by = joined(old, by)
        is_instead_of_gone = (
            self._questions.asked.gone or self._meaning.has_just_refused
        ) and not (self._basket.targets or old.words or old.sizes)
        if line is None or is_instead_of_gone:
            for name in self._questions.asked.sold_out:
                if (gone := self._basket.line(item_named(name))) is not None:
                    self._basket.put(gone, 0)
            self._taking.take(by, self._meaning.of(by))  # instead of what was sold out
            return
        product = self._catalogue.product(line.name)
        if product is not None and not by.words:
            by = weighed(product, by)  # "telurnya jadi 2 kilo"
            numbered = replace(by, ordinal=None, sizes=(*by.sizes, str(by.ordinal)))
            by = numbered if by.ordinal and kinds_of(product, numbered) else by  # "ke yang no 8"
        if by.is_bare_number:
            self._basket.put(line, by.quantity or 1)
            return
        kinds = kinds_of(product, by) if product is not None else ()
        if not (kinds or old.words or old.sizes) and (such := self._basket.such(by)) is not None:
            line = such
        standing = self._basket.standing(line.code) or self._basket.refused
        if product is not None and kinds:
            was = next((v for v in variants_of(product) if v.get("code") == line.code), {})
            narrower = kinds_of(product, item_named(str(was.get("name"))), kinds, loosely=True)
            kinds = narrower or kinds
            meant: Meant = (
                Chosen(product, kinds[0]) if len(kinds) == 1 else WhichVariant(product, kinds)
            )
        else:
            meant = self._meaning.of(by)
        if meant is None and by.quantity is None:
            return  # no product matches, so it is small talk
        if isinstance(meant, Chosen) and meant.code == line.code:
            self._basket.put(line, by.quantity or standing)
            return
        moved = min(change.item.quantity or by.quantity or standing, standing)
        if not kinds and not change.item.quantity:
            moved = standing  # a different product replaces the whole line
        if isinstance(meant, Chosen) and meant.stock != 0:
            self._basket.put(line, standing - moved)
        self._taking.take(replace(by, quantity=by.quantity or standing), meant)
