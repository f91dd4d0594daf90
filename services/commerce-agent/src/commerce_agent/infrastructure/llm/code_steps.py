"""The steps of a turn that code takes without the model, such as placing an order after a yes."""

from collections.abc import Sequence
from itertools import dropwhile
from typing import Final

from commerce_agent.application.agent_tools.knowledge import NEEDS_PERSON
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    Turn,
)
from commerce_agent.domain.services.intents.safety import is_question, is_safety_question
from commerce_agent.domain.services.intents.staff_request import asks_for_staff, hand_over_reason
from commerce_agent.domain.services.knowledge.terms import topic_of
from commerce_agent.domain.services.reply_check.evidence import Problem, Topic
from commerce_agent.domain.services.text.blocks import strip_placeholders
from commerce_agent.domain.services.text.message_text import (
    PAYMENT_PROOF,
    describes_file,
    without_quote,
)
from commerce_agent.infrastructure.llm import journal_view as view
from commerce_agent.infrastructure.llm.draft_check import NO_VERDICT
from commerce_agent.infrastructure.llm.tools.hand_over_tools import HAND_OVER
from commerce_agent.infrastructure.llm.tools.knowledge_tools import ASK_STAFF, SEARCH_KNOWLEDGE
from commerce_agent.infrastructure.llm.tools.order_tools import CONFIRM, REPLY
from commerce_agent.infrastructure.llm.tools.payment_tools import CHECK_PAYMENT, PAY
from shared.kernel import limits

CONFIRM_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="agreed", name=CONFIRM, args={}),)
)
"""Places the order after a plain yes."""


def payment_step(last: view.Exchange | None) -> ModelResponseStep | None:
    """Return the call that finds out how to pay an order that was just placed.

    It takes over the ``reply`` of the model's call, which could not know the confirmation's mark.
    """
    if last is None or not view.has_placed(last):
        return None
    reply = last.spoken.tool_calls[-1].args.get(REPLY)
    if not isinstance(reply, str) or last.heard or len(last.done) > 1:
        return _call("placed", PAY)
    [placed] = last.done.values()
    marks = (each.mark for each in placed.blocks if each.text)
    return _call("placed", PAY, reply="\n".join((strip_placeholders(reply), *marks)))


def cart_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the step if the customer's latest cart has not been taken yet."""
    carts = [each for each in steps if isinstance(each, CustomerMessageStep) and each.cart]
    if not carts:
        return None
    request = ToolRequest(id=f"cart{len(carts)}", name="create_order", args={"source": "cart"})
    if any(isinstance(each, ModelResponseStep) and request in each.tool_calls for each in steps):
        return None
    return ModelResponseStep(text="", tool_calls=(request,))


_CHECK_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="proof", name=CHECK_PAYMENT, args={}),)
)


def has_file(steps: Sequence[JournalStep], history: Sequence[HistoryMessage]) -> bool:
    """Check for a file among the unanswered messages, or in the customer's one before them."""
    previous = [each.text for each in history if each.by == "customer"][-1:]
    pending = (each.text for each in view.customer_messages(steps))
    return any(map(describes_file, (*previous, *pending)))


def proof_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the status check whose block tells the customer that staff will look at the proof."""
    has_proof = any(each.content_type == PAYMENT_PROOF for each in view.customer_messages(steps))
    is_due = has_proof and not view.called_tool_since_last_message(steps, CHECK_PAYMENT)
    return _CHECK_STEP if is_due else None


def is_answered_by_block(steps: Sequence[JournalStep], *, has_returns: bool = False) -> bool:
    """Check that the customer sent only a plain yes or only proofs, and blocks tell the result.

    For a customer who ``has_returns``, the model decides whether a photo also belongs to one.
    """
    exchanges = view.exchanges(steps)
    since_yes = list(dropwhile(lambda each: each.spoken != CONFIRM_STEP, exchanges))
    if since_yes:
        # after a reply was taken back, the newer message may precede the yes in the journal
        return not any(each.heard or each.discarded for each in since_yes) and all(
            each.done and all(done.blocks for done in each.done.values()) for each in since_yes
        )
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
_NO_SAFE_ANSWER: Final = {
    "id": "AI tidak punya jawaban yang pasti",
    "en": "The AI has no reliable answer",
}
_NOT_CHECKED: Final = {
    "id": "Model pemeriksa tidak memberi hasil, jadi balasan AI tidak dikirim",
    "en": "The checking model gave no verdict, so the AI's reply was not sent",
}


def customer_text(steps: Sequence[JournalStep], separator: str = "\n") -> str:
    return separator.join(without_quote(each.text) for each in view.customer_messages(steps))


def escalation_step(
    turn: Turn, steps: Sequence[JournalStep], problems: Sequence[Problem], *, has_answer: bool
) -> ModelResponseStep | None:
    """Return the question to staff or the hand-over that follows a draft's last refusal.

    ``None`` means that the mandatory blocks or the answer from the facts are reply enough.
    """
    text, topics = customer_text(steps), {each.topic for each in problems}
    owed = {each.name for each in view.reply_blocks(steps, turn.history) if each.is_owed}
    is_unchecked = NO_VERDICT in problems
    if asks_about_safety(turn, steps):
        is_for_staff = not (is_unchecked and has_answer)
    elif is_unchecked or not topic_of(text):
        is_for_staff = False
    elif owed:  # they answer what code can refuse, such as a wrong total
        is_for_staff = Topic.UNSOURCED in topics and is_question(text)
    else:
        is_for_staff = not has_answer or turn.asked is not None
    if is_for_staff and NEEDS_PERSON not in owed:
        return _call(UNANSWERED, ASK_STAFF, question=text[-limits.KNOWLEDGE_TITLE :])
    if owed or has_answer or view.called_tool_since_last_message(steps, HAND_OVER):
        return None
    reasons = _NOT_CHECKED if is_unchecked else _NO_SAFE_ANSWER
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


def _call(call_id: str, tool: str, **args: str) -> ModelResponseStep:
    return ModelResponseStep(text="", tool_calls=(ToolRequest(id=call_id, name=tool, args=args),))
