"""Verifies that the customer agreed to the shop's last question, when a model claims it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
    Question,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.orders import confirm_button_id, is_recap_button
from commerce_agent.domain.services.intents.cancellation import (
    accepts_cancelling,
    asks_to_cancel,
    empties_basket,
    objects_of_request,
)
from commerce_agent.domain.services.intents.consent import (
    Objection,
    Terms,
    details,
    find_objection,
    has_yes,
    is_quote,
    other_words,
    refers_to_order,
    unquoted_remarks,
)
from commerce_agent.domain.services.intents.order_confirmation import agrees, requests_cancellation
from commerce_agent.domain.services.intents.payment_words import names_other_method, without_method
from commerce_agent.domain.services.intents.shop_questions import (
    RECAP_SIGN,
    after_recap,
    asks_something_else,
)
from commerce_agent.domain.services.intents.thanks import is_courtesy
from commerce_agent.domain.services.text.message_text import quoted_text, without_quote
from shared.kernel.errors import Conflict

_SAME_REPLY_WINDOW: Final = timedelta(seconds=1)
"""Messages stored within this interval are parts of one reply."""


def confirmed_recap(
    asked: PendingRecap | None, heard: Sequence[CustomerMessageStep]
) -> Question | None:
    """Return the recap if the messages are an unconditional yes to it. Code places that order."""
    if asked is not None:
        heard = [_confirm_tap_as_code(asked, each) for each in heard]
    if asked is None or not replies_to_recap(asked, heard):
        return None
    text = unquoted_customer_text(heard)
    if names_other_method(text, asked.payment_method):
        return None
    text = without_method(text, asked.payment_method)
    is_yes = agrees(text, asked.question.recap.code, asked.delivery, asked.address)
    return asked.question if is_yes else None


def unconfirming_tap(
    asked: PendingRecap | None, heard: Sequence[CustomerMessageStep]
) -> str | None:
    """Return the last button's id if the messages are recap taps that confirm nothing."""
    if not heard or not all(is_recap_button(each.choice_id) for each in heard):
        return None
    return None if confirmed_recap(asked, heard) else heard[-1].choice_id


def replies_to_recap(asked: PendingRecap, heard: Sequence[CustomerMessageStep]) -> bool:
    """Check that the messages directly follow the recap, quote it, or name its code."""
    follows = asked.superseded_at is None or all(each.at < asked.superseded_at for each in heard)
    quotes = any(each.reply_to is not None for each in heard)
    names = re.search(
        rf"\b{asked.question.recap.code}\b", unquoted_customer_text(heard), re.IGNORECASE
    )
    return _may_answer(asked, heard) and (follows or quotes or names is not None)


def returns_to_recap(
    asked: PendingRecap, history: Sequence[HistoryMessage], heard: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the messages speak of the order, and the shop has asked nothing since the recap.

    Anything that staff wrote counts as a question: people often leave out the question mark.
    """
    shop = [each for each in history if each.by in ("ai", "staff")]
    recaps = [at for at, each in enumerate(shop) if each.by == "ai" and RECAP_SIGN in each.text]
    since = shop[recaps[-1] :] if recaps else []
    rest = after_recap("\n".join(each.text for each in since), asked.question.recap.code)
    if rest is None or asks_something_else(rest) or any(each.by == "staff" for each in since):
        return False
    return _may_answer(asked, heard) and refers_to_order(unquoted_customer_text(heard))


def agrees_to_cancel(
    history: Sequence[HistoryMessage], heard: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the shop's last message asks whether to cancel, and the customer says yes."""
    messages = [each for each in history if each.by != "platform"]
    if not heard or not messages or messages[-1].by == "customer":
        return False
    last = messages[-1]
    reply = "\n".join(
        each.text
        for each in messages
        if each.by == last.by and last.at - each.at < _SAME_REPLY_WINDOW
    )
    for each in heard:
        quote = quoted_text(each.text).rsplit(" ", 1)[0]  # its last word may be cut off
        if each.at <= last.at or (each.reply_to is not None and not is_quote(quote, reply)):
            return False
    return asks_to_cancel(reply) and accepts_cancelling(unquoted_customer_text(heard))


def unquoted_customer_text(heard: Sequence[CustomerMessageStep]) -> str:
    """Return the customer's own words, without the messages they quote."""
    return "\n".join(without_quote(each.text) for each in heard)


def _confirm_tap_as_code(asked: PendingRecap, step: CustomerMessageStep) -> CustomerMessageStep:
    """Read a tap on this recap's Confirm button as its typed code. Any other tap is no text.

    Only someone who received the recap has its button, so the tap counts as written after it.
    """
    if step.choice_id != confirm_button_id(asked.question):
        return step
    after = max(step.at, asked.at + timedelta.resolution)
    code = asked.question.recap.code
    return replace(step, content_type="text", text=code, reply_to=None, at=after)


def _may_answer(recap: PendingRecap, messages: Sequence[CustomerMessageStep]) -> bool:
    """Check for text that was written after all of the recap was sent and quotes nothing else."""
    return bool(messages) and all(
        each.content_type == "text"
        and each.at > recap.at
        and (each.reply_to is None or each.reply_to in recap.native_ids)
        for each in messages
    )


_ADVICE: Final = {
    Objection.REFUSAL: "The customer's message contains a refusal or a negation. Ask what they "
    "want. If it is only a wish for the order, pass it to quote_total as note.",
    Objection.DOUBT: "The customer's message contains a question, a condition or a doubt. Answer "
    "it; if they still want to order, call quote_total to ask again.",
    Objection.POSTPONEMENT: "The customer wants to decide later. Say that the basket is kept.",
    Objection.CHANGE: "The customer's message may change items, delivery or total. Make the "
    "change or ask about it, then call quote_total for a new recap.",
}


class NotAgreed(Conflict):
    code = "not_agreed"
    message = (
        "The customer has not said yes to the present recap. Show it with quote_total and wait."
    )


class AnswersSomethingElse(NotAgreed):
    message = (
        "Not placed: the recap was not the last thing asked, so this yes may answer "
        "something else. If it does, do what they said yes to. Otherwise end your reply with "
        "the block and wait."
    )


@dataclass(frozen=True, slots=True)
class ProposedConsent:
    """The model recognises a yes in free wording; these checks decide whether it counts."""

    search: CatalogueSearch | None = None
    """Without it, every unknown word is taken for a product, and the customer is asked again."""

    async def verify(
        self, context: AgentContext, asked: PendingRecap, order: Order, quote: str | None
    ) -> str:
        """Return what the customer added to their yes, such as a pick-up time, as a note.

        Without a ``quote`` the message must contain a yes that code recognises by itself.

        Raises:
            AnswersSomethingElse: it may be a yes, but not to the recap.
            NotAgreed: any other reason; the message tells the model what to do instead.
        """
        text, terms = context.said, _terms(asked, order)
        if quote and not is_quote(quote, text):
            raise NotAgreed(
                "Not placed: consent must be copied exactly from the customer's latest message."
            )
        if agrees_to_cancel(context.history, context.heard):
            raise NotAgreed("Not placed: this yes answers the question about cancelling.")
        if names_other_method(text, asked.payment_method):
            raise NotAgreed(
                "Not placed: the customer names another way to pay than the recap. Call "
                "quote_total with their words as payment.",
                reason=Objection.CHANGE.value,
            )
        objection = find_objection(text, terms)
        if objection is None and await self._changes_order(context, terms):
            objection = Objection.CHANGE
        if objection is not None:
            raise NotAgreed(f"Not placed. {_ADVICE[objection]}", reason=objection.value)
        is_only_polite = is_courtesy(text) and not agrees(text, terms.code)
        if is_only_polite or not (quote or has_yes(text, terms)):
            raise NotAgreed(
                "Not placed: no yes was found. If the customer's latest message agrees to the "
                "recap, call again with those words as consent. Otherwise ask them."
            )
        if unquoted_remarks(text, quote or "", terms):
            raise NotAgreed(
                "Not placed: the message says more than the quoted consent. Only if all of it "
                "agrees to the recap, call again with the whole message as consent. Otherwise ask."
            )
        messages = context.heard
        if not (
            replies_to_recap(asked, messages) or returns_to_recap(asked, context.history, messages)
        ):
            raise AnswersSomethingElse
        return ", ".join(
            each
            for each in details(text, terms)
            if is_harmless(each, context.written, currency=context.currency)
        )

    async def wants_cancelled(self, context: AgentContext, order: Order) -> bool:
        """Check that the customer asks to cancel this whole order, or says yes to that question."""
        if agrees_to_cancel(context.history, context.heard):
            return True
        if not (empties_basket if order.is_open else requests_cancellation)(context.said):
            return False
        words = objects_of_request(context.said)  # "donatnya ga jadi" is about one line
        return not await self._names_product(context, words, _only_product(order))

    async def _changes_order(self, context: AgentContext, terms: Terms) -> bool:
        """Check for a pin, an image, or a word of the catalogue: "oke, sama donatnya"."""
        if any(each.content_type != "text" for each in context.heard):
            return True
        return await self._names_product(context, other_words(context.said, terms), terms.product)

    async def _names_product(self, context: AgentContext, words: list[str], excluded: str) -> bool:
        if not words or self.search is None:
            return bool(words)
        return await self.search.names_product(context.tenant_id, words, besides=excluded)


def _only_product(order: Order) -> str:
    return order.lines[0].name if len(order.lines) == 1 else ""


def _terms(asked: PendingRecap, order: Order) -> Terms:
    quantity = [order.lines[0].quantity] if len(order.lines) == 1 else []
    return Terms(
        code=asked.question.recap.code,
        delivery=asked.delivery,
        address=asked.address,
        product=_only_product(order),
        numbers=frozenset([order.total.amount, order.due_now.amount, *quantity]),
    )
