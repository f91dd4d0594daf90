"""Verifies the consent that a model claims by calling ``confirm_order`` or ``cancel_order``."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.agent_tools.confirmation import (
    agrees_to_cancel,
    replies_to_recap,
    returns_to_recap,
)
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.ports.catalogue_search import CatalogueSearch
from commerce_agent.application.ports.turns.shop_agent import PendingRecap
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.intents.cancellation import empties_basket, objects_of_request
from commerce_agent.domain.services.intents.consent import (
    Objection,
    Terms,
    details,
    find_objection,
    has_yes,
    is_quote,
    other_words,
    unquoted_remarks,
)
from commerce_agent.domain.services.intents.order_confirmation import agrees, requests_cancellation
from commerce_agent.domain.services.intents.payment_words import names_other_method
from commerce_agent.domain.services.intents.thanks import is_courtesy
from shared.kernel.errors import Conflict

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
        numbers=frozenset([order.total.amount, *quantity]),
    )
