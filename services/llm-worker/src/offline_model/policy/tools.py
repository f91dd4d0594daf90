"""Tool access for straight-line code, implemented by replay.

The model is called again after every round of tools. Each time the same code runs from the start,
reads the available results and stops at the first missing one. It therefore needs no state, and
another worker can resume the turn.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from offline_model.dialogue import Result

_NOT_RUN = ("unknown_tool", "wrong_state")


@dataclass(frozen=True, slots=True)
class Call:
    name: str
    args: Mapping[str, Any]


class MissingCalls(Exception):
    """Signal that these tool calls must run before the turn can continue."""

    def __init__(self, calls: Sequence[Call]) -> None:
        self.calls = calls


class Tools:
    """The tool results of this turn and the tools on offer."""

    def __init__(self, results: Sequence[Result], offered: Collection[str]) -> None:
        self.results = results
        self._offered = offered

    def may_call(self, call: Call) -> bool:
        return call.name in self._offered

    def ask(self, name: str, **args: Any) -> Result | None:
        """Return the newest result of this call; ``None`` if the tool is not available.

        Raises:
            MissingCalls: the call has not been made yet.
        """
        [result] = self.ask_all([Call(name, args)])
        return result

    def ask_all(self, calls: Sequence[Call]) -> list[Result | None]:
        """Return the results of several calls, or raise `MissingCalls` with those not made."""
        results = [self.known(call) for call in calls]
        missing = [
            call
            for call, result in zip(calls, results, strict=True)
            if result is None and self.may_call(call)
        ]
        if distinct := [call for at, call in enumerate(missing) if call not in missing[:at]]:
            raise MissingCalls(distinct)
        return [None if each and each.error in _NOT_RUN else each for each in results]

    def known(self, call: Call) -> Result | None:
        """Find the newest result of this call."""
        newest_first = reversed(self.results)
        return next((each for each in newest_first if Call(each.name, each.args) == call), None)
