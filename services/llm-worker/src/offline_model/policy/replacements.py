"""Planning of product and variant replacements: "ganti donat", "yang merah aja"."""

from dataclasses import replace

from offline_model.parsing.changes import Change
from offline_model.policy.matching import Match, Resolution, VariantChoice
from offline_model.policy.names import item_named
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.planned_basket import PlannedBasket
from offline_model.policy.products import variants_of
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.selection import ItemSelector
from offline_model.policy.topic import joined
from offline_model.policy.variants import as_quantity, find_variants


class Replacements:
    """Handler for replacements. The old line is reduced only if the new item is in stock."""

    def __init__(
        self,
        basket: PlannedBasket,
        resolver: ItemResolver,
        questions: OpenQuestions,
        selector: ItemSelector,
    ) -> None:
        self._basket = basket
        self._catalogue = resolver.catalogue
        self._resolver = resolver
        self._questions = questions
        self._selector = selector

    def apply(self, change: Change) -> None:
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
            self._questions.asked.gone or self._resolver.has_just_removed
        ) and not (self._basket.targets or old.words or old.sizes)
        if line is None or is_instead_of_gone:
            for name in self._questions.asked.sold_out:
                if (gone := self._basket.line(item_named(name))) is not None:
                    self._basket.put(gone, 0)
            self._selector.take(by, self._resolver.of(by))  # instead of what was sold out
            return
        product = self._catalogue.product(line.name)
        if product is not None and not by.words:
            by = as_quantity(product, by)  # "telurnya jadi 2 kilo"
            numbered = replace(by, ordinal=None, sizes=(*by.sizes, str(by.ordinal)))
            # "ke yang no 8"
            by = numbered if by.ordinal and find_variants(product, numbered) else by
        if by.is_bare_number:
            self._basket.put(line, by.quantity or 1)
            return
        kinds = find_variants(product, by) if product is not None else ()
        if (
            not (kinds or old.words or old.sizes)
            and (similar_line := self._basket.similar_line(by)) is not None
        ):
            line = similar_line
        current = self._basket.quantity_of(line.code) or self._basket.refused
        if product is not None and kinds:
            was = next((v for v in variants_of(product) if v.get("code") == line.code), {})
            narrower = find_variants(product, item_named(str(was.get("name"))), kinds, loosely=True)
            kinds = narrower or kinds
            resolved: Resolution = (
                Match(product, kinds[0]) if len(kinds) == 1 else VariantChoice(product, kinds)
            )
        else:
            resolved = self._resolver.of(by)
        if resolved is None and by.quantity is None:
            return  # no product matches, so it is small talk
        if isinstance(resolved, Match) and resolved.code == line.code:
            self._basket.put(line, by.quantity or current)
            return
        moved = min(change.item.quantity or by.quantity or current, current)
        if not kinds and not change.item.quantity:
            moved = current  # a different product replaces the whole line
        if isinstance(resolved, Match) and resolved.stock != 0:
            self._basket.put(line, current - moved)
        self._selector.take(replace(by, quantity=by.quantity or current), resolved)
