"""The step that turns a catalogue cart into the basket before any model sees it."""

from collections.abc import Sequence

from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
)


def cart_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the step if the customer's latest cart has not been taken yet."""
    carts = [each for each in steps if isinstance(each, CustomerMessageStep) and each.cart]
    if not carts:
        return None
    request = ToolRequest(id=f"cart{len(carts)}", name="create_order", args={"source": "cart"})
    if any(isinstance(each, ModelResponseStep) and request in each.tool_calls for each in steps):
        return None
    return ModelResponseStep(text="", tool_calls=(request,))
