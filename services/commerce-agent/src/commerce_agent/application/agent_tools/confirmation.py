"""Decides whether the customer agreed to the recap."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, Consent
from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.turns.background import Background
from commerce_agent.application.ports.turns.sent_questions import MAX_RECAP_AGE
from commerce_agent.application.ports.turns.shop_agent import (
    Block,
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
    Question,
    Turn,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import RECAP_TTL
from commerce_agent.domain.services.customer_texts.consent import PLAIN_YES_LINES
from commerce_agent.domain.services.customer_texts.orders import (
    changes_text,
    confirm_button_id,
    is_recap_button,
    recap_buttons,
    recap_text,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents import consent
from commerce_agent.domain.services.intents.order_confirmation import agrees, is_plain_yes
from commerce_agent.domain.services.intents.payment_words import (
    before_method,
    names_other_method,
    without_method,
)
from commerce_agent.domain.services.reply_check.claims import find_claims
from commerce_agent.domain.services.text.message_text import without_quote
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.replies import FactKind
from shared.kernel.errors import Conflict

DECLINED: Final = "declined"
"""The ``reason`` of a refusal for which the checking model has said no."""
STILL_UNCLEAR: Final = "still_unclear"
"""The ``reason`` of a refusal after which the customer is not asked again."""

_BARE_NUMBER: Final = re.compile(r"(?<![\w.,])\d{1,4}(?![.,]?\w)")
_MAX_DAY: Final = 31
_MAX_PLAIN_YES_LINES: Final = 2
"""The most requests for a plain yes to one recap. After them the agent is told to hand over."""


def confirmed_recap(
    asked: PendingRecap | None, customer_messages: Sequence[CustomerMessageStep]
) -> Question | None:
    """Return the recap if the messages are a plain yes to it. Code places that order."""
    return asked.question if asked and _answers(asked, customer_messages, is_plain_yes) else None


def seems_to_confirm(
    asked: PendingRecap | None, customer_messages: Sequence[CustomerMessageStep]
) -> bool:
    """Check for a yes to the recap that has no other subject, though it may not be a plain one."""
    return asked is not None and _answers(asked, customer_messages, agrees)


def _answers(
    asked: PendingRecap,
    customer_messages: Sequence[CustomerMessageStep],
    is_yes: Callable[[str, str, str, str], bool],
) -> bool:
    customer_messages = [_confirm_tap_as_code(asked, each) for each in customer_messages]
    text = unquoted_customer_text(customer_messages)
    if names_other_method(text, asked.payment_method) or not replies_to_recap(
        asked, customer_messages
    ):
        return False
    text = without_method(text, asked.payment_method)
    return is_yes(text, asked.question.recap.code, asked.delivery, asked.address)


def agreed_recap(turn: Turn, customer_messages: Sequence[CustomerMessageStep]) -> Question | None:
    """Return the recap that a plain yes confirms without a verdict."""
    asked = turn.asked
    if asked is None or _is_late(asked, turn.now):
        return None
    return asked.question if is_plain_answer(turn, customer_messages) else None


def _without_proofs(
    asked: PendingRecap, background: Background, customer_messages: Sequence[CustomerMessageStep]
) -> list[CustomerMessageStep]:
    """Leave only the captions of the receipts that were sent for this recap."""
    receipts = {
        proof.id
        for proof in background.unmatched_proofs
        if proof.read_amount and proof.basket_id == asked.question.order_id
    }
    return [
        replace(step, content_type="text", text=step.words) if step.message_id in receipts else step
        for step in customer_messages
        if step.words or step.message_id not in receipts
    ]


def is_plain_answer(turn: Turn, customer_messages: Sequence[CustomerMessageStep]) -> bool:
    """Check for a plain yes to a recap that has not lapsed, also beside its receipts."""
    asked = turn.asked
    if asked is None or has_lapsed(asked, turn.now) or _staff_text(asked, turn.history):
        return False
    return (
        confirmed_recap(asked, _without_proofs(asked, turn.background, customer_messages))
        is not None
    )


def unconfirming_tap(
    asked: PendingRecap | None, customer_messages: Sequence[CustomerMessageStep]
) -> str | None:
    """Return the last button's id if the messages are recap taps that confirm nothing."""
    if not customer_messages or not all(
        is_recap_button(each.choice_id) for each in customer_messages
    ):
        return None
    return None if confirmed_recap(asked, customer_messages) else customer_messages[-1].choice_id


def replies_to_recap(asked: PendingRecap, customer_messages: Sequence[CustomerMessageStep]) -> bool:
    """Check that the messages directly follow the recap, quote it, or name its code."""
    code = rf"(?i)\b{asked.question.recap.code}\b"
    names_code = re.search(code, unquoted_customer_text(customer_messages)) is not None
    return may_answer(asked, customer_messages) and (
        names_code or asked.is_answered_by(customer_messages)
    )


def _staff_text(asked: PendingRecap, history: Sequence[HistoryMessage]) -> str:
    """Return what staff have written since the recap. It may have asked or agreed anything.

    The AI may ask to go on in the reply that passes on their answer, so that counts from the recap.
    """
    shown_at = asked.shown_at or asked.at
    of_staff = (each for each in history if each.by == "staff")
    return "\n".join(e.text for e in of_staff if e.at > (shown_at if e.answers_ai else asked.at))


def has_lapsed(asked: PendingRecap, now: datetime) -> bool:
    """Check that no yes holds for this recap any more, so that it must be shown again."""
    return now - (asked.shown_at or asked.at) > MAX_RECAP_AGE


def _is_late(asked: PendingRecap, now: datetime) -> bool:
    """Check that so much time has passed that even a plain yes may mean something else."""
    return now - asked.at > RECAP_TTL


def unsent_recap(blocks: Sequence[Block]) -> Block | None:
    """Return the block of this turn's reply that asks whether to place the order."""
    return next((block for block in blocks if isinstance(block.question, Question)), None)


def covers(asked: PendingRecap, recap: Block) -> bool:
    """Check that a yes to what was asked would also hold for a recap that is not sent yet."""
    before = asked.question
    after = recap.question
    if not isinstance(after, Question) or after.has_refusal:
        return False
    if before.content is None or after.content is None:
        return before == after
    return before.content.covers(after.content)


def unquoted_customer_text(customer_messages: Sequence[CustomerMessageStep]) -> str:
    """Return the customer's own words, without the messages they quote."""
    return "\n".join(without_quote(each.text) for each in customer_messages)


def _confirm_tap_as_code(asked: PendingRecap, step: CustomerMessageStep) -> CustomerMessageStep:
    """Read a tap on this recap's Confirm button as its typed code. Any other tap is no text.

    Only someone who received the recap has its button, so the tap counts as written after it.
    """
    if step.choice_id != confirm_button_id(asked.question):
        return step
    after = max(step.at, asked.at + timedelta.resolution)
    code = asked.question.recap.code
    return replace(step, content_type="text", text=code, reply_to=None, at=after)


def may_answer(recap: PendingRecap, messages: Sequence[CustomerMessageStep]) -> bool:
    """Check for text that was written after all of the recap was sent and quotes nothing else."""
    return recap.precedes(messages) and all(each.content_type == "text" for each in messages)


def last_reply(history: Sequence[HistoryMessage]) -> str:
    """Return what the shop has written since the customer's last answered message."""
    latest = takewhile(lambda message: message.by != "customer", reversed(history))
    return "\n".join(reversed([message.text for message in latest if message.by != "platform"]))


class NotAgreed(Conflict):
    code = "not_agreed"
    message = (
        "The customer has not said yes to the present recap. Show it with update_basket and wait."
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

    async def verify(
        self, context: AgentContext, asked: PendingRecap, order: Order, quote: str | None
    ) -> str:
        """Verify a yes, and return a time or a name that came with it. Calls the checking model.

        Raises:
            AnswersSomethingElse: it may be a yes, so the customer is to be asked again.
            NotAgreed: any other reason; the message tells the model what to do instead.
        """
        text = context.customer_text
        _require_no_veto(context, order.payment_method, quote)
        words = _without_proofs(asked, context.background, context.customer_messages)
        customer_messages = [_confirm_tap_as_code(asked, each) for each in words]
        if has_lapsed(asked, context.now) or not may_answer(asked, customer_messages):
            raise AnswersSomethingElse
        recap = unsent_recap(context.blocks)
        if order.shown is None or (recap and not covers(asked, recap)):
            raise UnclearConsent  # this turn has changed the basket

        is_open = replies_to_recap(asked, customer_messages)
        since = "" if is_open else last_reply(context.history)
        unusual = _unusual(context, asked, order)
        shown = recap_text(order, (), context.language)
        verdict = await context.ask_consent(shown, since, text, **unusual)
        if staff_text := _staff_text(asked, context.history):
            _require_same_terms(staff_text, shown, verdict, order.currency)
        if verdict is Consent.NO and recap:
            raise NotAgreed("Not placed: this is no yes. Answer them, and end with the block.")
        if verdict is Consent.NO:
            raise NotAgreed(
                "Not placed: this is not a yes to the recap as it stands. If they want another way"
                " to pay or any other change, call update_basket. Otherwise answer what they said.",
                reason=DECLINED,
            )
        if verdict is Consent.YES or (
            is_open and is_yes_with_details(asked, text, order.payment_method)
        ):
            return ", ".join(
                each
                for each in consent.time_and_name(text)
                if is_harmless(each, context.written, currency=context.currency)
            )
        if asked.question.unclear_answers >= _MAX_PLAIN_YES_LINES:
            raise NotAgreed(
                "Not placed, and the customer was asked twice for a plain yes. Do not ask again: "
                "if they want to order, call hand_over_to_human.",
                reason=STILL_UNCLEAR,
            )
        raise UnclearConsent


def _require_same_terms(staff_text: str, recap: str, verdict: Consent, currency: str) -> None:
    """Raise `NotAgreed` unless it is sure that the messages of staff left the recap as it is."""
    if verdict is Consent.NO:
        raise NotAgreed(
            "Not placed: this is no yes to the recap as it stands. If staff changed a price or a"
            " fee, give that to propose_deal. Make any other change, or answer the customer.",
            reason=DECLINED,
        )
    # She may be agreeing to staff's price, so no verdict is enough.
    if verdict is Consent.UNSURE or _names_other_price(staff_text, recap, currency):
        raise AnswersSomethingElse


def _names_other_price(text: str, recap: str, currency: str) -> bool:
    """Check for an amount or a percentage off that the recap lacks.

    A bare number counts if, in thousands, it is a little below one of the recap's amounts. One
    that may be a day or an hour proves nothing, and is left to the checking model.
    """
    shown = {claim.value for claim in find_claims(recap, currency=currency)}
    claims = find_claims(text, currency=currency)
    terms = (each for each in claims if each.kind is FactKind.AMOUNT or each.value.endswith("%"))
    amounts = [int(value) for value in shown if value.isdigit()]
    bare = (int(each) * 1000 for each in _BARE_NUMBER.findall(text) if int(each) > _MAX_DAY)
    is_bid = any(amount / 2 <= value < amount for value in bare for amount in amounts)
    return any(claim.value not in shown for claim in terms) or is_bid


def _unusual(context: AgentContext, asked: PendingRecap, order: Order) -> dict[str, str]:
    """Describe a long pause, and what the recap has gained since the customer read it."""
    unusual = {}
    if staff_text := _staff_text(asked, context.history):
        unusual["staff"] = staff_text
    if _is_late(asked, context.now):
        hours = (context.now - asked.at) / timedelta(hours=1)
        unusual["delay"] = f"about {hours:.0f} h"
    before = asked.question.content
    if before and (changes := changes_text(order, before, context.language)):
        unusual["changed"] = changes
    return unusual


def is_yes_with_details(asked: PendingRecap, text: str, method: PaymentMethod | None) -> bool:
    """Check for a plain yes with nothing but a time, a name or the order's ``method``."""
    # "cod ya" and "boleh cod" only ask for it
    if method is not asked.payment_method and not consent.opens_with_yes(before_method(text)):
        return False
    terms = (asked.question.recap.code, asked.delivery, asked.address)
    readings = (text, without_method(text, method))  # "link" is a method too
    return any(consent.agrees_with_details(reading, *terms) for reading in readings)


def plain_yes_line(context: AgentContext, asked: PendingRecap, order: Order) -> Block | None:
    """Return the line that asks for a plain yes, or ``None`` if the recap must be shown again."""
    is_current = order.asked_in is not None and order.recap == asked.question.recap
    is_fresh = order.shown_at is not None and context.now - order.shown_at <= RECAP_TTL
    if not (is_current and is_fresh) or _staff_text(asked, context.history):
        return None
    text = PLAIN_YES_LINES[language_of(context.language, None)]
    buttons = recap_buttons(asked.question, context.language)
    question = replace(asked.question, unclear_answers=asked.question.unclear_answers + 1)
    return Block(name=BASKET_BLOCK, text=text, question=question, choices=buttons)


def _require_no_veto(
    context: AgentContext, method: PaymentMethod | None, quote: str | None
) -> None:
    """Raise `NotAgreed` for the facts that rule out a yes, whatever the words mean."""
    text = context.customer_text
    if quote and not consent.is_quote(quote, text):
        raise NotAgreed(
            "Not placed: consent must be copied exactly from the customer's latest message."
        )
    if any(each.content_type in ("image", "location") for each in context.customer_messages):
        raise NotAgreed("Not placed: deal with the picture or pin first, then call update_basket.")
    has_transfer = PaymentMethod.BANK_TRANSFER in context.payment_settings.methods
    if method is not None and not (method.is_paid_at_hand_over or has_transfer):
        text = without_method(text, PaymentMethod.BANK_TRANSFER)  # "tf" then just means to pay
    # with both named, as in "no link? transfer then", the checking model tells which they want
    if names_other_method(text, method) and without_method(text, method) == text:
        raise NotAgreed(
            "Not placed: the customer names another way to pay than the recap. Call update_basket "
            "with it as payment.",
            reason="change",
        )
