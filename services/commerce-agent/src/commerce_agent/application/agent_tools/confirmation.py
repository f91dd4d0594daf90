"""Matches the customer's unanswered messages to the shop's last question."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
    Question,
)
from commerce_agent.domain.services.customer_texts.recap_buttons import (
    confirm_button_id,
    is_recap_button,
)
from commerce_agent.domain.services.intents.cancellation import accepts_cancelling, asks_to_cancel
from commerce_agent.domain.services.intents.consent import is_quote, refers_to_order
from commerce_agent.domain.services.intents.order_confirmation import agrees
from commerce_agent.domain.services.intents.payment_words import names_other_method, without_method
from commerce_agent.domain.services.intents.shop_questions import (
    RECAP_SIGN,
    after_recap,
    asks_something_else,
)
from commerce_agent.domain.services.text.message_text import quoted_text, without_quote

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
