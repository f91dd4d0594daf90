"""The results of a request to staff. A block acknowledges it, so that no model has to word it."""

from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.order_results import (
    order_fact,
)
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, Block, TurnFacts

_WAITING_NOTE: Final = (
    "Only requested: staff have yet to decide, and the block says so. Promise no approval, change,"
    " cancellation, stock or refund."
)


def withdrawn(name: str, text: str) -> ToolOutcome:
    block = Block(name=name, text=text)
    return ToolOutcome(result=as_result({"withdrawn": True, "block": block.mark}), blocks=(block,))


def acknowledged(
    context: AgentContext, order: Order, name: str, text: str, **data: object
) -> ToolOutcome:
    block = Block(name=name, text=text)
    result = {**data, "order": order.number, "note": _WAITING_NOTE, "block": block.mark}
    return ToolOutcome(
        result=as_result(result),
        kind=CallOutcome.ASKED_STAFF,
        details={"order": order.number, **data},
        facts=(STAFF_NOTIFIED,),
        known=TurnFacts(orders=(order_fact(order),)),
        handles=context.handles.take_new(),
        blocks=(block,),
    )
