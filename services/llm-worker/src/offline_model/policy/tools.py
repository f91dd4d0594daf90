"""A turn's tool calls, presented to the policy as ordinary function calls.

The model is called again after each round of tools. The policy reruns from the start with the known
results and stops at the first missing one, so it needs no memory and any worker can continue a
turn.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from offline_model.dialogue import Result


@dataclass(frozen=True, slots=True)
class Call:
    name: str
    args: Mapping[str, Any]


class Missing(Exception):
    """Raised with the tool calls that are needed before the policy can continue."""

    def __init__(self, calls: Sequence[Call]) -> None:
        self.calls = calls


class Tools:
    """This turn's tool results and the available tools."""

    def __init__(self, results: Sequence[Result], offered: Collection[str]) -> None:
        self.results = results
        self._offered = offered

    def offers(self, name: str) -> bool:
        return name in self._offered

    def ask(self, name: str, **args: Any) -> Result | None:
        """The newest answer to this question; ``None``: there is no such tool here.

        Raises:
            Missing: it was not asked yet.
        """
        [answer] = self.ask_all([Call(name, args)])
        return answer

    def ask_all(self, calls: Sequence[Call]) -> list[Result | None]:
        """The same for several at once. Raises `Missing` with all that are."""
        answers = [self.known(call) for call in calls]
        missing = [
            call
            for call, answer in zip(calls, answers, strict=True)
            if answer is None and call.name in self._offered
        ]
        if missing:
            raise Missing([call for at, call in enumerate(missing) if call not in missing[:at]])
        return answers

    def known(self, call: Call, *, since: int = 0) -> Result | None:
        """The newest answer to this call among those from place ``since`` on."""
        for result in reversed(self.results[since:]):
            if result.name == call.name and dict(result.args) == dict(call.args):
                return result
        return None
