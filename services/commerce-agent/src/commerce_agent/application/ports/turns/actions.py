"""The actions and outcomes of tool calls."""

from collections.abc import Mapping
from enum import StrEnum, auto
from typing import Any, Final

from commerce_agent.application.ports.turns.tool_names import (
    CHANGE_BASKET,
    CHANGE_ORDER,
    FILL_BASKET,
    QUOTE_TOTAL,
    UPDATE_BASKET,
    WITHDRAW,
)

_OUTAGES: Final = ("tool_unavailable", "tool_failed")
CORRECTED: Final = "corrected"
"""The detail of a call after which a placed order is as the customer wants it."""
ASKS_PAYMENT: Final = "asks_payment"
"""The detail of a correction after which she needs a new link or new instructions."""

UNEXPECTED: Final = "unexpected"
"""The detail of a call that did something else than the model asked, which its reply must say."""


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
    def of_error(cls, code: str) -> CallOutcome:
        return cls.FAILED if code in _OUTAGES else cls.REFUSED

    @classmethod
    def done_if(cls, has_result: object) -> CallOutcome:
        return cls.DONE if has_result else cls.NOTHING


_ACTIONS: Final[Mapping[str, Mapping[str, str]]] = {
    UPDATE_BASKET: {"repeat": FILL_BASKET, "items": CHANGE_BASKET},
    CHANGE_ORDER: {"withdraw": WITHDRAW},
    "request_return": {"withdraw": "withdraw_return"},
}
"""The actions that an argument selects. The first whose argument is given applies."""


def action_of(tool: str, args: Mapping[str, Any]) -> str:
    """Return the action of a call. Most actions have the name of their tool."""
    selected = (action for argument, action in _ACTIONS.get(tool, {}).items() if args.get(argument))
    return next(selected, QUOTE_TOTAL if tool == UPDATE_BASKET else tool)
