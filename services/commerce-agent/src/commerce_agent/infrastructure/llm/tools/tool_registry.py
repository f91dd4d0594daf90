"""Which tools the agent is offered: one table, conversation state → tool names."""

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import Any

from langchain_core.tools import BaseTool
from langchain_core.utils.function_calling import convert_to_openai_tool

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.infrastructure.llm.tools.catalogue_tools import catalogue_tools
from commerce_agent.infrastructure.llm.tools.customer_tools import customer_tools
from commerce_agent.infrastructure.llm.tools.hand_over_tools import hand_over_tools
from commerce_agent.infrastructure.llm.tools.label_tools import label_tools
from commerce_agent.infrastructure.llm.tools.order_tools import order_tools
from commerce_agent.infrastructure.llm.tools.payment_tools import payment_tools

_CATALOGUE = ("search_products", "get_product_details", "check_stock", "send_product_image")
_BASKET = ("add_to_order", "update_order_item", "remove_from_order", "quote_total")
_ORDERS = ("get_order_status", "get_customer_orders")
_PAYMENT = ("initiate_payment", "check_payment_status")
_CUSTOMER = ("get_customer_profile", "update_customer_profile")
_TICKETS = ("create_ticket", "get_ticket_status")
_LABELS = ("label_conversation", "get_available_labels", "remove_label")
_STAFF = (*_TICKETS, *_LABELS, "hand_over_to_human")
"""Offered in every state: a complaint can come at any time."""

TOOLS_BY_STATE: Mapping[ConversationState, tuple[str, ...]] = MappingProxyType(
    {
        ConversationState.GREETING: (
            "search_products",
            *_ORDERS,
            *_CUSTOMER,
            *_STAFF,
        ),
        ConversationState.BROWSING: (
            *_CATALOGUE,
            "add_to_order",
            *_ORDERS,
            *_CUSTOMER,
            *_STAFF,
        ),
        ConversationState.ORDERING: (
            *_CATALOGUE,
            *_BASKET,
            *_ORDERS,
            "cancel_order",
            "update_customer_profile",
            *_STAFF,
        ),
        ConversationState.CHECKOUT: (
            *_CATALOGUE,
            *_BASKET,
            *_ORDERS,
            *("confirm_order", "cancel_order"),
            "update_customer_profile",
            *_STAFF,
        ),
        ConversationState.PAYMENT: (
            *("search_products", "add_to_order"),
            *_ORDERS,
            *_PAYMENT,
            "cancel_order",
            *_STAFF,
        ),
        ConversationState.COMPLETED: (
            *("search_products", "create_order", "add_to_order"),
            *_ORDERS,
            *_PAYMENT,
            *_CUSTOMER,
            *_STAFF,
        ),
        ConversationState.SUPPORT: (
            "search_products",
            *_ORDERS,
            *_PAYMENT,
            "cancel_order",
            *_CUSTOMER,
            *_STAFF,
        ),
    }
)
"""What a state has no use for costs its tokens in every call and invites mistakes."""

_ONCE_ORDERED: Mapping[ConversationState, tuple[str, ...]] = MappingProxyType(
    {ConversationState.BROWSING: (*_PAYMENT, "cancel_order")}
)
"""What is offered besides when this conversation has shown an order."""


def get_tools_for_conversation_state(
    state: ConversationState, tools: Mapping[str, BaseTool], *, ordered: bool = False
) -> list[BaseTool]:
    """Of all ``tools``, by name, those that are offered in ``state``; ``ordered``: the conversation
    has shown an order."""
    return [tools[name] for name in _names(state, ordered)]


def _names(state: ConversationState, ordered: bool) -> tuple[str, ...]:
    return (*TOOLS_BY_STATE[state], *(_ONCE_ORDERED.get(state, ()) if ordered else ()))


class ToolRegistry:
    """The shop's tools, made once per process, with the schemas that models are shown."""

    def __init__(self, executors: Mapping[str, ToolExecutor]) -> None:
        made = (
            *catalogue_tools(executors),
            *order_tools(executors),
            *payment_tools(executors),
            *label_tools(executors),
            *customer_tools(executors),
            *hand_over_tools(executors),
        )
        self._tools = {tool.name: tool for tool in made}
        self._schemas = {
            (state, ordered): _schemas(
                get_tools_for_conversation_state(state, self._tools, ordered=ordered)
            )
            for state in ConversationState
            for ordered in (False, True)
        }

    def find(self, name: str, state: ConversationState, ordered: bool = False) -> BaseTool | None:
        """The tool of that name, if it is offered in that state."""
        return self._tools[name] if name in _names(state, ordered) else None

    def schemas(self, state: ConversationState, ordered: bool = False) -> list[dict[str, Any]]:
        """What a model is shown in that state."""
        return self._schemas[state, ordered]

    def names(self, state: ConversationState, ordered: bool = False) -> tuple[str, ...]:
        return _names(state, ordered)


_CHECKED_HERE = frozenset(
    {"title", "default", "pattern", "minLength", "maxLength", "maximum", "minItems", "maxItems"}
)


def _schemas(tools: Iterable[BaseTool]) -> list[dict[str, Any]]:
    """What a model has to know to call these tools, each thing once: an argument that several take
    is explained at the first. What is checked when a call comes need not be read with every
    prompt."""
    schemas: list[dict[str, Any]] = []
    explained: set[tuple[str, str | None]] = set()
    for tool in tools:
        function = convert_to_openai_tool(tool)["function"]
        function["description"] = " ".join(function["description"].split())
        parameters = function["parameters"]
        for name, schema in parameters["properties"].items():
            lean = parameters["properties"][name] = _lean(schema)
            known = (name, lean.get("description"))
            if known in explained:
                del lean["description"]
            elif known[1]:
                explained.add(known)
        schemas.append({"type": "function", "function": function})
    return schemas


def _lean(schema: dict[str, Any]) -> dict[str, Any]:
    """Without what only we check; an argument that may be left out need not be null."""
    either = [each for each in schema.get("anyOf", ()) if each != {"type": "null"}]
    if len(either) == 1:
        schema = either[0] | {key: value for key, value in schema.items() if key != "anyOf"}
    kept = {key: value for key, value in schema.items() if key not in _CHECKED_HERE}
    return kept | ({"items": _lean(kept["items"])} if "items" in kept else {})
