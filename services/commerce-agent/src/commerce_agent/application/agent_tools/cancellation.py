"""Decides whether the customer wants an order or the basket cancelled."""

from collections.abc import Sequence

from commerce_agent.application.agent_tools.confirmation import last_reply, unquoted_customer_text
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    Consent,
    ToolOutcome,
    error_result,
)
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.turns.shop_agent import Block, CustomerMessageStep
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.consent import cancel_buttons, cancel_question
from commerce_agent.domain.services.customer_texts.orders import basket_text, order_text
from commerce_agent.domain.services.intents.cancellation import (
    is_plain_request,
    is_plain_yes_to_cancelling,
)
from commerce_agent.domain.value_objects.questions import CancelQuestion, OpenQuestion
from shared.kernel.errors import Conflict


class CancellationNotRequested(Conflict):
    code = "not_called_off"
    message = (
        "Not cancelled: the customer does not want this whole order cancelled. To drop only a "
        "change to it, leave out `order`. Answer what they said."
    )


def confirmed_cancellation(
    question: OpenQuestion | None, messages: Sequence[CustomerMessageStep]
) -> CancelQuestion | None:
    """Return code's question whether to cancel, if the messages are a plain yes to it."""
    if not isinstance(question, CancelQuestion) or not all(map(_is_typed_or_tapped, messages)):
        return None
    return question if is_plain_yes_to_cancelling(unquoted_customer_text(messages)) else None


async def cancellation_consent(context: AgentContext, order: Order, *, is_only: bool) -> Consent:
    """Decide whether the customer wants this whole order cancelled. Calls the checking model.

    ``is_only`` means that the customer has nothing else that could be cancelled.
    """
    if order.is_open and order.replaces:
        return Consent.YES  # only a change is dropped, and its original stands
    question = CancelQuestion(order_id=order.id)
    if confirmed_cancellation(context.open_question, context.customer_messages) == question:
        return Consent.YES
    describe = basket_text if order.is_open else order_text
    words = "\n".join(message.text for message in context.customer_messages)
    verdict = await context.ask_cancellation(
        describe(order, context.language), last_reply(context.history), words
    )
    if verdict is not Consent.UNSURE:
        return verdict
    quotes = any(message.reply_to for message in context.customer_messages)
    is_plain = not quotes and is_plain_request(
        context.customer_text, must_name_order=not order.is_open
    )
    return Consent.YES if is_only and is_plain else Consent.UNSURE


def ask_whether_to_cancel(context: AgentContext, order: Order) -> ToolOutcome:
    """Build the result that asks the customer, whose words did not settle it."""
    block = Block(
        name=order.number or BASKET_BLOCK,
        text=cancel_question(order, context.language),
        question=CancelQuestion(order_id=order.id),
        choices=cancel_buttons(order, context.language),
    )
    note = "Not cancelled yet: the block asks whether to cancel. End your reply with it."
    result = error_result(CancellationNotRequested.code, note, block=block.mark)
    return ToolOutcome(result=result, blocks=(block,))


def _is_typed_or_tapped(message: CustomerMessageStep) -> bool:
    return message.content_type == "text" or message.choice_id is not None
