"""The turn's policy: when to confirm, ask, escalate or fall back, in one ordered table.

The first rule that applies decides what a turn does next. Rules read only the `Situation`, so a
resumed turn goes on as the interrupted one would have.
"""

from collections.abc import Callable
from dataclasses import replace
from enum import Enum, auto
from typing import Final, TypeAlias

from commerce_agent.application.agent_tools.cancellation import confirmed_cancellation
from commerce_agent.application.agent_tools.confirmation import (
    is_plain_answer,
    seems_to_confirm,
    unconfirming_tap,
)
from commerce_agent.application.agent_tools.knowledge import NEEDS_PERSON, SOURCE_BLOCK
from commerce_agent.application.ports.turns.shop_agent import (
    AgentOutcome,
    Draft,
    HandedOver,
    ModelResponseStep,
)
from commerce_agent.application.ports.turns.tool_names import CANCEL, CONFIRM, HAND_OVER
from commerce_agent.application.services.turns import (
    code_steps,
    recap_answer,
    refused_orders,
    restore_review,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns.silence import allowed_silence
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.domain.services.customer_texts.orders import reply_to_tap
from commerce_agent.domain.services.customer_texts.system import please_type_line
from commerce_agent.domain.services.reply_check.fallback_replies import FallbackReason

MAX_MODEL_CALLS: Final = 8
MAX_TOOL_CALLS: Final = 30
_MAX_REFUSALS: Final = 2


class Work(Enum):
    """The work that the agent's runner does itself."""

    RUN_TOOL = auto()
    CHECK_DRAFT = auto()
    CALL_MODEL = auto()


Action: TypeAlias = Work | ModelResponseStep | AgentOutcome
"""A `ModelResponseStep` is a tool call that code makes. An outcome ends the turn."""


def next_action(situation: Situation) -> Action:
    """Return the action of the first rule that applies."""
    actions = (rule(situation) for rule in POLICY)
    return next((action for action in actions if action is not None), Work.CALL_MODEL)


def _end_after_hand_over(now: Situation) -> Action | None:
    return HandedOver() if now.last and view.has_handed_over(now.last) else None


def _hand_over_on_request(now: Situation) -> Action | None:
    return code_steps.staff_step(now.turn, now.steps) if now.has_new_message else None


def _run_pending_call(now: Situation) -> Action | None:
    return Work.RUN_TOOL if now.last and now.last.pending() else None


def _search_for_safety_question(now: Situation) -> Action | None:
    return code_steps.safety_step(now.turn, now.steps) if now.has_new_message else None


def _take_cart(now: Situation) -> Action | None:
    return code_steps.cart_step(now.steps)


def _take_receipt(now: Situation) -> Action | None:
    """Answer a receipt, unless a yes came with it: the confirmation then tells of it."""
    is_refused = any(done.error for done in view.tool_result_steps(now.steps))
    if is_plain_answer(now.turn, now.messages) and not is_refused:
        return None
    return code_steps.proof_step(now.steps)


def _check_waiting_draft(now: Situation) -> Action | None:
    return _check_draft(now) if now.last and now.last.is_waiting_draft else None


def _place_order_on_yes(now: Situation) -> Action | None:
    is_yes = is_plain_answer(now.turn, now.messages) or seems_to_confirm(
        now.turn.asked, now.messages
    )
    return code_steps.CONFIRM_STEP if is_yes and not now.has_called(CONFIRM) else None


def _cancel_on_yes(now: Situation) -> Action | None:
    is_agreed = confirmed_cancellation(now.turn.open_question, now.messages)
    return code_steps.CANCEL_STEP if is_agreed and not now.has_called(CANCEL) else None


def _take_chosen_region(now: Situation) -> Action | None:
    """Take a tap, a number or a yes for a region, and reply with the blocks that follow."""
    if now.last is None:
        return code_steps.region_step(now.turn.open_question, now.messages)
    result = now.last.done.get(code_steps.REGION_CALL)
    is_answered = (
        result and result.blocks and not (now.last.customer_messages or now.last.discarded)
    )
    return now.draft("") if is_answered else None


def _say_how_to_pay(now: Situation) -> Action | None:
    return code_steps.payment_step(now.last)


def _check_reply_of_call(now: Situation) -> Action | None:
    return _check_draft(now) if now.unchecked_draft else None


def _check_draft(now: Situation) -> Action:
    """Check the model's words. After a refused order, code first adds the recap to them."""
    return refused_orders.recap_step(now) or Work.CHECK_DRAFT


def _ask_staff_after_refusals(now: Situation) -> Action | None:
    """Give staff the question when the model may write no further draft."""
    if now.refusal is None or now.refusal.is_unchecked:
        return None
    may_repair = view.repairs_since_last_message(now.steps) < _MAX_REFUSALS
    if may_repair and view.model_calls(now.steps) < MAX_MODEL_CALLS:
        return None
    if _has_asked_staff(now):
        return _without_draft(now)
    if now.owed_blocks or now.reply_from_facts or code_steps.has_topic(now.steps):
        return code_steps.ask_staff_step(now.steps)
    return _give_up(now, FallbackReason.INVALID_DRAFT)


def _do_without_verdict(now: Situation) -> Action | None:
    """Send what code has written if a draft could not be checked. A repair could not be either."""
    if now.refusal is None or not now.refusal.is_unchecked:
        return None
    source = next((block.text for block in now.blocks if block.name == SOURCE_BLOCK), None)
    lacks_source = not source and code_steps.asks_about_safety(now.turn, now.steps)
    if lacks_source and not _has_asked_staff(now):
        return code_steps.ask_staff_step(now.steps)
    if source or now.owed_blocks:
        return now.fallback(FallbackReason.UNCHECKED, source)
    return _give_up(now, FallbackReason.UNCHECKED)


def _say_that_staff_are_asked(now: Situation) -> Action | None:
    if now.last is None or now.last.customer_messages or now.last.discarded:
        return None
    if code_steps.UNANSWERED not in now.last.done:
        return None
    return _without_draft(now)


def _ask_to_type_voice_note(now: Situation) -> Action | None:
    if now.last is None and now.messages and all(each.is_untranscribed for each in now.messages):
        return Draft(text=please_type_line(now.language))
    return None


def _leave_safety_question_to_staff(now: Situation) -> Action | None:
    """Keep the model from answering a safety question that has no source and no checking model."""
    if now.has_checking_model or not _has_asked_staff(now):
        return None
    if not code_steps.asks_about_safety(now.turn, now.steps):
        return None
    return replace(now.fallback(FallbackReason.UNCHECKED), fault=None)


def _send_blocks_alone(now: Situation) -> Action | None:
    if now.last is None or not now.owed_blocks:
        return None
    if now.turn.background.more_follows and now.has_called(CONFIRM):
        return None  # the model starts the further order
    has_returns = now.turn.background.has_returns
    is_answered = code_steps.is_answered_by_block(now.steps, has_returns=has_returns)
    return now.draft("") if is_answered or recap_answer.needs_no_words(now) else None


def _answer_tap(now: Situation) -> Action | None:
    """Answer a tap on Change or on an outdated Confirm button."""
    asked = now.turn.asked
    tapped = unconfirming_tap(asked, now.messages) if now.last is None else None
    if tapped is None:
        return None
    return Draft(text=reply_to_tap(tapped, asked.question if asked else None, now.language))


def _search_for_named_goods(now: Situation) -> Action | None:
    """Save the model call that would only ask for this search."""
    return code_steps.search_step(now.named_goods) if now.named_goods and not now.last else None


def _stop_at_size_limit(now: Situation) -> Action | None:
    return _notify_staff_of_limit(now) if now.is_too_long else None


def _stop_at_call_limit(now: Situation) -> Action | None:
    has_model_calls = view.model_calls(now.steps) < MAX_MODEL_CALLS
    has_tool_calls = view.tool_calls(now.steps) <= MAX_TOOL_CALLS
    return None if has_model_calls and has_tool_calls else _notify_staff_of_limit(now)


def _notify_staff_of_limit(now: Situation) -> Action:
    """Give staff the customer's words, and send what is ready. Hand over if that cannot be done."""
    question = code_steps.ask_staff_step(now.steps, "limit")
    if question not in now.steps and (now.owed_blocks or code_steps.has_topic(now.steps)):
        return question
    if _has_asked_staff(now):
        return now.fallback(FallbackReason.CAPS)
    return _give_up(now, FallbackReason.CAPS)


def _has_asked_staff(now: Situation) -> bool:
    return any(block.name == NEEDS_PERSON for block in now.blocks)


def _without_draft(now: Situation) -> Draft:
    """Say that staff are asked, with the answer from the facts unless something else answers."""
    has_other_blocks = any(block.name != NEEDS_PERSON for block in now.owed_blocks)
    is_withheld = has_other_blocks or code_steps.asks_about_safety(now.turn, now.steps)
    answer = None if is_withheld else now.reply_from_facts
    return now.fallback(FallbackReason.INVALID_DRAFT, answer)


def _give_up(now: Situation, fault: FallbackReason) -> Action:
    """Hand the chat over, or apologise if that has just failed."""
    if now.has_called(HAND_OVER):
        return now.fallback(fault)
    return code_steps.no_answer_step(now.turn, now.steps, fault)


POLICY: Final[tuple[Callable[[Situation], Action | None], ...]] = (
    _end_after_hand_over,
    _hand_over_on_request,
    restore_review.missing_order_step,
    _run_pending_call,
    _stop_at_size_limit,
    # what a message needs before anything is written
    _search_for_safety_question,
    _take_cart,
    _take_receipt,
    _check_waiting_draft,
    # answers to code's own questions
    _take_chosen_region,
    _cancel_on_yes,
    _place_order_on_yes,
    recap_answer.confirm_changed_step,
    _say_how_to_pay,
    _check_reply_of_call,
    # drafts that cannot be sent
    _ask_staff_after_refusals,
    _do_without_verdict,
    _say_that_staff_are_asked,
    # replies that need no model
    allowed_silence,
    _ask_to_type_voice_note,
    _leave_safety_question_to_staff,
    _send_blocks_alone,
    _answer_tap,
    _stop_at_call_limit,
    _search_for_named_goods,
)
"""If no rule applies, the model is called."""
