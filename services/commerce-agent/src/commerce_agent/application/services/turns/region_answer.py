"""The call with which code takes a tap, a number or a yes as the answer to a region question."""

from collections.abc import Sequence
from typing import Any, Final

from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    ModelResponseStep,
    ToolRequest,
)
from commerce_agent.application.ports.turns.tool_names import (
    CHANGE_ORDER,
    QUOTE_SHIPPING,
    QUOTE_TOTAL,
)
from commerce_agent.domain.services.delivery.regions import find_region
from commerce_agent.domain.services.intents.order_confirmation import is_plain_yes
from commerce_agent.domain.services.text.message_text import without_quote
from commerce_agent.domain.value_objects.questions import OpenQuestion, RegionQuestion

CALL_ID: Final = "region"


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
    tool = QUOTE_TOTAL
    if question.is_estimate:
        args = {"place": region.label, "product": question.product, "quantity": question.quantity}
        tool = QUOTE_SHIPPING
    elif question.order:
        args["order"] = question.order
        tool = CHANGE_ORDER
    return ModelResponseStep(text="", tool_calls=(ToolRequest(id=CALL_ID, name=tool, args=args),))


def _chosen_code(question: RegionQuestion, message: CustomerMessageStep) -> str:
    """Return the code that a message chooses, or an empty one."""
    text = without_quote(message.text).strip(" .")
    for number, code in enumerate(question.codes, start=1):
        if message.choice_id == question.choice_id(code) or text == str(number):
            return code
    is_yes = len(question.codes) == 1 and message.choice_id is None and is_plain_yes(text, "")
    return question.codes[0] if is_yes else ""
