"""The order part of a reply: the platform's blocks and short sentences around them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from offline_model.asked import Which, which_text
from offline_model.dialogue import Result
from offline_model.policy.planned import Open, Plan
from offline_model.policy.products import (
    Product,
    is_available,
    name_of,
    variants_of,
)
from offline_model.policy.shelf import WhichProduct, WhichVariant
from offline_model.replies import showing
from offline_model.replies.reply import Reply

_MOST_OPTIONS: Final = 8
_REFUSALS: Final = frozenset(
    {
        "out_of_stock", "not_for_sale", "too_many_holds", "bad_quantity", "location_needed",
        "too_far", "bad_shipping_rule", "unknown_order", "no_order", "payment_too_late",
        "no_payment_account", "order_not_open", "nothing_to_pay",
    }
)  # fmt: skip
"""Codes of tools that have a sentence of their own in `phrases`."""


@dataclass(slots=True)
class Bill:
    """Writes into ``reply``. Amounts and statuses appear only in the blocks."""

    reply: Reply
    closes: bool = False
    """The reply ends with a bill or a payment: nothing else may be asked behind it."""
    _options: int = field(default=0)

    def say(self, key: str, **values: object) -> None:
        self.reply.say(f"sale_{key}", **values)

    def ask(self, key: str, **values: object) -> None:
        self.reply.ask(f"sale_{key}", **values)

    def block(self, result: Result | None) -> None:
        """Put the text that a tool has made where the reply stands now."""
        if result is not None and result.block and result.block not in self.reply.parts:
            self.reply.parts.append(result.block)

    def refused(self, result: Result) -> None:
        """Say why a tool would not, as far as a customer has use for it."""
        error = result.data.get("error")
        told = error if isinstance(error, dict) else {}
        code = str(told.get("code"))
        if code in _REFUSALS:
            self.say(code, name=told.get("name") or self.reply.words["sale_it"])
        else:
            self.reply.say("tool_failed")

    def problems(self, plan: Plan) -> None:
        """What of the wishes could not be done."""
        for item in plan.absent:
            self.say("absent", name=item.query or self.reply.words["sale_it"])
        for each in plan.short:
            self.short(each.chosen.name, each.chosen.stock or 0)

    def questions(self, plan: Plan) -> None:
        """What has to be known before the rest can be done; it ends the reply."""
        for each in plan.open:
            self._open(each)

    def again(self, open_questions: Sequence[Which]) -> None:
        """Ask once more what is still open."""
        for which in open_questions:
            options = [f"**{each}**" if which.are_products else each for each in which.options]
            self._which(which.subject, which.quantity, options)

    def short(self, name: str, left: int) -> None:
        """Not so many are left of it."""
        if left > 0:
            self.say("only_left", name=name, left=left)
        else:
            self.say("sold_out", name=name)

    def _open(self, each: Open) -> None:
        subject = self._subject(each)
        if isinstance(each.meant, WhichVariant):
            variants = [each for each in each.meant.variants if each.get("available") is not False]
            options = [f"{variant.get('name')} – {variant.get('price')}" for variant in variants]
            if options:
                self._which(name_of(each.meant.product), each.quantity, options)
            else:
                self.say("sold_out", name=name_of(each.meant.product))
        elif isinstance(each.meant, WhichProduct):
            if each.meant.is_near and subject == each.item.query:
                self.say("near", name=subject)
            elif each.meant.is_near:
                self.reply.say("list_near")
            self._which(subject, each.quantity, self._products(each.meant.products))
        elif each.item.words:
            plain = subject if subject == each.item.query else self.reply.words["sale_it"]
            self.say("not_found", name=plain)
            self.ask("what_else")
        else:
            self.ask("what")

    def _subject(self, each: Open) -> str:
        """The customer's words for it, if they are few and plain."""
        said = each.item.query
        is_plain = 0 < len(said) <= 40 and all(word.isalpha() for word in said.split())
        return said if is_plain else str(self.reply.words["sale_choices"])

    def _products(self, products: Sequence[Product]) -> list[str]:
        there = [each for each in products if is_available(each) and variants_of(each)]
        return [
            showing.line(each, self.reply.words) for each in (there or products)[:_MOST_OPTIONS]
        ]

    def _which(self, subject: str, quantity: int, options: Sequence[str]) -> None:
        question = str(self.reply.words["sale_which"])
        text = which_text(subject, quantity, question, options, self._options + 1)
        self._options += len(options)
        self.reply.parts.append(text)
        self.closes = True
