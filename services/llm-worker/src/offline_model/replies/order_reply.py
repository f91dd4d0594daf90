"""The order part of a reply: text blocks rendered by tools, with short sentences around them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import filterfalse
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.pending_questions import Choice, format_choice
from offline_model.policy.matching import ProductChoice, VariantChoice
from offline_model.policy.naming import Product, is_available, name_of
from offline_model.policy.planned_basket import Plan, UnresolvedItem
from offline_model.replies import formatting
from offline_model.replies.formatting import Reply

_MAX_OPTIONS: Final = 8
_EXPLAINED_ERRORS: Final = frozenset(
    {
        "out_of_stock", "not_for_sale", "too_many_holds", "bad_quantity", "location_needed",
        "too_far", "bad_shipping_rule", "unknown_order", "no_order", "payment_too_late",
        "no_payment_account", "order_not_open", "nothing_to_pay",
        "payment_method_unavailable", "wrong_unit",
        "order_not_changeable",
    }
)  # fmt: skip
"""Tool error codes that have their own reply template."""


@dataclass(slots=True)
class OrderReply:
    """Builder for the order part of a reply. Amounts and statuses appear only in tool blocks."""

    reply: Reply
    dialogue: Dialogue
    closes: bool = False
    """The reply ends with a recap, a payment or a choice, so no other question may follow."""
    _options: int = field(default=0)

    def say(self, key: str, **values: object) -> None:
        self.reply.say(f"sale_{key}", **values)

    def ask(self, key: str, **values: object) -> None:
        self.reply.ask(f"sale_{key}", **values)

    def block(self, result: Result | None) -> None:
        if result is not None and result.block and result.block not in self.reply.parts:
            self.reply.parts.append(result.block)

    def refused(self, result: Result) -> None:
        """Explain a tool error, or apologise if its code has no template."""
        if result.error == "option_required":
            groups = result.details["choices"]
            listed = (f"{each['group']}: {', '.join(each['choices'])}." for each in groups)
            self.say(result.error, choices=" ".join(listed))
            self.closes = True
        elif result.error in _EXPLAINED_ERRORS:
            self.say(result.error, name=result.details.get("name") or self.reply.words["sale_it"])
        else:
            self.reply.say("tool_failed")

    def problems(self, plan: Plan) -> None:
        """Report items that are not in the basket or are short of stock."""
        for item in plan.absent:
            self.say("absent", name=item.query or self.reply.words["sale_it"])
        for each in plan.short:
            self.short(each.chosen.name, each.chosen.stock or 0)

    def questions(self, plan: Plan) -> None:
        """End the reply with the questions about unresolved items."""
        for each in plan.open:
            self._open(each)
        for goods in plan.unmeasured:
            step = str(goods.step).replace(".", "," if self.dialogue.language == "id" else ".")
            phrase = "how_much" if goods.unit else "how_many"
            self.say(phrase, name=name_of(goods.product), step=step, unit=goods.unit)
            self.closes = True

    def repeat(self, open_questions: Sequence[Choice]) -> None:
        """Ask open questions again, but only once."""
        for choice in filterfalse(self.was_repeated, open_questions):
            options = [f"**{each}**" if choice.are_products else each for each in choice.options]
            self._ask_choice(choice.subject, choice.quantity, options)

    def was_repeated(self, choice: Choice) -> bool:
        subject = f"{choice.subject} × {choice.quantity},"
        return self.dialogue.has_repeated(subject, choice.options[0])

    def which_line(self, quantity: float, names: Sequence[str]) -> None:
        subject = self.reply.words["sale_quantity"]
        self._ask_choice(subject, quantity, [f"**{name}**" for name in names])

    def short(self, name: str, left: int) -> None:
        """Report that a product is low on stock or sold out."""
        if left > 0:
            self.say("only_left", name=name, left=left)
        else:
            self.say("sold_out", name=name)

    def _open(self, each: UnresolvedItem) -> None:
        subject = self._subject(each)
        if isinstance(each.resolved, VariantChoice):
            variants = [
                each for each in each.resolved.variants if each.get("available") is not False
            ]
            options = [f"{variant.get('name')} – {variant.get('price')}" for variant in variants]
            if len(options) > _MAX_OPTIONS:  # ask for one axis at a time
                groups = formatting.by_first_axis(variants)
                options = list(groups) if len(groups) < len(options) else options
            if options:
                self._ask_choice(name_of(each.resolved.product), each.quantity, options)
            else:
                self.say("sold_out", name=name_of(each.resolved.product))
        elif isinstance(each.resolved, ProductChoice):
            if each.resolved.is_near:
                self.reply.say("list_near")
            self._ask_choice(subject, each.quantity, self._products(each.resolved.products))
        elif each.item.words:
            self.reply.say("not_found")
            self.ask("what_else")
        else:
            self.ask("what")

    def _subject(self, each: UnresolvedItem) -> str:
        """Return the customer's words for the item if short and alphabetic, else a label."""
        query = each.item.query
        is_plain = 0 < len(query) <= 40 and all(word.isalpha() for word in query.split())
        return query if is_plain else str(self.reply.words["sale_choices"])

    def _products(self, products: Sequence[Product]) -> list[str]:
        available = [each for each in products if is_available(each)]
        return [
            formatting.line(each, self.reply.words)
            for each in (available or products)[:_MAX_OPTIONS]
        ]

    def _ask_choice(self, subject: str, quantity: float, options: Sequence[str]) -> None:
        question = str(self.reply.words["sale_which"])
        text = format_choice(subject, quantity, question, options, self._options + 1)
        self._options += len(options)
        self.reply.parts.append(text)
        self.closes = True
