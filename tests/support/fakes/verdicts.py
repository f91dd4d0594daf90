"""Recognises the checking model's requests, so that a fake model can answer them by itself."""

from collections import deque
from typing import Generic, TypeVar

T = TypeVar("T")

NOTHING_UNSUPPORTED = '{"unsupported": []}'
UNSURE = '{"consent": "unsure"}'


def default_verdict(system_text: str) -> str | None:
    """Return the answer to a request with these instructions; ``None`` if it is no check."""
    return next((each for each in (NOTHING_UNSUPPORTED, UNSURE) if each in system_text), None)


class Verdicts(Generic[T]):
    """Scripted answers to checking requests. A text for one question never answers the other."""

    def __init__(self) -> None:
        self.waiting: deque[T] = deque()

    def next(self, default: str) -> T | str:
        other = '"consent"' if default == NOTHING_UNSUPPORTED else '"unsupported"'
        if not self.waiting or (isinstance(self.waiting[0], str) and other in self.waiting[0]):
            return default
        return self.waiting.popleft()
