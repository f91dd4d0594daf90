"""Compares what a statement says about stock with the variants of one product."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.mentions import (
    Mention,
    Products,
    axes,
    full_name,
    is_model_number,
    keys,
)
from commerce_agent.domain.services.reply_check.parsing import ParsedText, Range, within
from commerce_agent.domain.value_objects.replies import ProductFact

_Selection: TypeAlias = dict[int, set[str]]
"""The named values of each axis, such as the colours and the sizes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StockClaim:
    """A statement that something is in stock, or that it is not."""

    reply: ParsedText
    evidence: Evidence
    position: int
    """Where its word for stock starts in the reply."""
    mentions: Sequence[Mention]
    values: set[str]
    """The sizes and colours that it names, even those that no product has."""
    affirms: bool
    is_about_all: bool
    """True for "semua ukuran ready"."""
    is_about_existence: bool
    """True for "ada ukuran M dan L", which says that they exist, not that they are in stock."""

    def contradiction(self, variants: Products) -> str | None:
        """Return why the claim is false of a product's variants, or ``None`` if it may be true."""
        selection = self._selection(variants)
        meant = frozenset(variant for variant in variants if _is_selected(variant, selection))
        missing = self._missing(variants)
        if missing or not meant:
            return self._no_such_variant(variants, missing)
        if self.is_about_existence:
            return None

        agrees = {variant: variant.in_stock in (self.affirms, None) for variant in meant}
        if self.is_about_all:
            holds = self._holds_for_all(variants, selection, agrees)
        else:
            holds = self._holds_for_named(variants, selection, agrees)
        if holds:
            return None

        wrong = frozenset(variant for variant in meant if not agrees[variant])
        return describe_stock(wrong)

    def _selection(self, variants: Products) -> _Selection:
        """Return the values that the claim means. The customer's fill the axes left open."""
        reply = self.reply
        in_reply = _named_values(reply, reply.mentions, variants)
        if self.mentions or self.values:
            selection = _named_values(reply, self.mentions, variants)
        elif self.is_about_all:  # "Semua ukuran ready"
            selection = in_reply
        else:  # "XL Rp199.000 (habis)"
            before = within(reply.mentions, Range(0, self.position))
            selection = _named_values(reply, before[-1:], variants)

        if not self.evidence.customer:
            return selection
        question = self.evidence.customer[0]
        asked = _named_values(question, question.mentions, variants)
        return selection | {axis: asked[axis] for axis in asked.keys() - in_reply.keys()}

    def _no_such_variant(self, variants: Products, missing: str) -> str | None:
        product = min(variants, key=full_name)
        names_variant = bool(missing or self.mentions)
        if not (self.affirms and product.variant and names_variant):
            return None

        offered = ", ".join(sorted(variant.variant for variant in variants)[:40])
        return f"{product.name} has no {missing or 'such variant'}; it has {offered}"

    def _holds_for_all(
        self, variants: Products, selection: _Selection, agrees: Mapping[ProductFact, bool]
    ) -> bool:
        """Check "all sizes". Without a colour, it may be about any one."""
        if selection:
            is_open = not self.mentions
        else:
            product = min(variants, key=full_name)
            is_open = len(axes(product)) > 1

        if is_open:
            return any(all(answers) for answers in _by_value(agrees).values())
        return all(agrees.values())

    def _holds_for_named(
        self, variants: Products, selection: _Selection, agrees: Mapping[ProductFact, bool]
    ) -> bool:
        """Check that each named value has a variant that agrees. A plain denial needs all."""
        own = _named_values(self.reply, self.mentions, variants)
        if not self.affirms and own and self._is_whole(variants, selection):
            return all(agrees.values())
        if not any(agrees.values()):
            return False

        by_value = _by_value(agrees)
        named = [(axis, value) for axis, values in own.items() for value in values]
        return all(any(by_value[value]) for value in named if value in by_value)

    def _is_whole(self, variants: Products, selection: _Selection) -> bool:
        """Check that no text of the chat narrows a colour down to a size, or a size to a colour."""
        texts = (self.reply, *self.evidence.customer)
        named_axes = {
            axis for text in texts for axis in _named_values(text, text.mentions, variants)
        }
        is_alone = len(self.reply.clauses) == 1 and not self.evidence.facts.orders
        return is_alone and named_axes <= selection.keys()

    def _missing(self, variants: Products) -> str:
        """Return a size, colour or model that the statement names and the product lacks."""
        texts = {
            f"{full_name(variant)} {variant.description} {variant.surcharges}"
            for variant in variants
        }
        known = keys(" ".join(texts))

        named = set(self.values)
        for mention in self.mentions:
            is_foreign = not mention.products & variants
            if is_foreign and not names_product(self.reply, mention):
                named.add(self.reply.quote(mention))
            if number := self._model_number_after(mention, variants):
                named.add(number)
        return ", ".join(sorted(value for value in named if not keys(value) <= known))

    def _model_number_after(self, mention: Mention, variants: Products) -> str | None:
        """Return the 15 of "iPhone 15" among the variants "iPhone 13" and "iPhone 14"."""
        match = re.match(r" ([A-Z]?\d+\w?)\b", self.reply.text[mention.end :])
        if not match:
            return None

        number = match[1]
        # after a product's name, bare digits may be a quantity
        has_letter = number[0].isalpha()
        names = (full_name(variant) if has_letter else variant.variant for variant in variants)
        return number if is_model_number(self.reply.quote(mention), names) else None


def names_product(text: ParsedText, mention: Mention) -> bool:
    """Check that a mention is a product's name, and not only a size or a colour."""
    if not mention.products:
        return True
    mentioned = keys(text.quote(mention))
    return any(mentioned & keys(product.name) for product in mention.products)


def describe_stock(products: Products) -> str:
    """Say what the stock of the first few products is."""
    known = sorted((product for product in products if product.in_stock is not None), key=full_name)
    stock = "; ".join(f"{full_name(product)} {_stock_of(product)}" for product in known[:3])
    return stock or "no tool gave this stock; look it up"


def _stock_of(product: ProductFact) -> str:
    if product.stock is not None:
        return f"has {product.stock} {product.unit.name}".rstrip() + " in stock"
    if product.is_made_to_order:
        return "is made to order: it has no count and never sells out"
    return "is available, and the shop does not count it"


def _named_values(text: ParsedText, mentions: Sequence[Mention], variants: Products) -> _Selection:
    """Return the values of a product's axes that the mentions name, by axis."""
    named = defaultdict(set)
    for mention in mentions:
        mentioned = keys(text.quote(mention))
        for variant in mention.products & variants:
            for axis, value in enumerate(axes(variant)):
                if (mentioned - keys(variant.name)) & keys(value):
                    named[axis].add(value)
    return dict(named)


def _is_selected(variant: ProductFact, selection: _Selection) -> bool:
    return all(
        axis not in selection or value in selection[axis]
        for axis, value in enumerate(axes(variant))
    )


def _by_value(agrees: Mapping[ProductFact, bool]) -> dict[tuple[int, str], list[bool]]:
    """Group the variants' answers by axis and value."""
    grouped = defaultdict(list)
    for variant, answer in agrees.items():
        for axis, value in enumerate(axes(variant)):
            grouped[axis, value].append(answer)
    return dict(grouped)
