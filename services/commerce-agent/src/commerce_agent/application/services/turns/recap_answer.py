"""The rules for a message that answers a recap and also changes the basket."""

from commerce_agent.application.agent_tools import confirmation
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.turns.shop_agent import (
    ModelResponseStep,
    Question,
    ToolRequest,
)
from commerce_agent.application.ports.turns.tool_names import (
    CANCEL,
    CHANGE_BASKET,
    CHANGE_ORDER,
    CONFIRM,
    QUOTE_TOTAL,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns import refused_orders
from commerce_agent.application.services.turns.code_steps import (
    CONFIRM_CHANGED,
    SHOW_RECAP,
    customer_text,
)
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.domain.services.intents.consent import opens_with_yes
from commerce_agent.domain.services.text.blocks import strip_placeholders


def confirm_changed_step(now: Situation) -> ModelResponseStep | None:
    """Return the call that tries the customer's words as a yes to the recap that was just made.

    "Ya, bayar di toko" thus places the order, although the model has only set the way to pay.
    """
    asked = now.turn.asked
    last = now.last
    if asked is None or last is None or not _ends_with_recap(last) or _has_refusal(now):
        return None
    recap = confirmation.unsent_recap(now.blocks)
    if recap is None or not confirmation.covers(asked, recap):
        return None

    assert isinstance(recap.question, Question)
    content = recap.question.content
    method = content.payment_method if content else asked.payment_method
    is_plain = confirmation.is_yes_with_details(asked, customer_text(now.steps), method)
    if not (is_plain or now.has_checking_model):
        return None
    return ModelResponseStep(text="", tool_calls=(CONFIRM_CHANGED,))


def needs_no_words(now: Situation) -> bool:
    """Check that the model gave a recap no words, and code has since asked or placed the order."""
    exchanges = view.exchanges(now.steps)
    calls = [exchange.spoken.tool_calls for exchange in exchanges]
    if (CONFIRM_CHANGED,) not in calls:
        return False
    position = calls.index((CONFIRM_CHANGED,))
    reply = view.prepared_reply(exchanges[position - 1])
    return (
        bool(reply)
        and not strip_placeholders(reply)
        and view.are_told_by_blocks(exchanges[position:])
    )


def has_agreed_in_vain(now: Situation) -> bool:
    """Check that the customer agreed to order in this turn, and that no order was placed.

    It only makes staff look at a chat that goes quiet, so the model's word is enough.
    """
    results = list(view.tool_result_steps(now.steps))
    if view.has_placed_order(now.steps) or any(result.action == CANCEL for result in results):
        return False
    if confirmation.agreed_recap(now.turn, now.messages) or refused_orders.needs_staff(now):
        return True
    if not any(block.name == BASKET_BLOCK for block in now.owed_blocks):
        return False
    has_added_recap = any(result.request == SHOW_RECAP for result in results)
    if has_added_recap:
        return not refused_orders.has_declined(now)
    if (now.turn.asked or now.turn.last_recap) and opens_with_yes(customer_text(now.steps)):
        return True
    return any(_implies_yes(result.request) for result in results)


def _implies_yes(request: ToolRequest) -> bool:
    if request.name == CONFIRM:
        return request != CONFIRM_CHANGED
    return request.action == CHANGE_ORDER or request.args.get("agreed") is True


def _ends_with_recap(exchange: view.Exchange) -> bool:
    calls = exchange.spoken.tool_calls
    is_current = not (exchange.customer_messages or exchange.discarded or exchange.checked)
    if not (is_current and calls) or SHOW_RECAP in calls:
        return False
    return calls[-1].action in (CHANGE_BASKET, QUOTE_TOTAL)


def _has_refusal(now: Situation) -> bool:
    """Check for a failed tool call in this turn. Of confirmations, only `CONFIRM_CHANGED`."""
    refused = (result.request for result in view.tool_result_steps(now.steps) if result.error)
    return any(request.name != CONFIRM or request == CONFIRM_CHANGED for request in refused)
