"""The agent's tools, and the conversation states in which each may run."""

from collections.abc import Iterable, Mapping
from inspect import cleandoc
from types import MappingProxyType
from typing import Any, cast

from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.ports.turns.tool_names import CONFIRM
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.infrastructure.llm.tools import (
    catalogue_tools,
    customer_tools,
    delivery_tools,
    hand_over_tools,
    knowledge_tools,
    label_tools,
    order_request_tools,
    order_tools,
)
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments, bound_tool
from commerce_agent.infrastructure.llm.tools.decoding import decode_arguments

_BUILT_IN: Mapping[str, type[ToolArguments]] = {
    "search_products": catalogue_tools.SearchProducts,
    "get_product_details": catalogue_tools.OneProduct,
    "send_product_image": catalogue_tools.SendProductImage,
    "send_price_list": catalogue_tools.SendPriceList,
    "notify_when_back": catalogue_tools.NotifyWhenBack,
    "search_knowledge": knowledge_tools.SearchKnowledge,
    "quote_shipping": delivery_tools.QuoteShipping,
    "update_basket": order_tools.UpdateBasket,
    "change_order": order_tools.ChangeOrder,
    "cancel_order": order_tools.CancelOrder,
    "request_return": order_request_tools.RequestReturn,
    "get_order_status": order_tools.OneOrder,
    "get_customer_orders": order_tools.GetCustomerOrders,
    "initiate_payment": order_tools.InitiatePayment,
    "check_payment_status": order_tools.CheckPaymentStatus,
    "get_customer_profile": customer_tools.GetCustomerProfile,
    "update_customer_profile": customer_tools.UpdateCustomerProfile,
    "stop_messages": customer_tools.StopMessages,
    "ask_staff": knowledge_tools.AskStaff,
    "propose_deal": knowledge_tools.ProposeDeal,
    "create_ticket": knowledge_tools.CreateTicket,
    "get_ticket_status": knowledge_tools.GetTicketStatus,
    "hand_over_to_human": hand_over_tools.HandOverToHuman,
    "stay_silent": hand_over_tools.StaySilent,
    "label_conversation": label_tools.LabelConversation,
    "get_available_labels": label_tools.GetAvailableLabels,
    "remove_label": label_tools.RemoveLabel,
    CONFIRM: order_tools.ConfirmOrder,
}
"""Each tool's arguments, in the order of the offer. Their docstring describes it to the model."""
_ANY_STATE = tuple(name for name in _BUILT_IN if name != CONFIRM)

TOOLS_BY_STATE: Mapping[ConversationState, tuple[str, ...]] = MappingProxyType(
    dict.fromkeys(ConversationState, _ANY_STATE)
    | {ConversationState.CHECKOUT: (*_ANY_STATE, CONFIRM)}
)
"""The tools that may run in each state. No state changes the offer, so it stays cached."""

_NO_RECAP = "No recap awaits a yes. Call update_basket and wait for the answer."


def get_tools_for_conversation_state(
    state: ConversationState, tools: Mapping[str, BaseTool]
) -> list[BaseTool]:
    """Select the tools allowed in ``state``."""
    return [tools[name] for name in TOOLS_BY_STATE[state]]


class ToolRegistry:
    """All tools and their JSON schemas, built once per process."""

    def __init__(self, executors: Mapping[str, ToolExecutor]) -> None:
        self.executors = executors
        built_in = {
            name: bound_tool(executors, name, arguments, cleandoc(arguments.__doc__ or ""))
            for name, arguments in _BUILT_IN.items()
        }
        self._offered = {
            state: {
                tool.name: built_in.get(tool.name) or _bind_executor(tool, executors)
                for tool in get_tools_for_conversation_state(state, built_in)
            }
            for state in ConversationState
        }
        every = {name: tool for tools in self._offered.values() for name, tool in tools.items()}
        self.all_schemas = compact_schemas(every.values())
        """The schemas of all tools, before they are reduced to what a shop can use."""
        functions = (schema["function"] for schema in self.all_schemas)
        self._parameters = {function["name"]: function["parameters"] for function in functions}

    def decode(self, name: str, args: Mapping[str, Any]) -> Mapping[str, Any]:
        """Decode the harmless spellings in a call's arguments."""
        clearable = _BUILT_IN[name].clearable if name in _BUILT_IN else None
        return decode_arguments(args, self._parameters.get(name, {}), clearable)

    def find(self, name: str, state: ConversationState) -> BaseTool | None:
        """Return the named tool if it may run in this state."""
        return self._offered[state].get(name)

    def explain_missing(self, name: str) -> str:
        """Tell the model why `find` has no such tool, and what to do instead."""
        if name not in self:
            return "There is no such tool. Call only those that you were given."
        return f"{name} cannot run now. {_NO_RECAP if name == CONFIRM else 'Answer without it.'}"

    def __contains__(self, name: str) -> bool:
        return name in self._parameters


def arguments_of(tool: BaseTool) -> type[ToolArguments]:
    """Return the model that validates a registered tool's arguments."""
    return cast("type[ToolArguments]", tool.args_schema)


def _bind_executor(tool: BaseTool, executors: Mapping[str, ToolExecutor]) -> BaseTool:
    """Bind a stand-alone ``@tool`` to the executor of the same name, with strict arguments."""
    schema: Any = tool.get_input_schema()
    if not issubclass(schema, ToolArguments):
        schema = type(tool.name, (schema, ToolArguments), {})
    return bound_tool(executors, tool.name, schema, tool.description)


_VALIDATION_KEYWORDS = frozenset(
    {"title", "default", "pattern", "minimum", "maximum", "additionalProperties"}
    | {"minLength", "maxLength", "minItems", "maxItems", "exclusiveMinimum"}
)


def compact_schemas(tools: Iterable[BaseTool]) -> list[dict[str, Any]]:
    """Build compact tool schemas, without the constraints that are validated on each call."""
    schemas = [convert_to_openai_tool(tool) for tool in tools]
    for function in (each["function"] for each in schemas):
        function["description"] = " ".join(function["description"].split())
        function["parameters"] = _compact(function["parameters"])
    return schemas


def _compact(schema: dict[str, Any]) -> dict[str, Any]:
    """Remove validation-only keywords, and the null type of optional arguments."""
    either = [each for each in schema.get("anyOf", ()) if each != {"type": "null"}]
    if len(either) == 1:
        schema = either[0] | {key: value for key, value in schema.items() if key != "anyOf"}
    trimmed = {key: value for key, value in schema.items() if key not in _VALIDATION_KEYWORDS}
    if "properties" in trimmed:
        trimmed["properties"] = {
            name: _compact(each) for name, each in trimmed["properties"].items()
        }
    return trimmed | ({"items": _compact(trimmed["items"])} if "items" in trimmed else {})
