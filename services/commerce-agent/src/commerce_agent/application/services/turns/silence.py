"""The agent's choice to send nothing: code vetoes it, and the checking model confirms it."""

from typing import Final

from commerce_agent.application.agent_tools.confirmation import has_lapsed
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    Consent,
    ToolOutcome,
    as_result,
    error_result,
)
from commerce_agent.application.ports.turns.shop_agent import CustomerMessageStep, Silence
from commerce_agent.application.ports.turns.tool_names import STAY_SILENT
from commerce_agent.application.services.turns.refused_orders import has_refused_order
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.domain.services.text.message_text import EDIT

_READABLE_TYPES: Final = ("text", EDIT, "sticker")
_UNNOTICED_TOOLS: Final = frozenset(
    {STAY_SILENT, "label_conversation", "get_available_labels", "remove_label"}
)
"""After any other tool, the customer may be owed a block or word of what was done."""


async def stay_silent(context: AgentContext) -> ToolOutcome:
    """Allow the turn to end without a reply, or tell the model why it must answer."""
    objection = _veto(context)
    if objection is None and await context.ask_silence() is not Consent.YES:
        objection = "They may expect an answer."
    if objection is not None:
        note = f"{objection} Write a short reply, and do not call this again."
        return ToolOutcome(result=error_result("reply_needed", note))
    return ToolOutcome(result=as_result({"silent": True}))


def allowed_silence(now: Situation) -> Silence | None:
    """Return the outcome if silence was allowed, and the customer has not written since."""
    if now.last is None or now.last.customer_messages or now.last.discarded:
        return None
    for done in now.last.done.values():
        if done.action == STAY_SILENT and not done.error and not has_refused_order(now):
            return Silence(reason=str(done.request.args["reason"]))
    return None


def _veto(context: AgentContext) -> str | None:
    asked = context.asked
    if context.open_question or (asked and not has_lapsed(asked, context.now)):
        return "A question to the customer is open."
    if not all(map(is_plain, context.customer_messages)):
        return "They sent more than words, such as a file that may be a receipt."
    if context.requested_tools - _UNNOTICED_TOOLS:
        return "They must hear what your other calls did."
    return None


def is_plain(message: CustomerMessageStep) -> bool:
    """Check that a message has nothing but the text that the checking model gets."""
    return message.content_type in _READABLE_TYPES and not (message.picture or message.choice_id)
