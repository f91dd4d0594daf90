"""The tool calls that code makes itself. The turn's policy says in which order."""

from collections.abc import Sequence
from itertools import dropwhile
from typing import Any, Final

from commerce_agent.application.ports.turns.actions import ASKS_PAYMENT, CORRECTED, CallOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    Turn,
)
from commerce_agent.application.ports.turns.tool_names import (
    ASK_STAFF,
    CANCEL,
    CHANGE_ORDER,
    CHECK_PAYMENT,
    CONFIRM,
    HAND_OVER,
    PAY,
    QUOTE_SHIPPING,
    REPLY,
    SEARCH_KNOWLEDGE,
    UPDATE_BASKET,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.domain.services.delivery.regions import find_region
from commerce_agent.domain.services.intents.order_confirmation import is_plain_yes
from commerce_agent.domain.services.intents.safety import is_safety_question
from commerce_agent.domain.services.intents.staff_request import asks_for_staff, hand_over_reason
from commerce_agent.domain.services.knowledge.terms import topic_of
from commerce_agent.domain.services.reply_check.fallback_replies import FallbackReason
from commerce_agent.domain.services.text.blocks import strip_placeholders
from commerce_agent.domain.services.text.message_text import (
    PAYMENT_PROOF,
    without_quote,
)
from commerce_agent.domain.value_objects.questions import OpenQuestion, RegionQuestion
from shared.kernel import limits

CONFIRM_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="agreed", name=CONFIRM, args={}),)
)
"""Places the order after a yes. The checking model judges one that is not plain."""
CONFIRM_CHANGED: Final = ToolRequest(id="changed", name=CONFIRM, args={})
"""Tries the customer's words as a yes to a recap that this turn has changed."""
SHOW_RECAP: Final = ToolRequest(id="recap", name=UPDATE_BASKET, args={})
"""Adds the recap to a draft that follows a refused order."""
CANCEL_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="agreed", name=CANCEL, args={}),)
)
"""Cancels the order that code has asked about, after a plain yes."""
REGION_CALL: Final = "region"


def payment_step(last: view.Exchange | None) -> ModelResponseStep | None:
    """Return the call that finds out how to pay an order that was just placed or repriced.

    It takes over the ``reply`` of the model's call, which could not know the confirmation's mark.
    """
    if last is None or not view.has_placed(last):
        return None
    reply = last.spoken.tool_calls[-1].args.get(REPLY)
    *earlier, placed = last.done.values()
    has_unread_results = any(
        done.outcome is not CallOutcome.SHOWED_RECAP and CORRECTED not in done.details
        for done in earlier
    )
    # A corrected order need not be her latest.
    repriced = [done.details for done in last.done.values() if done.details.get(ASKS_PAYMENT)]
    which = {"order": str(repriced[-1][CORRECTED])} if repriced else {}
    if not isinstance(reply, str) or last.customer_messages or has_unread_results:
        return _call("placed", PAY, **which)
    marks = (each.mark for each in placed.blocks if each.text)
    return _call("placed", PAY, reply="\n".join((strip_placeholders(reply), *marks)), **which)


def search_step(goods: Sequence[str]) -> ModelResponseStep:
    args = {"query": goods[0]} if len(goods) == 1 else {"queries": list(goods)}
    request = ToolRequest(id=view.FIRST_SEARCH, name="search_products", args=args)
    return ModelResponseStep(text="", tool_calls=(request,))


def cart_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the step if the customer's latest cart has not been taken yet."""
    carts = [each for each in steps if isinstance(each, CustomerMessageStep) and each.cart]
    if not carts:
        return None
    step = _call(f"cart{len(carts)}", UPDATE_BASKET, repeat="cart")
    is_taken = any(_is_one_of(exchange.spoken, step) for exchange in view.exchanges(steps))
    return None if is_taken else step


_CHECK_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="proof", name=CHECK_PAYMENT, args={}),)
)


def proof_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the status check whose block tells the customer that staff will look at the proof."""
    has_proof = any(each.content_type == PAYMENT_PROOF for each in view.customer_messages(steps))
    is_due = has_proof and not view.called_tool_since_last_message(steps, CHECK_PAYMENT)
    return _CHECK_STEP if is_due else None


def region_step(
    question: OpenQuestion | None, messages: Sequence[CustomerMessageStep]
) -> ModelResponseStep | None:
    """Repeat the call that asked, with the region, if the messages do nothing but choose one."""
    if not isinstance(question, RegionQuestion):
        return None
    codes = {_chosen_code(question, each) for each in messages}
    region = find_region(codes.pop()) if len(codes) == 1 else None
    if region is None:
        return None

    args: dict[str, Any] = {"region": region.code}
    tool = UPDATE_BASKET
    if question.is_estimate:
        args = {"place": region.label, "product": question.product, "quantity": question.quantity}
        tool = QUOTE_SHIPPING
    elif question.order:
        args["order"] = question.order
        tool = CHANGE_ORDER
    return ModelResponseStep(
        text="", tool_calls=(ToolRequest(id=REGION_CALL, name=tool, args=args),)
    )


def _chosen_code(question: RegionQuestion, message: CustomerMessageStep) -> str:
    """Return the code that a message chooses, or an empty one."""
    text = without_quote(message.text).strip(" .")
    for number, code in enumerate(question.codes, start=1):
        if message.choice_id == question.choice_id(code) or text == str(number):
            return code
    is_yes = len(question.codes) == 1 and message.choice_id is None and is_plain_yes(text, "")
    return question.codes[0] if is_yes else ""


def is_answered_by_block(steps: Sequence[JournalStep], *, has_returns: bool = False) -> bool:
    """Check that the customer sent only a yes or only proofs, and blocks tell the result.

    For a customer who ``has_returns``, the model decides whether a photo also belongs to one.
    """
    exchanges = view.exchanges(steps)
    since_yes = list(
        dropwhile(lambda each: not _is_one_of(each.spoken, CONFIRM_STEP, CANCEL_STEP), exchanges)
    )
    if since_yes:
        # after a reply was taken back, the newer message may precede the yes in the journal
        return view.are_told_by_blocks(since_yes)
    messages = view.customer_messages(steps)
    only_proofs = all(each.content_type == PAYMENT_PROOF and not each.words for each in messages)
    return only_proofs and not has_returns and any(each.is_owed for each in view.blocks(steps))


_STAFF_REQUESTED: Final = {"id": "Pelanggan minta staf", "en": "The customer asks for staff"}


def staff_step(turn: Turn, steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return a hand-over if the customer asked for staff or used one of the shop's set words."""
    texts = [without_quote(each.text) for each in view.customer_messages(steps)]
    reason = hand_over_reason(texts, turn.shop.hand_over_words, turn.shop.language)
    if asks_for_staff(texts):
        reason = _STAFF_REQUESTED.get(turn.shop.language, _STAFF_REQUESTED["id"])
    if reason is None or view.called_tool_since_last_message(steps, HAND_OVER):
        return None
    return hand_over_step(steps, reason)


def hand_over_step(steps: Sequence[JournalStep], reason: str) -> ModelResponseStep:
    """Build the step that hands the conversation over, with the customer's words as its summary."""
    text = " ".join(customer_text(steps, " / ").split())[-300:]
    return _call("staff", HAND_OVER, reason=reason, summary=f"{reason}: {text}")


UNANSWERED: Final = "unanswered"
_NO_SAFE_REPLY: Final = {
    "id": "AI tidak punya jawaban yang pasti",
    "en": "The AI has no reliable answer",
}
_NOT_CHECKED: Final = {
    "id": "Model pemeriksa tidak memberi hasil, jadi balasan AI tidak dikirim",
    "en": "The checking model gave no verdict, so the AI's reply was not sent",
}
_AT_LIMIT: Final = {
    "id": "AI mencapai batas untuk satu balasan",
    "en": "The AI reached its limit for one reply",
}
_NO_ANSWER_REASONS: Final = {FallbackReason.UNCHECKED: _NOT_CHECKED, FallbackReason.CAPS: _AT_LIMIT}


def customer_text(steps: Sequence[JournalStep], separator: str = "\n") -> str:
    return separator.join(without_quote(each.text) for each in view.customer_messages(steps))


def has_topic(steps: Sequence[JournalStep]) -> bool:
    """Check whether the customer's words would tell staff what is being asked."""
    return bool(topic_of(customer_text(steps)))


def ask_staff_step(steps: Sequence[JournalStep], call_id: str = UNANSWERED) -> ModelResponseStep:
    """Build the step that gives staff the customer's words as a question."""
    return _call(call_id, ASK_STAFF, question=customer_text(steps)[-limits.KNOWLEDGE_TITLE :])


def no_answer_step(
    turn: Turn, steps: Sequence[JournalStep], fault: FallbackReason
) -> ModelResponseStep:
    """Build the hand-over of a turn that has nothing to send."""
    reasons = _NO_ANSWER_REASONS.get(fault, _NO_SAFE_REPLY)
    return hand_over_step(steps, reasons.get(turn.shop.language, reasons["id"]))


def asks_about_safety(turn: Turn, steps: Sequence[JournalStep]) -> bool:
    earlier = "\n".join(each.text for each in turn.history if each.by == "customer")
    return is_safety_question(customer_text(steps), earlier=earlier)


def safety_step(turn: Turn, steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the search that precedes the model's answer to a safety question."""
    has_searched = view.called_tool_since_last_message(steps, SEARCH_KNOWLEDGE)
    if has_searched or not asks_about_safety(turn, steps):
        return None
    return _call("safety", SEARCH_KNOWLEDGE, query=customer_text(steps)[-limits.KNOWLEDGE_QUERY :])


def _is_one_of(stored: ModelResponseStep, *steps: ModelResponseStep) -> bool:
    """Recognise a step of code by its id and action. Its arguments may have other words."""
    calls = {(call.id, call.action) for step in steps for call in step.tool_calls}
    return not stored.model and any((call.id, call.action) in calls for call in stored.tool_calls)


def _call(call_id: str, tool: str, **args: str) -> ModelResponseStep:
    return ModelResponseStep(text="", tool_calls=(ToolRequest(id=call_id, name=tool, args=args),))
