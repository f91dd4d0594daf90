"""The rules for a turn in which a confirmation, or a claim of an order, was refused.

The customer may believe that she has ordered, so the model's words alone do not end such a turn.
"""

from typing import Final

from commerce_agent.application.agent_tools.confirmation import (
    DECLINED,
    STILL_UNCLEAR,
    NotAgreed,
    last_reply,
)
from commerce_agent.application.agent_tools.knowledge import NEEDS_PERSON
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.turns.shop_agent import (
    DraftRejectedStep,
    ModelResponseStep,
    OrderHandle,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.tool_names import CANCEL, CONFIRM
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns.code_steps import (
    CONFIRM_CHANGED,
    CONFIRM_STEP,
    SHOW_RECAP,
    customer_text,
)
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.domain.services.intents.consent import opens_with_yes
from commerce_agent.domain.services.reply_check.evidence import Topic
from commerce_agent.domain.services.reply_check.visible_text import visible_text

_WITHOUT_RECAP: Final = (NotAgreed.code, "wrong_state", "bad_arguments")
"""The errors of a confirmation that a recap can mend. Goods that ran out, say, need staff."""


def recap_step(now: Situation) -> ModelResponseStep | None:
    """Return the call that adds the basket's recap, or its open question, to the waiting draft."""
    if not has_refused_order(now) or _ends_in_question(now) or not has_basket(now):
        return None
    if not all(map(_lacks_only_recap, _refused_confirmations(now))):
        return None
    if any(done.request == SHOW_RECAP for done in view.tool_result_steps(now.steps)):
        return None
    return ModelResponseStep(text="", tool_calls=(SHOW_RECAP,))


def needs_staff(now: Situation) -> bool:
    """Check that a turn with a refused order ends without a question of code's."""
    return has_refused_order(now) and not _ends_in_question(now) and not has_declined(now)


def has_refused_order(now: Situation) -> bool:
    """Check for a refused confirmation or claim of an order, in a turn that placed nothing."""
    causes = {
        cause
        for step in now.steps
        if isinstance(step, DraftRejectedStep)
        for cause, _ in step.claims
    }
    confirmations = _refused_confirmations(now)
    if not (causes or confirmations) or view.has_placed_order(now.steps):
        return False
    if any(done.action == CANCEL for done in view.tool_result_steps(now.steps)):
        return False
    if not has_basket(now) and _is_about_placed_order(now):
        return False
    if confirmations:
        return True
    # With an order, a refused state such as "paid" may be about that one.
    if Topic.ORDER in causes and not now.turn.background.order_ids:
        return True
    # The checking model does not say what a claim is about. Without a yes, the reading decides.
    text = visible_text(customer_text(now.steps))
    is_yes = opens_with_yes(text) and "?" not in text
    return is_yes and not causes.isdisjoint((Topic.ORDER, Topic.UNSOURCED))


def has_declined(now: Situation) -> bool:
    """Check that a checking model which passed its test has read the message as no yes."""
    return any(map(_is_declined, view.tool_result_steps(now.steps)))


def has_basket(now: Situation) -> bool:
    return now.turn.background.may_have_basket or any(
        block.name == BASKET_BLOCK for block in now.blocks
    )


def _refused_confirmations(now: Situation) -> list[ToolResultStep]:
    """List the failed confirmations, without those in which code only tried words as a yes."""
    return [
        done
        for done in view.tool_result_steps(now.steps)
        if done.action == CONFIRM and done.error and done.request != CONFIRM_CHANGED
        if not (done.request in CONFIRM_STEP.tool_calls and _is_declined(done))
    ]


def _lacks_only_recap(done: ToolResultStep) -> bool:
    return done.error in _WITHOUT_RECAP and done.details.get("reason") != STILL_UNCLEAR


def _is_declined(done: ToolResultStep) -> bool:
    return done.action == CONFIRM and done.details.get("reason") == DECLINED


def _ends_in_question(now: Situation) -> bool:
    """Check that the reply asks the customer for code, or says that staff are asked."""
    return any(block.question or block.name == NEEDS_PERSON for block in now.owed_blocks)


def _is_about_placed_order(now: Situation) -> bool:
    """Check whether the shop's last reply, or a block of this turn, names one of her orders."""
    shown = (handle for done in view.tool_result_steps(now.steps) for handle in done.handles)
    numbers = [each.code for each in (*now.turn.handles, *shown) if isinstance(each, OrderHandle)]
    told = "\n".join((last_reply(now.turn.history), *(block.name for block in now.blocks)))
    return any(number in told for number in numbers)
