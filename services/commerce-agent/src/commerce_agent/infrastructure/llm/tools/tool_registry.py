"""The agent's tools, and the conversation states in which each may run."""

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import Any, cast

from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.ports.turns.tool_names import CONFIRM
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments, bound_tool
from commerce_agent.infrastructure.llm.tools.catalogue_tools import catalogue_tools
from commerce_agent.infrastructure.llm.tools.customer_tools import customer_tools
from commerce_agent.infrastructure.llm.tools.decoding import decode_arguments
from commerce_agent.infrastructure.llm.tools.delivery_tools import delivery_tools
from commerce_agent.infrastructure.llm.tools.hand_over_tools import hand_over_tools
from commerce_agent.infrastructure.llm.tools.knowledge_tools import knowledge_tools
from commerce_agent.infrastructure.llm.tools.label_tools import label_tools
from commerce_agent.infrastructure.llm.tools.order_request_tools import order_request_tools
from commerce_agent.infrastructure.llm.tools.order_tools import order_tools

_ANY_STATE = (
    *("search_products", "get_product_details", "send_product_image", "send_price_list"),
    *("notify_when_back", "search_knowledge", "quote_shipping", "update_basket", "change_order"),
    *("cancel_order", "request_return", "get_order_status", "get_customer_orders"),
    *("initiate_payment", "check_payment_status", "get_customer_profile"),
    *("update_customer_profile", "stop_messages", "ask_staff", "propose_deal", "create_ticket"),
    *("get_ticket_status", "hand_over_to_human", "stay_silent"),
    *("label_conversation", "get_available_labels", "remove_label"),
)

TOOLS_BY_STATE: Mapping[ConversationState, tuple[str, ...]] = MappingProxyType(
    dict.fromkeys(ConversationState, _ANY_STATE)
    | {ConversationState.CHECKOUT: (*_ANY_STATE, CONFIRM)}
)
"""The tools that may run in each state. No state changes the offer, so it stays cached."""

_NO_RECAP = "No recap awaits a yes. Call update_basket and wait for the answer."


def get_tools_for_conversation_state(
    state: ConversationState, tools: Mapping[str, BaseTool], *, ordered: bool = False
) -> list[BaseTool]:
    """Select the tools allowed in ``state``. No built-in one depends on ``ordered``."""
    return [tools[name] for name in TOOLS_BY_STATE[state]]


class ToolRegistry:
    """All tools and their JSON schemas, built once per process."""

    def __init__(self, executors: Mapping[str, ToolExecutor]) -> None:
        self.executors = executors
        made = (
            *catalogue_tools(executors),
            *knowledge_tools(executors),
            *order_tools(executors),
            *order_request_tools(executors),
            *delivery_tools(executors),
            *label_tools(executors),
            *customer_tools(executors),
            *hand_over_tools(executors),
        )
        self._tools = {tool.name: tool for tool in made}
        self._offered = {
            (state, ordered): {
                tool.name: self._tools.get(tool.name) or _bind_executor(tool, executors)
                for tool in get_tools_for_conversation_state(state, self._tools, ordered=ordered)
            }
            for state in ConversationState
            for ordered in (False, True)
        }
        every = {name: tool for tools in self._offered.values() for name, tool in tools.items()}
        self.all_schemas = compact_schemas(every.values())
        """The schemas of all tools, before they are reduced to what a shop can use."""
        functions = (schema["function"] for schema in self.all_schemas)
        self._parameters = {function["name"]: function["parameters"] for function in functions}

    def decode(self, name: str, args: Mapping[str, Any]) -> Mapping[str, Any]:
        """Decode the harmless spellings in a call's arguments."""
        built_in = self._tools.get(name)
        clearable = arguments_of(built_in).clearable if built_in else None
        return decode_arguments(args, self._parameters.get(name, {}), clearable)

    def find(self, name: str, state: ConversationState, ordered: bool = False) -> BaseTool | None:
        """Return the named tool if it may run in this state."""
        return self._offered[state, ordered].get(name)

    def schemas(self, state: ConversationState, ordered: bool = False) -> list[dict[str, Any]]:
        """Build the schemas of the tools that may run in this state."""
        return compact_schemas(self._offered[state, ordered].values())

    def explain_missing(self, name: str, state: ConversationState, ordered: bool = False) -> str:
        """Tell the model why `find` has no such tool, and what to do instead."""
        if name not in self:
            return "There is no such tool. Call only those that you were given."
        return f"{name} cannot run now. {_NO_RECAP if name == CONFIRM else 'Answer without it.'}"

    def __contains__(self, name: str) -> bool:
        return name in self._parameters

    def names(self, state: ConversationState, ordered: bool = False) -> tuple[str, ...]:
        return tuple(self._offered[state, ordered])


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
