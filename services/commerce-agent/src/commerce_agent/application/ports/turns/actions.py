"""The actions and outcomes of tool calls."""

from collections.abc import Callable, Mapping
from enum import StrEnum, auto
from typing import Any, Final, TypeAlias

from commerce_agent.application.ports.turns.tool_names import (
    CANCEL,
    CHECK_PAYMENT,
    FILL_BASKET,
    PAY,
    WITHDRAW,
)
from shared.compat.tools import offered_call

_Arguments: TypeAlias = Mapping[str, Any]
_Condition: TypeAlias = Callable[[_Arguments], bool]
_OUTAGES: Final = ("tool_unavailable", "tool_failed")


class CallOutcome(StrEnum):
    """The outcome of a tool call."""

    DONE = auto()
    NOTHING = auto()
    """There was nothing to find, send or change."""
    PLACED = auto()
    CANCELLED = auto()
    """A placed order was cancelled. Dropping a basket is `DONE`."""
    SHOWED_RECAP = auto()
    ASKED_CUSTOMER = auto()
    """A block asks for a missing detail, such as the region."""
    ASKED_STAFF = auto()
    REFUSED = auto()
    FAILED = auto()
    """A service that the tool needs did not respond."""

    @classmethod
    def of_error(cls, code: str) -> "CallOutcome":
        return cls.FAILED if code in _OUTAGES else cls.REFUSED

    @classmethod
    def done_if(cls, has_result: object) -> "CallOutcome":
        return cls.DONE if has_result else cls.NOTHING


def _is(argument: str, value: str) -> _Condition:
    return lambda args: args.get(argument) == value


def _has(argument: str) -> _Condition:
    return lambda args: bool(args.get(argument))


def _has_values(args: object, *, besides: str = "") -> bool:
    if not isinstance(args, Mapping):
        return False
    return any(value is not None for name, value in args.items() if name != besides)


_ACTIONS: Final[Mapping[str, Mapping[str, _Condition]]] = {
    "search_products": {
        "send_price_list": _is("action", "send_price_list"),
        "send_product_image": _is("action", "send_photo"),
        "notify_when_back": _is("action", "notify_when_back"),
        "get_product_details": _has("product"),
    },
    "add_to_order": {FILL_BASKET: _has("repeat")},
    "quote_total": {"change_basket": _has("items")},
    "change_order": {
        CANCEL: _is("action", "cancel"),
        WITHDRAW: _is("action", WITHDRAW),
    },
    "request_return": {"withdraw_return": _has("withdraw")},
    "get_order_status": {
        PAY: _is("about", "how_to_pay"),
        CHECK_PAYMENT: _is("about", "they_paid"),
        "get_ticket_status": _is("about", "tickets"),
        "get_customer_orders": _is("about", "all_orders"),
    },
    "ask_staff": {
        "propose_deal": lambda args: _has_values(args.get("deal"), besides="source"),
        "create_ticket": _has("ticket"),
    },
    "update_customer_profile": {
        "stop_messages": _has("stop_messages"),
        "get_customer_profile": lambda args: not _has_values(args),
    },
}
"""The actions of the tools that have several. The first whose condition holds applies."""


def action_of(name: str, args: _Arguments) -> str:
    """Return the action of a call of any release. A tool's main action has the tool's name."""
    tool, args = offered_call(name, args)
    actions = _ACTIONS.get(tool, {})
    return next((action for action, applies in actions.items() if applies(args)), tool)
