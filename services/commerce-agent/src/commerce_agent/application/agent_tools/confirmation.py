"""Decides whether the customer agreed to the recap, or to cancelling."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import takewhile
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, Consent
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.turns.shop_agent import (
    Block,
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
    Question,
)
from commerce_agent.domain.entities.order import RECAP_TTL, Order
from commerce_agent.domain.services.customer_texts.consent import PLAIN_YES_LINES
from commerce_agent.domain.services.customer_texts.orders import (
    confirm_button_id,
    is_recap_button,
    recap_buttons,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents import cancellation, consent, shop_questions
from commerce_agent.domain.services.intents.order_confirmation import agrees, requests_cancellation
from commerce_agent.domain.services.intents.payment_words import names_other_method, without_method
from commerce_agent.domain.services.text.message_text import quoted_text, without_quote
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Conflict

_MAX_PLAIN_YES_LINES: Final = 2
"""The most requests for a plain yes to one recap. After them the agent is told to hand over."""


def confirmed_recap(
    asked: PendingRecap | None,
    heard: Sequence[CustomerMessageStep],
    history: Sequence[HistoryMessage] = (),
) -> Question | None:
    """Return the recap if the messages are an unconditional yes to it. Code places that order."""
    if asked is None:
        return None
    heard = [_confirm_tap_as_code(asked, each) for each in heard]
    text = unquoted_customer_text(heard)
    if names_other_method(text, asked.payment_method) or not _is_open(asked, history, heard):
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
    """Check that the messages speak of the order, and the shop's last reply asks nothing else."""
    return (
        _from_recap(asked, history) is not None
        and not shop_questions.asks_something_else(_last_reply(history, heard))
        and _may_answer(asked, heard)
        and consent.refers_to_order(unquoted_customer_text(heard))
    )


def agrees_to_cancel(
    history: Sequence[HistoryMessage], heard: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the shop's last reply asks whether to cancel, and the customer says yes."""
    is_asked = cancellation.asks_to_cancel(_last_reply(history, heard))
    return is_asked and cancellation.accepts_cancelling(unquoted_customer_text(heard))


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


def _is_open(
    asked: PendingRecap, history: Sequence[HistoryMessage], incoming: Sequence[CustomerMessageStep]
) -> bool:
    """Check that the messages answer the recap, or a later question whether to order."""
    return replies_to_recap(asked, incoming) or (
        shop_questions.asks_to_order(_last_reply(history, incoming))
        and _may_answer(asked, [replace(each, reply_to=None) for each in incoming])
        and _from_recap(asked, history) is not None
    )


def _last_reply(history: Sequence[HistoryMessage], incoming: Sequence[CustomerMessageStep]) -> str:
    """Return the shop's last reply, if the messages were written after it and quote no other."""
    messages = [each for each in reversed(history) if each.by != "platform"]
    parts = list(takewhile(lambda each: each.by != "customer", messages))
    reply = "\n".join(each.text for each in reversed(parts) if _is_part(each, parts[0]))
    for each in incoming if parts else ():
        quote = quoted_text(each.text).rsplit(" ", 1)[0]  # its last word may be cut off
        if any(quoted_text(each.text) == product.name for product in each.shows):
            return ""  # it points at a product's photo, and not at the question
        if each.at <= parts[0].at or (each.reply_to and not consent.is_quote(quote, reply)):
            return ""
    return reply


def _is_part(message: HistoryMessage, last: HistoryMessage) -> bool:
    return message.by == last.by and last.at - message.at < timedelta(seconds=1)


def _from_recap(asked: PendingRecap, history: Sequence[HistoryMessage]) -> tuple[str, str] | None:
    """Return the recap as it was sent and what the shop wrote since; ``None`` if staff wrote.

    Staff may have asked or agreed anything, often without a question mark.
    """
    shop = [each for each in history if each.by in ("ai", "staff")]
    starts = [at for at, each in enumerate(shop) if shop_questions.RECAP_SIGN in each.text]
    sent = shop[starts[-1] :] if starts else []
    text = "\n".join(each.text for each in sent)
    since = shop_questions.after_recap(text, asked.question.recap.code)
    if since is None or any(each.by == "staff" for each in sent):
        return None
    return text.removesuffix(since)[text.index(shop_questions.RECAP_SIGN) :].strip(), since.strip()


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


class UnclearConsent(AnswersSomethingElse):
    message = (
        "Not placed yet: the block asks for a plain yes. If the customer asked or changed "
        "something, deal with that. Otherwise reply with only the block."
    )


@dataclass(frozen=True, slots=True)
class ProposedConsent:
    """The model recognises a yes in free wording; code and the checking model decide on it."""

    search: CatalogueSearch | None = None
    """Without it, every unknown word of a request to cancel is taken for a product."""

    async def verify(
        self, context: AgentContext, asked: PendingRecap, order: Order, quote: str | None
    ) -> str:
        """Verify a yes, and return a time or a name that came with it. Calls the checking model.

        Raises:
            AnswersSomethingElse: it may be a yes, so the customer is to be asked again.
            NotAgreed: any other reason; the message tells the model what to do instead.
        """
        text, incoming, history = context.said, context.heard, context.history
        _require_no_veto(context, asked, quote)
        terms = (asked.question.recap.code, asked.delivery, asked.address)
        is_open = _is_open(asked, history, incoming)
        if not is_open and not (_may_answer(asked, incoming) and _from_recap(asked, history)):
            raise AnswersSomethingElse
        is_for_order = is_open or returns_to_recap(asked, history, incoming)
        is_elsewhere = shop_questions.changes_subject(_last_reply(history, incoming))
        if not is_open and is_elsewhere and agrees(text, *terms):
            raise AnswersSomethingElse
        recap, since = _from_recap(asked, history) or ("", "")
        verdict = await context.ask_consent(recap, since, text) if recap else Consent.UNSURE
        if verdict is Consent.NO:
            raise NotAgreed(
                "Not placed: this is not a yes to the recap as it stands. Answer what they said."
            )
        candidates = (text, without_method(text, asked.payment_method))  # "link" is a method too
        is_known = any(consent.agrees_with_details(each, *terms) for each in candidates)
        if verdict is Consent.YES or (is_known and is_for_order):
            return ", ".join(
                each
                for each in consent.time_and_name(text)
                if is_harmless(each, context.written, currency=context.currency)
            )
        if sum(map(since.count, PLAIN_YES_LINES.values())) >= _MAX_PLAIN_YES_LINES:
            raise NotAgreed(
                "Not placed, and the customer was asked twice for a plain yes. Do not ask again: "
                "if they want to order, call hand_over_to_human.",
                reason="still_unclear",
            )
        raise UnclearConsent

    async def wants_cancelled(self, context: AgentContext, order: Order) -> bool:
        """Check that the customer asks to cancel this whole order, or says yes to that question.

        The checking model can overrule either for a placed order. Dropping a change needs no
        request, because its original stands.
        """
        if order.is_open and order.replaces:
            return True
        if not await self._is_requested(context, order):
            return False
        reply = _last_reply(context.history, context.heard)
        return order.is_open or await context.ask_cancellation(reply, context.said) != Consent.NO

    async def _is_requested(self, context: AgentContext, order: Order) -> bool:
        if agrees_to_cancel(context.history, context.heard):
            return True
        asks = cancellation.empties_basket if order.is_open else requests_cancellation
        if not asks(context.said):
            return False
        words = cancellation.objects_of_request(context.said)  # "donatnya ga jadi" is one line
        if not words or self.search is None:
            return not words
        only = order.lines[0].name if len(order.lines) == 1 else ""
        return not await self.search.names_product(context.tenant_id, words, besides=only)


def plain_yes_line(context: AgentContext, asked: PendingRecap, order: Order) -> Block | None:
    """Return the line that asks for a plain yes, or ``None`` if the recap must be shown again."""
    is_current = order.asked_in is not None and order.recap == asked.question.recap
    is_fresh = order.shown_at is not None and context.now - order.shown_at <= RECAP_TTL
    if not (is_current and is_fresh and _from_recap(asked, context.history)):
        return None
    text = PLAIN_YES_LINES[language_of(context.language, None)]
    buttons = recap_buttons(asked.question, context.language)
    return Block(name=BASKET_BLOCK, text=text, question=asked.question, choices=buttons)


def _require_no_veto(context: AgentContext, asked: PendingRecap, quote: str | None) -> None:
    """Raise `NotAgreed` for the facts that rule out a yes, whatever the words mean."""
    text, method = context.said, asked.payment_method
    if quote and not consent.is_quote(quote, text):
        raise NotAgreed(
            "Not placed: consent must be copied exactly from the customer's latest message."
        )
    if agrees_to_cancel(context.history, context.heard):
        raise NotAgreed("Not placed: this yes answers the question about cancelling.")
    if any(each.content_type in ("image", "location") for each in context.heard):
        raise NotAgreed("Not placed: deal with the picture or pin first, then call quote_total.")
    has_transfer = PaymentMethod.BANK_TRANSFER in context.payment_settings.methods
    if method is not None and not (method.is_paid_at_hand_over or has_transfer):
        text = without_method(text, PaymentMethod.BANK_TRANSFER)  # "tf" then just means to pay
    # with both named, as in "no link? transfer then", the checking model tells which they want
    if names_other_method(text, method) and without_method(text, method) == text:
        raise NotAgreed(
            "Not placed: the customer names another way to pay than the recap. Call quote_total "
            "with it as payment.",
            reason="change",
        )
